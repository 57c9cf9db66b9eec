import { sql, type Selectable } from 'kysely'
import type { Decision, FailedCheck } from '../../contract/school-teach.ts'
import type { Db, Tables } from '../database/tables.ts'
import type { Summary } from './tables.ts'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'

export interface HandIn {
  id: string
  at: number
  fingerprint: string
  /** Null while it waits for a grader. */
  summary: Summary | null
}

/** `pointsMax`: the lesson's maximum when the points were given, if that is known. */
type RecordedDecision = Decision & { revision: number; pointsMax: number | null }

/** What is recorded about one learner in one lesson. */
export interface Facts {
  /** The earliest first. */
  handIns: HandIn[]
  /** The checks that the latest graded one has failed. */
  failed: FailedCheck[]
  decision: RecordedDecision
}

/** By lesson, where there are any. */
export type LearnerFacts = ReadonlyMap<string, Facts>

export const NO_FACTS: Facts = {
  handIns: [],
  failed: [],
  decision: {
    extension: null,
    points: null,
    late: null,
    excused: false,
    comment: '',
    extraAttempts: 0,
    extraMinutes: 0,
    revision: 0,
    pointsMax: null,
  },
}

export const rowToDecision = (row: Selectable<Tables['decisions']>): Decision => ({
  extension: row.extension?.getTime() ?? null,
  points: row.points,
  late: row.late,
  excused: row.excused,
  comment: row.comment,
  extraAttempts: row.extra_attempts,
  extraMinutes: row.extra_minutes,
})

/** [SC5] Reads what is recorded about some learners of a class, by their ids: in all lessons, or in one. */
export async function readFacts(
  db: Db,
  classId: string,
  users: readonly string[],
  lesson?: string,
): Promise<Map<string, LearnerFacts>> {
  const all = new Map(users.map((user) => [user, new Map<string, Facts>()]))
  const factsOf = (row: { user_id: string; lesson: string }): Facts => {
    const own = all.get(row.user_id)!
    return own.get(row.lesson) ?? own.set(row.lesson, { ...NO_FACTS, handIns: [] }).get(row.lesson)!
  }
  const isLatest = sql`row_number() over (partition by user_id, lesson order by key is null, at desc, id desc) = 1`
  const submissions = db
    .selectFrom('submissions')
    .select(['id', 'user_id', 'lesson', 'summary'])
    .select([
      sql<number>`round(extract(epoch from at) * 1000)::float8`.as('ms'),
      sql<string>`left(fingerprint, 32)`.as('fingerprint'),
      sql<FailedCheck[] | null>`case when ${isLatest} then failed end`.as('failed'),
    ])
    .where('class_id', '=', classId)
    .where('user_id', 'in', users)
    .$if(lesson !== undefined, (some) => some.where('lesson', '=', lesson!))
    .orderBy('at')
    .orderBy('id')
  for (const row of await fetchRowsAsJson(db, submissions)) {
    const facts = factsOf(row)
    facts.handIns.push({ id: row.id, at: row.ms, fingerprint: row.fingerprint, summary: row.summary })
    if (row.failed?.length) facts.failed = row.failed
  }
  const decisions = await db
    .selectFrom('decisions')
    .distinctOn(['user_id', 'lesson'])
    .selectAll()
    .where('class_id', '=', classId)
    .where('user_id', 'in', users)
    .$if(lesson !== undefined, (some) => some.where('lesson', '=', lesson!))
    .orderBy('user_id')
    .orderBy('lesson')
    .orderBy('id', 'desc')
    .execute()
  for (const row of decisions)
    factsOf(row).decision = { ...rowToDecision(row), revision: row.id, pointsMax: row.points_max }
  return all
}
