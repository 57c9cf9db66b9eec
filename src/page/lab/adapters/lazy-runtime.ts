import type { SandboxRuntime } from '../../../contract/runtime.ts'

/**
 * Loads the runtime's code on first use, so that the first screen does not wait for it. If loading fails, the next call
 * tries again.
 */
export function lazyRuntime(load: () => Promise<SandboxRuntime>): SandboxRuntime {
  let loading: Promise<SandboxRuntime> | null = null
  const runtime = () => {
    loading ??= load().catch((error: unknown) => {
      loading = null
      throw error
    })
    return loading
  }
  /** For calls that are no reason to load the runtime. */
  const ifLoaded = (call: (loaded: SandboxRuntime) => void): void => void loading?.then(call, () => {})
  return {
    warm: async (onProgress) => (await runtime()).warm(onProgress),
    start: async (...given) => (await runtime()).start(...given),
    check: async (request, listener, world) => (await runtime()).check(request, listener, world),
    prepareCheck: (...given) => ifLoaded((loaded) => loaded.prepareCheck?.(...given)),
    spareEngines: async (...given) => (await runtime()).spareEngines?.(...given) ?? [await runtime()],
    bisect: async (request, listener, world) => (await runtime()).bisect(request, listener, world),
    swarm: async (...given) => (await runtime()).swarm!(...given),
    record: async (...given) => (await runtime()).record!(...given),
    probe: async (...given) => (await runtime()).probe!(...given),
    pytest: async (...given) => (await runtime()).pytest!(...given),
    exec: async (request, onOutput) => (await runtime()).exec(request, onOutput),
    release: () => ifLoaded((loaded) => loaded.release?.()),
    dispose: () => ifLoaded((loaded) => loaded.dispose()),
  }
}
