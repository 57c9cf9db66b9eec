import { DAY } from '../limits.ts'
import type { School } from '../school.ts'
import { loadLiveClass } from './latest-work.ts'

/** So many classes are read at the start, if something was handed in there within so long. */
const MAX_PRELOADED_CLASSES = 10
const RECENTLY = 60 * DAY

/**
 * [SC60] Reads the grades of the busiest classes in the background, so that their pages are quick from the first visit.
 * Returns a function that stops after the class that it is reading.
 */
export function warmGradeCache(school: School): () => Promise<void> {
  let isStopped = false
  const prepare = async (): Promise<void> => {
    const busiest = await school.db
      .selectFrom('submissions')
      .select('class_id')
      .where('at', '>', new Date(school.now() - RECENTLY))
      .groupBy('class_id')
      .orderBy(({ fn }) => fn.countAll(), 'desc')
      .limit(MAX_PRELOADED_CLASSES)
      .execute()
    // The largest comes last, so that it is the last to be forgotten.
    for (const { class_id } of busiest.reverse()) if (!isStopped) await loadLiveClass(school, class_id)
    if (busiest.length > 0) school.log.info({ classes: busiest.length }, 'the class pages are ready')
  }
  const done = prepare().catch((err: unknown) => school.log.error({ err }, 'preparing the class pages failed'))
  return () => {
    isStopped = true
    return done
  }
}
