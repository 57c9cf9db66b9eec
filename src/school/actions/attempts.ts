import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import { pairStandings } from './effect.ts'
import type { Outcome } from './perform.ts'

/** The exams and defences that have begun after `since`, and have yet to be handed in. */
async function listBegun(db: Db, classId: string, since: Date): Promise<{ user_id: string; lesson: string }[]> {
  const begunIn = (table: string) => sql`select user_id, lesson from ${sql.id(table)}
    where class_id = ${classId} and begun_at > ${since} and submission_id is null`
  const all = sql<{ user_id: string; lesson: string }>`${begunIn('sittings')} union ${begunIn('defence_sittings')}`
  return (await all.execute(db)).rows
}

/** [SC148] An attempt that was allowed at `since`, and has been used, must go on counting. */
export async function refuseIfAttemptsUsed(db: Db, classId: string, since: Date, outcome: Outcome): Promise<void> {
  const begun = await listBegun(db, classId, since)
  for (const [user, row] of outcome.before[0]!.rows)
    for (const { before, after } of pairStandings({ before: row, after: outcome.after[0]!.rows.get(user) })) {
      if (!before || after?.attemptsAllowed == null || after.attemptsAllowed >= (before.attemptsAllowed ?? Infinity))
        continue
      const isSitting = begun.some(({ user_id, lesson }) => user_id === user && lesson === before.lesson)
      const isActive = isSitting || row.facts.get(before.lesson)?.handIns.some(({ at }) => at > since.getTime())
      if (isActive && before.attempts + before.waiting + Number(isSitting) > after.attemptsAllowed)
        throw new HttpError(
          409,
          `${row.learner.name} has since used an attempt in “${before.title}” that would no longer count. Change the rule or the decision directly instead.`,
        )
    }
}
