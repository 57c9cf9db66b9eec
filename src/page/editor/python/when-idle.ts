import type { LessonStores } from '../../lab/index.ts'
import { whenIdle } from '../../shared/idle.ts'

/** The maximum time (ms) to wait while the page is busy. */
const MAX_BUSY_MS = 5000

/** Whether the sandbox has loaded, no lab is starting and no check is running. These come first. */
export function isQuiet({ run, checks }: LessonStores): boolean {
  const { status, boot } = run.getState()
  const isLoaded = boot?.phase === 'ready' || !['idle', 'warming', 'starting'].includes(status)
  return isLoaded && status !== 'starting' && checks.getState().status !== 'running'
}

/** Runs the work once the page is quiet. Returns a function that cancels it. */
export function whenQuiet(stores: LessonStores, work: () => void): () => void {
  const { run, checks } = stores
  let cancel = () => {}
  const look = () => {
    if (!isQuiet(stores)) return
    stop()
    cancel = whenIdle(() => (isQuiet(stores) ? work() : watch()), MAX_BUSY_MS)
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
