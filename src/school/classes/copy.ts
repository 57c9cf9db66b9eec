import { addDays } from '../../lib/time-zone.ts'
import type { Db } from '../database/tables.ts'
import { loadClassPolicies } from '../grades/class-policies.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import { copyLessons } from '../lessons/copy.ts'
import type { School } from '../school.ts'
import { recordPolicies } from '../teaching/policies.ts'

/** `days`: by how many all dates move. `timeZone`: where they keep their time of day, unless a rule has its own. */
export interface ClassCopyOptions {
  from: string
  to: string
  days: number
  timeZone: string | null
  author: string | null
}

/** [SC64] Gives a class the lessons and the rules of another, without any exception for a learner. `db` is a transaction. */
export async function copyRules(
  school: School,
  db: Db,
  { from, to, days, timeZone, author }: ClassCopyOptions,
): Promise<void> {
  await copyLessons(db, from, to)
  const { syllabus } = await schoolOfClass(school, to, db)
  const policyFor = await loadClassPolicies(db, from)
  const changes = [...syllabus.values()].flatMap((lesson) => {
    const { isOwn, revision: _revision, ...policy } = policyFor(lesson)
    // The dates in grading.yaml belong to the old term too.
    if (lesson.isRetired || (!isOwn && (policy.due === null || days === 0))) return []
    const zone = policy.timeZone ?? timeZone
    const moved = (at: number | null): number | null => (at === null ? null : addDays(at, days, zone))
    return [{ lesson, policy: { ...policy, opens: moved(policy.opens), due: moved(policy.due), timeZone: zone } }]
  })
  await recordPolicies(
    school,
    db,
    { class_id: to, author_id: author, reason: 'Copied from an earlier class.' },
    changes,
  )
}
