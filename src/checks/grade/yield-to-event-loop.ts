import { nextTask } from '../../lib/next-task.ts'

/** Milliseconds of work between two rounds of the event loop. */
const SLICE = 50

/**
 * Returns a function that regularly lets the thread handle its messages. A judge that runs one check after another only
 * awaits promises that are already settled, so pings and cancellations would never be handled.
 */
export function yieldRegularly(realNow: () => number): () => Promise<void> {
  let last = realNow()
  return async () => {
    if (realNow() - last < SLICE) return
    await nextRound()
    last = realNow()
  }
}

/**
 * Waits for one round of the event loop. Browsers delay timers, so they are not used. Node has a function for it, and a
 * message event there would load its whole HTTP client.
 */
function nextRound(): Promise<void> {
  const { setImmediate } = globalThis as { setImmediate?: (go: () => void) => void }
  return setImmediate ? new Promise(setImmediate) : nextTask()
}
