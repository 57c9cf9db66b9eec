import type { LessonStores } from '../../lab/index.ts'
import { whenIdle } from '../../shared/idle.ts'

/** The maximum time (ms) to wait while the page is busy. */
const MAX_BUSY_MS = 5000

/**
 * Runs the work once the sandbox has loaded and no lab is starting and no check is running, because these come first.
 * Returns a function that cancels it.
 */
export function whenQuiet({ run, checks }: LessonStores, work: () => void): () => void {
  let cancel = () => {}
  const isQuiet = () => {
    const { status, boot } = run.getState()
    const isLoaded = boot?.phase === 'ready' || !['idle', 'warming', 'starting'].includes(status)
    return isLoaded && status !== 'starting' && checks.getState().status !== 'running'
  }
  const look = () => {
    if (!isQuiet()) return
    stop()
    cancel = whenIdle(() => (isQuiet() ? work() : watch()), MAX_BUSY_MS)
  }
  let stop = () => {}
  const watch = () => {
    const ends = [run.subscribe(look), checks.subscribe(look)]
    stop = () => {
      for (const end of ends) end()
    }
    look()
  }
  watch()
  return () => {
    stop()
    cancel()
  }
}

/**
 * Starts work that takes seconds to load. If a check begins before `onLoaded` is called, the work is stopped and
 * started again afterwards. That happens only once, so that frequent checks cannot keep it away. `start` and this
 * function both return a function that stops the work.
 */
export function yieldingToCheck(stores: LessonStores, start: (onLoaded: () => void) => () => void): () => void {
  const unsubscribe = stores.checks.subscribe(({ status }) => {
    if (status !== 'running') return
    unsubscribe()
    stop()
    stop = whenQuiet(stores, () => {
      stop = start(() => {})
    })
  })
  let stop = start(unsubscribe)
  return () => {
    unsubscribe()
    stop()
  }
}
