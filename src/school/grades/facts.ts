import { sql, type Selectable } from 'kysely'
import type { MarkChoice } from '../../contract/school-marking.ts'
import type { Decision, FailedCheck } from '../../contract/school-teach.ts'
import type { Db, Tables } from '../database/tables.ts'
import { originalId } from '../groups/holders.ts'
import type { Summary } from './tables.ts'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'

export type RecordedMark = MarkChoice & { submission: string; revision: number }

export interface HandIn {
  id: string
  at: number
  fingerprint: string
  /** Null while it waits for a grader. */
  summary: Summary | null
  /** The latest that it was given. */
  mark: RecordedMark | null
}

/** `pointsMax`: the lesson's maximum when the points were given, if that is known. `attemptsFrom`: see the table. */
type RecordedDecision = Decision & { revision: number; pointsMax: number | null; attemptsFrom: number[] }

/** What is recorded about one learner in one lesson. */
export interface Facts {
  /** [SC120] Their own and their group's, the earliest first. */
  handIns: HandIn[]
  /** The checks that the latest graded one has failed. */
  failed: FailedCheck[]
  decision: RecordedDecision
  /** The latest that any of the hand-ins was given. */
  mark: RecordedMark | null
}

/** [SC117] The mark that goes with the hand-in `best`: its own or, until it is marked, the latest. */
export const markOf = ({ handIns, mark }: Facts, best: string | null): RecordedMark | null =>
  mark && (handIns.find(({ id }) => id === best)?.mark ?? mark)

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
    bonus: 0,
    revision: 0,
    pointsMax: null,
    attemptsFrom: [],
  },
  mark: null,
}

export const rowToDecision = (row: Selectable<Tables['decisions']>): Decision => ({
  extension: row.extension?.getTime() ?? null,
  points: row.points,
  late: row.late,
  excused: row.excused,
  comment: row.comment,
  extraAttempts: row.extra_attempts,
  extraMinutes: row.extra_minutes,
  bonus: row.bonus,
})

/** The latest mark of each of these submissions that has one. */
async function readMarks(db: Db, submissions: readonly { id: string }[]): Promise<Map<string, RecordedMark>> {
  const ids = `{${submissions.map(({ id }) => id).join()}}`
  const marks = await db
    .selectFrom('marks')
    .select(['id', 'submission_id', 'choice'])
    .where(sql<boolean>`submission_id = any(${ids}::text::uuid[])`)
    .orderBy('id')
    .execute()
  return new Map(
    marks.map(({ id, submission_id: submission, choice }) => [submission, { ...choice, submission, revision: id }]),
  )
}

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
  const original = originalId('held_submissions')
  const isLatest = sql`row_number() over (partition by user_id, lesson order by key is null, at desc, ${original} desc) = 1`
  const submissions = db
    .selectFrom('held_submissions')
    .select(['id', 'user_id', 'lesson', 'summary', 'copy_of'])
    .select([
      sql<number>`round(extract(epoch from at) * 1000)::float8`.as('ms'),
      sql<string>`left(fingerprint, 32)`.as('fingerprint'),
      sql<FailedCheck[] | null>`case when ${isLatest} then failed end`.as('failed'),
    ])
    .where('class_id', '=', classId)
    .where('user_id', 'in', users)
    .$if(lesson !== undefined, (some) => some.where('lesson', '=', lesson!))
    .orderBy('at')
    .orderBy(original)
    .orderBy('copy_of', 'desc')
  const rows = await fetchRowsAsJson(db, submissions)
  const marks = await readMarks(db, rows)
  for (const row of rows) {
    const [facts, mark] = [factsOf(row), marks.get(row.id) ?? null]
    if (row.failed?.length) facts.failed = row.failed
    // Whoever has returned to their group holds its work twice, and the original comes first.
    if (facts.handIns.at(-1)?.id === row.copy_of) continue
    facts.handIns.push({ id: row.id, at: row.ms, fingerprint: row.fingerprint, summary: row.summary, mark })
    if (mark !== null && mark.revision > (facts.mark?.revision ?? 0)) facts.mark = mark
  }
  const latest = sql<boolean>`id in (select max(id) from decisions where class_id = ${classId} and user_id = any(${users}::uuid[])
      and lesson = coalesce(${lesson ?? null}, lesson) group by user_id, lesson)`
  for (const row of await db.selectFrom('decisions').selectAll().where(latest).execute())
    factsOf(row).decision = {
      ...rowToDecision(row),
      revision: row.id,
      pointsMax: row.points_max,
      attemptsFrom: row.attempts_from,
    }
  return all
}
