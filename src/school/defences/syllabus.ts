import { toDefenceId } from '../../contract/school-defences.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'

/** Stands for the digest of a lesson's checks, so that no result of a defence is ever out of date. */
export const DEFENCE_CHECKS = 'defence'

/** [DF20] Puts each of a class's defences after its lesson. Dates, weights, decisions and totals then apply to it. */
export async function withDefences(
  db: Db,
  classId: string,
  lessons: readonly SyllabusEntry[],
): Promise<SyllabusEntry[]> {
  const all = db.selectFrom('defences').select(['lesson', 'minutes', 'challenges'])
  const scheduled = await all.where('class_id', '=', classId).execute()
  return lessons.flatMap((lesson) => {
    const { id, title, isRetired, countsFor, formerIds } = lesson
    const terms = scheduled.find((one) => one.lesson === toDefenceId(id))
    if (terms === undefined) return [lesson]
    const defence: SyllabusEntry = {
      id: terms.lesson,
      title: `Defence: ${title}`,
      pointsMax: terms.challenges,
      defenceMinutes: terms.minutes,
      ...{ checks: DEFENCE_CHECKS, starter: '', digest: '', failures: [], named: [] },
      policy: { opens: null, due: null, timeZone: null, late: 1, penaltyPerDay: 0, attempts: null, extraMinutes: 0 },
      scheme: { counts: 'always' },
      secret: 'tasks',
      isRetired,
      ...(countsFor && { countsFor }),
      formerIds: formerIds.map(toDefenceId),
    }
    return [lesson, defence]
  })
}
