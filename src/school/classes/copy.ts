import { sql } from 'kysely'
import { addDays } from '../../lib/time-zone.ts'
import type { Db } from '../database/tables.ts'
import { copyDefences } from '../defences/schedule.ts'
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
  await copyDefences(db, from, to)
  await copyScheme(db, from, to, new Date(school.now()))
  const { syllabus } = await schoolOfClass(school, to, db)
  const policyFor = await loadClassPolicies(db, from)
  const changes = [...syllabus.values()].flatMap((lesson) => {
    const { isOwn, revision: _revision, ...policy } = policyFor(lesson)
    // The dates in grading.yaml belong to the old term too.
    if (lesson.isRetired || (!isOwn && (policy.due === null || days === 0))) return []
    const zone = policy.timeZone ?? timeZone
    const moved = (at: number | null): number | null => (at === null ? null : addDays(at, days, zone))
    // Extra minutes for all make up for a mishap of that one exam.
    return [
      {
        lesson,
        policy: { ...policy, opens: moved(policy.opens), due: moved(policy.due), timeZone: zone, extraMinutes: 0 },
      },
    ]
  })
  await recordPolicies(
    school,
    db,
    { class_id: to, author_id: author, reason: 'Copied from an earlier class.' },
    changes,
  )
}

/** `db` is a transaction. */
async function copyScheme(db: Db, from: string, to: string, now: Date): Promise<void> {
  await sql`update classes set drop_lowest = (select drop_lowest from classes where id = ${from}) where id = ${to}`.execute(
    db,
  )
  // [SC174] That the last term's results were released must not release those of the next.
  await sql`
    insert into lesson_schemes
    select ${to}::uuid, lesson, case when scheme->>'release' = 'at-once' then (scheme::jsonb - 'release')::json else scheme end
    from lesson_schemes where class_id = ${from}`.execute(db)
  await sql`
    insert into rubrics (class_id, lesson, rubric, at)
    select distinct on (lesson) ${to}::uuid, lesson, rubric, ${now}::timestamptz from rubrics where class_id = ${from}
    order by lesson, id desc`.execute(db)
}
