import type { Timers } from '../ports.ts'

/** In milliseconds. No event tells a page that the browser has room again. */
const RETRY_AFTER_MS = 5000

/** [U98] Repeats what the browser's storage has refused. However often `soon` is called, only one retry waits. */
export function retrier(timers: Timers, action: () => unknown): { soon(): void; stop(): void } {
  let cancel: (() => void) | null = null
  let isStopped = false
  const run = (): void => {
    cancel = null
    action()
  }
  return {
    soon() {
      if (!isStopped) cancel ??= timers.after(RETRY_AFTER_MS, run)
    },
    stop() {
      isStopped = true
      cancel?.()
    },
  }
}
