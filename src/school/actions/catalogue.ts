import { sql } from 'kysely'
import { listSchoolTables, type Table } from '../backup/schema.ts'
import type { Db } from '../database/tables.ts'

/** A table whose changes an action records. `columns` are those that an undo restores. */
export interface RecordedTable extends Table {
  key: string[]
  /** Other columns than its key have to be unique too. */
  hasOtherKey: boolean
  /** `isOptional`: the column becomes null when the row to which it refers is deleted. */
  references: { column: string; parent: string; isOptional: boolean }[]
  /** An undo leaves the rows that the action has added, and does not bring back those that it has deleted. */
  hasOnlyUpdates: boolean
}

/** Scores are sent again instead. A published edition stays, because work may have been done on it. */
const NOT_RECORDED = ['actions', 'action_rows', 'action_learners', 'lti_scores', 'lesson_editions']

/** The history keeps its entries. What an action deletes from the others is only a preview or a draw, which is made again. */
const ONLY_UPDATES = ['class_events', 'regrades', 'regrade_results', 'defence_sittings']

/** A revision that came back would make outdated caches look current, and a defence's code lasts only minutes. */
const isVolatile = (table: string, { name, type }: Table['columns'][number]): boolean =>
  (type === 'uuid' && name.endsWith('_revision')) || (table === 'defences' && name.startsWith('code'))

/** [SC145] Reads them from the catalogue, so that a new one cannot be forgotten. Each comes after those that it refers to. */
export async function listRecordedTables(db: Db): Promise<RecordedTable[]> {
  const { rows } = await sql<{ table: string; column: string; parent: string | null; isOptional: boolean }>`
    select own.relname::text as "table", attname::text as "column", parent.relname::text as parent,
      confdeltype = 'n' as "isOptional"
    from pg_constraint join pg_class own on own.oid = conrelid
      join pg_attribute on attrelid = conrelid and attnum = any(conkey)
      left join pg_class parent on parent.oid = confrelid
    where contype in ('p', 'f') and connamespace = current_schema()::regnamespace
    order by attnum`.execute(db)
  const others = await sql<{ name: string }>`select relname::text as name from pg_index join pg_class on oid = indrelid
    where indisunique and not indisprimary and relnamespace = current_schema()::regnamespace`.execute(db)
  return (await listSchoolTables(db))
    .filter(({ name }) => !NOT_RECORDED.includes(name))
    .map(({ name, columns: all }) => {
      const [own, columns] = [rows.filter(({ table }) => table === name), all.filter((one) => !isVolatile(name, one))]
      const key = own.filter(({ parent }) => parent === null).map(({ column }) => column)
      return {
        name,
        columns,
        key: key.length > 0 ? key : columns.map((column) => column.name),
        hasOtherKey: others.rows.some((one) => one.name === name),
        references: own.flatMap(({ column, parent, isOptional }) => (parent ? { column, parent, isOptional } : [])),
        hasOnlyUpdates: ONLY_UPDATES.includes(name),
      }
    })
}

export const hasColumn = ({ columns }: Table, name: string): boolean => columns.some((one) => one.name === name)
