import {
  isSameTable,
  MAX_INSPECTED_ROWS,
  type DatabaseContents,
  type Row,
  type Table,
  type TableChoice,
} from '../../contract/table-inspection.ts'
import { MAX_LOGGED_VALUE_LENGTH } from '../../contract/database-queries.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { quoteIdentifier } from './entry-point.ts'
import type { LocalSession } from './local-session.ts'
import type { ServerCopy } from './server-copy.ts'

/** The user with which the data directory was made, whatever it is called by now. */
const SUPERUSER = 'SELECT rolname FROM pg_catalog.pg_authid WHERE oid = 10'
const DATABASES = 'SELECT datname FROM pg_catalog.pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1'

/** pg_get_expr would wait for a table that is locked against readers, so the defaults of such a table are left out. */
const TABLES = `
SELECT json_build_object(
  'database', current_database(), 'schema', nspname, 'name', relname, 'isView', relkind IN ('v', 'm'), 'count', null,
  'columns', array(
    SELECT json_build_object(
      'name', attname, 'type', format_type(atttypid, atttypmod), 'isNullable', NOT attnotnull,
      'isKey', EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND attnum = ANY (indkey)),
      'default', CASE WHEN atthasdef AND c.oid NOT IN (
        SELECT relation FROM pg_locks WHERE mode = 'AccessExclusiveLock' AND relation IS NOT NULL
      ) THEN (SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = c.oid AND adnum = attnum) END)
    FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum))
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind IN ('r', 'p', 'v', 'm') AND nspname !~ '^pg_' AND nspname <> 'information_schema'
ORDER BY nspname <> 'public', nspname, relname`

type Database = DatabaseContents['databases'][number]

/** Lists the databases of a server with their tables, and reads the rows of one table (SPEC J43). */
export async function readTables(copy: ServerCopy, choice: TableChoice): Promise<DatabaseContents> {
  const [user = ''] = await copy.ask(SUPERUSER)
  const databases: Database[] = []
  let selected: DatabaseContents['selected'] = null
  let bestMatch = 0
  // One session at a time, because the server may have few connections left.
  for (const name of await copy.ask(DATABASES)) {
    let session: LocalSession | undefined
    try {
      session = await copy.connect(user, name)
      const tables = await listTables(session)
      databases.push({ name, tables })
      const table = tables.find((one) => isSameTable(one, choice)) ?? tables.find(({ isView }) => !isView)
      const match = table === undefined ? 0 : isSameTable(table, choice) ? 3 : name === choice.database ? 2 : 1
      if (table !== undefined && match > bestMatch) {
        bestMatch = match
        selected = await readRows(session, table)
      }
    } catch (error) {
      databases.push({ name, tables: [], error: getErrorMessage(error) })
    }
    await session?.close()
  }
  return { databases: databases.toSorted((a, b) => Number(isBare(a)) - Number(isBare(b))), selected }
}

const isBare = ({ tables }: Database): boolean => tables.length === 0
const nameOf = ({ schema, name }: Table): string => `${quoteIdentifier(schema)}.${quoteIdentifier(name)}`

async function listTables(session: LocalSession): Promise<Table[]> {
  const tables = (await session.run(TABLES)).map((text) => JSON.parse(text) as Table)
  for (const table of tables.filter(({ isView }) => !isView))
    table.count = await session.run(`SELECT count(*) FROM ${nameOf(table)}`).then(
      ([count]) => Number(count),
      () => null,
    )
  return tables
}

async function readRows(session: LocalSession, table: Table): Promise<DatabaseContents['selected']> {
  const values = table.columns.map(({ name }) => shortened(`t.${quoteIdentifier(name)}::text`)).join(', ')
  const [written, order] = table.isView ? ['0', ''] : ['t.xmin::text::bigint', 'ORDER BY age(t.xmin), t.ctid DESC']
  const sql = `SELECT json_build_object('written', ${written}, 'values', ARRAY[${values}]::text[])
    FROM ${nameOf(table)} t ${order} LIMIT ${MAX_INSPECTED_ROWS}`
  try {
    return { table, rows: (await session.run(sql)).map((text) => JSON.parse(text) as Row) }
  } catch (error) {
    const message = getErrorMessage(error)
    return { table, rows: [], error: message.includes('lock timeout') ? LOCKED : message }
  }
}

const LOCKED = 'a transaction has locked it against readers'

const shortened = (text: string): string =>
  `CASE WHEN length(${text}) > ${MAX_LOGGED_VALUE_LENGTH} THEN left(${text}, ${MAX_LOGGED_VALUE_LENGTH}) || '\u2026' ELSE ${text} END`
