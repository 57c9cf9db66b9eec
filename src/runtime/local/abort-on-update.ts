import type { SandboxRuntime } from '../../contract/runtime.ts'

/**
 * [K20] Cancels the checks of a runtime whose engines were ended because the site was updated. Their results would
 * blame the learner for it. `updated` is aborted with the error to report.
 */
export function abortChecksOnUpdate(runtime: SandboxRuntime, updated: AbortSignal): SandboxRuntime {
  return {
    ...runtime,
    check: (request, listener, world) =>
      new Promise((resolve, reject) => {
        const cancel = (): void => reject(updated.reason as Error)
        if (updated.aborted) return cancel()
        updated.addEventListener('abort', cancel)
        runtime
          .check(request, { ...listener, result: (one) => (updated.aborted ? undefined : listener.result(one)) }, world)
          .then(resolve, reject)
          .finally(() => updated.removeEventListener('abort', cancel))
      }),
  }
}
