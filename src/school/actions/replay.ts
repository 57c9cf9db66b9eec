import { isDeepStrictEqual } from 'node:util'
import { sql, type RawBuilder } from 'kysely'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'
import type { Db } from '../database/tables.ts'
import { hasColumn, listRecordedTables, type RecordedTable } from './catalogue.ts'

/** A row of `action_rows`. Its values stay in the database. */
export interface RowChange {
  id: number
  table: RecordedTable
  kind: 'insert' | 'update' | 'delete'
  columns: string[]
  /** Equal for two updates of the same row. */
  subject: string
}

/** In these tables, only the latest row about a lesson, or about a learner in it, counts. */
const LOGS = ['policies', 'rubrics', 'decisions', 'marks']

/** Merely reading a grade changes it, which is no reason to refuse. */
const SEEN = 'seen_grades'

/** Returns an action's changes in the order in which they are taken back. */
async function listChanges(db: Db, action: string): Promise<RowChange[]> {
  const tables = await listRecordedTables(db)
  const keys = JSON.stringify(Object.fromEntries(tables.map(({ name, key }) => [name, key])))
  const changes = sql<Omit<RowChange, 'table'> & { name: string }>`(
    select id, table_name as name, array(select jsonb_object_keys(coalesce(after, before))) as columns,
      case when before is null then 'insert' when after is null then 'delete' else 'update' end as kind,
      array(select after ->> key from jsonb_array_elements_text(${keys}::text::jsonb -> table_name) key
        where key <> 'class_id')::text || coalesce(lesson, '') as subject
    from action_rows where action_id = ${action} order by id desc)`
  const rows = await fetchRowsAsJson(db, changes)
  const runs: RowChange[][] = []
  for (const { name, ...row } of rows) {
    if (runs.at(-1)?.[0]!.kind !== row.kind) runs.push([])
    runs.at(-1)!.push({ ...row, table: tables.find((table) => table.name === name)! })
  }
  // A cascade records a row before those that refer to it, and yet that row has to come back first.
  const parentsFirst = (a: RowChange, b: RowChange) => tables.indexOf(a.table) - tables.indexOf(b.table)
  return runs.flatMap((run) => (run[0]!.kind === 'delete' ? run.toSorted(parentsFirst) : run))
}

/** A regrade changes thousands of rows. Like updates of different rows share a statement, where their order cannot matter. */
function toBatches(changes: readonly RowChange[]): RowChange[][] {
  const [batches, subjects] = [[] as RowChange[][], new Set<string>()]
  for (const change of changes) {
    const [{ table, kind, columns, subject }, first] = [change, batches.at(-1)?.[0]]
    const isLike = first?.table === table && first.kind === kind && isDeepStrictEqual(first.columns, columns)
    if (!isLike || kind !== 'update' || table.hasOtherKey || subjects.has(subject)) {
      batches.push([])
      subjects.clear()
    }
    batches.at(-1)!.push(change)
    subjects.add(subject)
  }
  return batches
}

/** A column's recorded value, as it would be today: a lesson may have been renamed, and an author erased. */
function recorded({ columns, references }: RecordedTable, side: 'before' | 'after', column: string) {
  if (column === 'lesson') return sql`change.lesson`
  const type = sql.raw(columns.find(({ name }) => name === column)!.type)
  const value = sql`(change.${sql.id(side)} ->> ${sql.lit(column)})::${type}`
  const optional = references.find((one) => one.column === column && one.isOptional)
  return optional ? sql`(select id from ${sql.id(optional.parent)} where id = ${value})` : value
}

const allOf = (conditions: RawBuilder<unknown>[]) => sql.join(conditions, sql` and `)

/** The row `own` is still as the change has left it. JSON has no equality, so values are compared as text. */
const isUnchanged = ({ table, columns }: RowChange) =>
  allOf(
    columns.map((column) => {
      const [present, left] = [sql.id('own', column), recorded(table, 'after', column)]
      return table.key.includes(column)
        ? sql`${present} = ${left}`
        : sql`${present}::text is not distinct from (${left})::text`
    }),
  )

/** No later row of a log has been added about the same subject. */
function isLatest({ table, kind }: RowChange) {
  if (!LOGS.includes(table.name) || kind === 'update') return sql`true`
  const valueOf = (column: string) => recorded(table, kind === 'insert' ? 'after' : 'before', column)
  const subject = ['class_id', 'user_id', 'lesson', 'submission_id'].filter((column) => hasColumn(table, column))
  return sql`not exists (select from ${sql.id(table.name)} later
    where later.id > ${valueOf('id')} and ${allOf(subject.map((one) => sql`${sql.id('later', one)} = ${valueOf(one)}`))})`
}

/** The statement returns the ids of the changes that it has taken back. */
function reversalOf(batch: readonly RowChange[]): RawBuilder<{ id: number }> {
  const [change, ids] = [batch[0]!, batch.map(({ id }) => id)]
  const { table, kind, columns } = change
  const name = sql.id(table.name)
  const source = sql`action_rows change where change.id = any(${ids}::integer[]) and ${isLatest(change)}`
  const earlier = (column: string) => recorded(table, 'before', column)
  if (kind === 'insert')
    return sql`delete from ${name} own using ${source} and ${isUnchanged(change)} returning change.id`
  if (kind === 'delete')
    return sql`insert into ${name} (${sql.join(columns.map((column) => sql.id(column)))}) overriding system value
      select ${sql.join(columns.map(earlier))} from ${source} on conflict do nothing returning ${change.id}::integer as id`
  // PostgreSQL refuses to set a column that numbers its rows, even to the same value.
  const changed = columns.filter((column) => column !== 'id').map((one) => sql`${sql.id(one)} = ${earlier(one)}`)
  return sql`update ${name} own set ${sql.join(changed)} from ${source} and ${isUnchanged(change)} returning change.id`
}

/**
 * [SC145, SC147] Takes back what an action has changed, in the transaction `db` that records this as `undo`. Returns
 * the change that something later stands in the way of, if there is one; the transaction must then be rolled back.
 */
export async function replayBackwards(db: Db, action: string, undo: string): Promise<RowChange | undefined> {
  const [changes, reversed] = [await listChanges(db, action), [] as RowChange[]]
  for (const batch of toBatches(changes)) {
    const done = new Set((await reversalOf(batch).execute(db)).rows.map(({ id }) => id))
    for (const change of batch)
      if (done.has(change.id)) reversed.push(change)
      else if (change.table.name !== SEEN) return change
  }
  // Any further change comes from a cascade, which has reached rows that were added since.
  const all = db.selectFrom('action_rows').select(sql<number>`count(*)::integer`.as('count'))
  const { count } = await all.where('action_id', '=', undo).executeTakeFirstOrThrow()
  return count > reversed.length ? reversed.find(({ kind }) => kind === 'insert') : undefined
}
