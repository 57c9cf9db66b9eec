import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { hasColumn, listRecordedTables, type RecordedTable } from './catalogue.ts'

/** The id of the action that a transaction carries out. It ends with the transaction, so a pooler cannot pass it on. */
const SETTING = 'faultline.action'

/** [SC145] From now on, the transaction `db` records what it changes as this action. */
export const startRecording = (db: Db, action: string): Promise<unknown> =>
  sql`select set_config(${SETTING}, ${action}, true)`.execute(db)

const either = (column: string): string => `coalesce(new.${column}, old.${column})`
const listOf = (names: readonly string[]): string => `array[${names.map((name) => `'${name}'`).join()}]`

/** Whose row it is. One that names no user belongs to the user of the row to which it refers. */
function userOf(table: RecordedTable, all: readonly RecordedTable[]): string {
  if (table.name === 'users') return either('id')
  if (hasColumn(table, 'user_id')) return either('user_id')
  for (const { column, parent } of table.references) {
    const owner = all.find((one) => one.name === parent && hasColumn(one, 'user_id'))
    if (owner) return `(select user_id from ${parent} where ${owner.key[0]} = ${either(column)})`
  }
  return 'null'
}

/** Values are kept as text, because PostgreSQL cannot take apart JSON that has a NUL, as a learner's file may. */
function functionFor(table: RecordedTable, all: readonly RecordedTable[]): string {
  const names = table.columns.map(({ name }) => name)
  const valuesOf = (row: string) =>
    `jsonb_object(${listOf(names)}, array[${names.map((name) => `${row}."${name}"::text`).join()}])`
  return `create or replace function record_${table.name}() returns trigger language plpgsql set datestyle = iso as $$
    declare
      earlier jsonb := case when tg_op <> 'INSERT' then ${valuesOf('old')} end;
      later jsonb := case when tg_op <> 'DELETE' then ${valuesOf('new')} end;
      same text[];
    begin
      if earlier = later then return null; end if;
      same := array(select key from jsonb_each(earlier)
        where value = later -> key and key <> all(${listOf([...table.key, 'class_id'])}));
      insert into action_rows (action_id, table_name, user_id, lesson, before, after)
      values (current_setting('${SETTING}')::uuid, tg_table_name, ${userOf(table, all)},
        ${hasColumn(table, 'lesson') ? either('lesson') : 'null'}, earlier - same, later - same);
      return null;
    end $$`
}

/** [SC145] Gives each table a trigger for its present columns. Call it in the transaction `db` that has migrated them. */
export async function attachTriggers(db: Db): Promise<void> {
  const all = await listRecordedTables(db)
  for (const table of all) {
    const { name, hasOnlyUpdates } = table
    const statements = [
      functionFor(table, all),
      `drop trigger if exists record_action on ${name}`,
      `create trigger record_action after ${hasOnlyUpdates ? 'update' : 'insert or update or delete'} on ${name}
        for each row when (current_setting('${SETTING}', true) <> '') execute function record_${name}()`,
    ]
    for (const statement of statements) await sql.raw(statement).execute(db)
  }
}
