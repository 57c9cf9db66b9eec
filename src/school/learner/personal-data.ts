import { sql, type RawBuilder } from 'kysely'
import type { Mark } from '../../contract/defence.ts'
import type { DefenceReplay } from '../../contract/school-defences.ts'
import type { Db } from '../database/tables.ts'
import type { HeldLookup } from '../submissions/held-lessons.ts'
import { toLearnerResult } from '../submissions/result-for-learner.ts'

/** Columns with one of these words in their name would let somebody sign in, or give an exam away. */
const SECRET = /(^|_)(hash|secret|token|key|challenge|nonce|seed)s?(_|$)/
/** Rows are read a few at a time, because each may hold a whole submission. */
const PAGE = 25

const OWN_ROWS: Record<string, RawBuilder<unknown>> = {
  // [DF28] Until a defence begins, its row has nothing of theirs, and would tell which of their hand-ins counts.
  defence_sittings: sql`begun_at is not null`,
  // [SC151] These serve only to undo an action, and would tell held results. `class_events` says what was done.
  action_rows: sql`false`,
  action_learners: sql`false`,
}

/** [SC120] These are somebody's because a submission counts for them, whoever has sent it. `failed` would tell hidden checks. */
const listHeldRows = (user: string): Record<string, RawBuilder<unknown>> => ({
  submissions: sql`select id, class_id, user_id, lesson, files, at, fingerprint, grade, summary
    from held_submissions where user_id = ${user}`,
  marks: sql`select * from marks where submission_id in (select id from held_submissions where user_id = ${user})`,
})

type Row = Record<string, unknown>

/** Finds the tables with personal data in the catalogue, so that a new one cannot be forgotten. */
export async function personalTables(db: Db): Promise<{ name: string; order: string }[]> {
  const { rows } = await sql<{ name: string; order: string }>`
    select t.relname::text as name, coalesce((
      select string_agg(quote_ident(a.attname), ', ' order by a.attnum)
      from pg_index i join pg_attribute a on a.attrelid = t.oid and a.attnum = any(i.indkey)
      where i.indrelid = t.oid and i.indisprimary
    ), 'ctid') as "order"
    from pg_class t join pg_attribute c on c.attrelid = t.oid and c.attname = 'user_id'
    where t.relkind = 'r' and t.relnamespace = (select oid from pg_namespace where nspname = current_schema())
    order by 1`.execute(db)
  return rows
}

const pointsOf = (marks: Mark[] | null) => marks?.map(({ points }) => points) ?? null
const SHOWN: Record<string, (value: never) => unknown> = {
  grade: toLearnerResult,
  marks: pointsOf,
  replay: (replay: DefenceReplay) => ({ ...replay, marks: pointsOf(replay.marks) }),
}

/**
 * A grade holds the messages of hidden checks. The reason for a mark may name a bug that a partner has yet to
 * find.
 */
const withoutSecrets = (row: Row): Row =>
  Object.fromEntries(
    Object.entries(row)
      .filter(([column]) => !SECRET.test(column))
      .map(([column, value]) => [column, value && column in SHOWN ? SHOWN[column]!(value as never) : value]),
  )

/** [SC111] In a lesson whose results are held back, these columns would tell them. */
const RESULTS: Record<string, string[]> = {
  submissions: ['grade', 'summary'],
  decisions: ['points', 'bonus', 'comment', 'reason'],
  marks: ['choice', 'feedback'],
  defence_sittings: ['marks', 'replay'],
  seen_grades: ['seen'],
  class_events: ['text', 'reason'],
}
const HELD = 'Held back until your instructor releases the results.'

async function withoutResults(table: string, row: Row, isHeld: HeldLookup): Promise<Row> {
  const [columns, { class_id, lesson }] = [RESULTS[table], row]
  if (columns === undefined || lesson === null || !(await isHeld(String(class_id), String(lesson)))) return row
  return { ...row, ...Object.fromEntries(columns.map((column) => [column, HELD])) }
}

/** [SC16] Yields the text of a JSON object with somebody's rows, by table. */
export async function* personalData(db: Db, user: string, isHeld: HeldLookup): AsyncGenerator<string> {
  const account = await db.selectFrom('users').selectAll().where('id', '=', user).execute()
  yield `{\n"users": ${JSON.stringify(account.map(withoutSecrets))}`
  const held = listHeldRows(user)
  for (const { name, order } of [...(await personalTables(db)), { name: 'marks', order: 'id' }]) {
    const own =
      held[name] ?? sql`select * from ${sql.id(name)} where user_id = ${user} and ${OWN_ROWS[name] ?? sql`true`}`
    yield `,\n${JSON.stringify(name)}: [`
    for (let done = 0; ; done += PAGE) {
      const { rows } = await sql<Row>`${own} order by ${sql.raw(order)} limit ${PAGE} offset ${done}`.execute(db)
      for (const [i, row] of rows.entries())
        yield `${done + i > 0 ? ',' : ''}\n  ${JSON.stringify(await withoutResults(name, withoutSecrets(row), isHeld))}`
      if (rows.length < PAGE) break
    }
    yield ']'
  }
  yield '\n}\n'
}
