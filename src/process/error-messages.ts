import type { Signal } from '../contract/signals.ts'

/** `isOwnLimit`: the service's settings have set the limit, which is below the lab's. */
export function overMemoryText(limit: number, isOwnLimit: boolean, inPod = false): string {
  const way = isOwnLimit
    ? `Let it keep less at once, or raise its limit in ${inPod ? 'its manifest' : 'compose.yaml'}`
    : 'Let it keep less at once: a page of rows, a part of a file, a cache with a bound'
  return `reached its memory limit of ${Math.round(limit / 1024 ** 2)} MB, where a container is killed. ${way}`
}

export const ignoredSignalText = (signal: Signal, inPod = false): string =>
  `the program is process 1 and has no handler for ${signal}, so it ignores the signal, as in Docker, and is killed when the grace period ends. Handle it, as in signal.signal(signal.${signal}, lambda *_: sys.exit())${inPod ? '' : ', or add `init: true` to the service'}`

/**
 * Explains an error. The engine's stack can overflow before Python notices, if C code recurses without using Python's
 * own stack (docs/projects/FIDELITY.md).
 */
export function explainFailure(error: unknown): string {
  if (error instanceof Error && /call stack|too much recursion/.test(error.message))
    return "recursed deeper than the engine's stack goes: thousands of objects in one another, such as lists in lists"
  return `the interpreter failed: ${error instanceof Error ? error.message.split('\n')[0] : String(error)}`
}
