import { sql } from 'kysely'
import { MINUTE } from '../../course/sitting/plan.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'

export type Whose = { id?: string; class_id?: string; user_id?: string }

/** A sitting's `LessonStanding.extraMinutes`. grading.yaml cannot give any, so the database has it all. */
const DUE = sql<number>`(
  coalesce((select extra_minutes from policies as rule
    where (rule.class_id, rule.lesson) = (sitting.class_id, sitting.lesson) order by id desc limit 1), 0) +
  coalesce((select extra_minutes from decisions as own
    where (own.class_id, own.user_id, own.lesson) = (sitting.class_id, sitting.user_id, sitting.lesson)
    order by id desc limit 1), 0) +
  coalesce((select (accommodation->>'extraMinutes')::integer from members
    where (members.class_id, members.user_id) = (sitting.class_id, sitting.user_id)), 0))`
const MORE = sql<number>`(${DUE} - granted_minutes)`

/**
 * [SC37, DF25] Gives running exams and defences the extra time that they do not have yet, and takes none away. Call it
 * after the transaction that records a rule or a decision: within it, it could deadlock with a sitting that is being
 * handed in.
 */
export async function grantExtraTime({ db, now }: Pick<School, 'db' | 'now'>, whose: Whose = {}): Promise<void> {
  const later = { granted_minutes: DUE, ends_at: sql<Date>`ends_at + ${MORE} * interval '1 minute'` }
  const isOwed = sql<boolean>`submission_id is null and ended_at is null and ends_at > ${new Date(now())} and ${MORE} > 0`
  await db
    .updateTable('sittings as sitting')
    .set({
      ...later,
      extra_minutes: sql`extra_minutes + ${MORE}`,
      time_limit: sql`time_limit + ${MORE} * ${MINUTE}::float8`,
    })
    .where((where) => where.and(whose))
    .where(isOwed)
    .execute()
  await db
    .updateTable('defence_sittings as sitting')
    .set(later)
    .where((where) => where.and(whose))
    .where(isOwed)
    .execute()
}

/** Whether a running exam or defence has more extra time than the rules and decisions now give it. */
export async function hasSurplusTime(db: Db, classId: string, now: number): Promise<boolean> {
  const surplusIn = (table: string) => sql`select 1 from ${sql.id(table)} sitting
    where class_id = ${classId} and submission_id is null and ended_at is null and ends_at > ${new Date(now)} and ${MORE} < 0`
  return (await sql`${surplusIn('sittings')} union ${surplusIn('defence_sittings')}`.execute(db)).rows.length > 0
}
