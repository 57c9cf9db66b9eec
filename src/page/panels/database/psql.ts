import type { DatabaseContents, Table } from '../../../contract/table-inspection.ts'
import type { QueryAnswer } from '../../../contract/database-queries.ts'
import { tableLabel } from './readings.ts'

type Databases = DatabaseContents['databases']

/** What to do with the text of the query box. */
export interface Interpretation {
  /** The database in which `sql` and later queries run; undefined for the server's default. */
  database: string | undefined
  /** What to send to the server; '' for nothing. */
  sql: string
  /** The result of psql's commands, if nothing is sent. */
  answer: QueryAnswer | null
}

const HELP =
  'This box accepts SQL and these psql commands: \\l (list databases), \\c DATABASE (switch to one), \\dt (list tables), \\dv (list views), \\d (list both) and \\d TABLE (show its columns).'
const NOTHING: QueryAnswer = { query: '', results: [], notices: [], error: null, transaction: 'none' }

/**
 * Carries out psql's backslash commands at the start of a text. A server does not know them, so they are answered from
 * the tables that the panel has read. `databases` is null if it has none.
 */
export function runPsqlCommands(
  text: string,
  database: string | undefined,
  databases: Databases | null,
): Interpretation {
  const [line, command, rest = ''] = /^\s*\\([a-z]*|\?)\+?(.*)/i.exec(text) ?? []
  if (line === undefined) return { database, sql: text, answer: null }
  const argument = rest.trim().replace(/;$/, '').trim()
  const following = text.slice(line.length).trim()
  const answered = (answer: QueryAnswer): Interpretation => ({ database, sql: '', answer })

  if (command === '?') return answered({ ...NOTHING, notices: [HELP] })
  if (!['c', 'connect', 'l', 'list', 'd', 'dt', 'dv'].includes(command!))
    return answered(failure(`\\${command} is not available here`, HELP))
  if (databases === null) return answered(failure(`\\${command} needs the list of tables, which has not been loaded`))
  if (command === 'c' || command === 'connect') {
    // Unlike a table's name, psql does not change a database's name to lower case.
    const name = argument === '' ? database : unquoted(argument)
    if (!databases.some((one) => one.name === name))
      return answered(failure(`database "${name}" does not exist`, `Choose one of: ${namesOf(databases)}.`))
    if (following !== '') return runPsqlCommands(following, name, databases)
    return { database: name, sql: '', answer: { ...NOTHING, notices: [`Queries now run in the database "${name}".`] } }
  }
  if (following !== '') return answered(failure(`\\${command} cannot be followed by other lines`, 'Run it by itself.'))
  if (command === 'l' || command === 'list')
    return answered(
      result(
        ['Name', 'Tables'],
        databases.map(({ name, tables }) => [name, String(tables.length)]),
      ),
    )
  return answered(describe(command!, argument, database, databases))
}

function describe(command: string, pattern: string, database: string | undefined, databases: Databases): QueryAnswer {
  const isWanted = (table: Table): boolean =>
    (command === 'd' || table.isView === (command === 'dv')) && matches(table, pattern)
  const found = databases.find(({ name }) => name === database)?.tables.filter(isWanted) ?? []
  if (found.length === 0) {
    const what = `${command === 'dv' ? 'view' : 'table'}${pattern === '' ? 's' : ` named ${pattern}`}`
    return failure(`The database "${database}" has no ${what}`, elsewhere(databases, isWanted))
  }
  if (command !== 'd' || pattern === '' || found.length > 1)
    return result(
      ['Schema', 'Name', 'Type', 'Rows'],
      found.map(({ schema, name, isView, count }) => [schema, name, isView ? 'view' : 'table', String(count ?? '')]),
    )
  return result(
    ['Column', 'Type', 'Nullable', 'Default', 'Key'],
    found[0]!.columns.map((column) => [
      column.name,
      column.type,
      column.isNullable ? '' : 'not null',
      column.default ?? '',
      column.isKey ? 'primary key' : '',
    ]),
  )
}

/** Adds a hint to the error for an unknown table, if another database has it. */
export function withHint(answer: QueryAnswer, database: string | undefined, databases: Databases): QueryAnswer {
  const { error } = answer
  const [, name] = /^relation "(.*)" does not exist$/.exec(error?.message ?? '') ?? []
  if (error === null || name === undefined) return answer
  const hint = elsewhere(databases, (table) => table.database !== database && tableLabel(table) === name)
  return hint === undefined ? answer : { ...answer, error: { hint, ...error } }
}

function elsewhere(databases: Databases, isWanted: (table: Table) => boolean): string | undefined {
  const others = databases.filter(({ tables }) => tables.some(isWanted))
  return others.length === 0
    ? undefined
    : `Try another database: ${namesOf(others)}. Choose it in the tree, or with \\c.`
}

/** A pattern is a name, with or without its schema. As in SQL, it counts as lower case outside double quotes. */
function matches({ schema, name }: Table, pattern: string): boolean {
  if (pattern === '') return true
  const wanted = pattern.replaceAll(/"(?:[^"]|"")*"|[^"]+/g, (part) =>
    part.startsWith('"') ? unquoted(part) : part.toLowerCase(),
  )
  const names = [name, `${schema}.${name}`]
  return pattern.endsWith('*') ? names.some((one) => one.startsWith(wanted.slice(0, -1))) : names.includes(wanted)
}

const unquoted = (word: string): string => (/^".*"$/s.test(word) ? word.slice(1, -1).replaceAll('""', '"') : word)
const namesOf = (databases: Databases): string => databases.map(({ name }) => name).join(', ')

const result = (columns: string[], rows: string[][]): QueryAnswer => ({
  ...NOTHING,
  results: [{ columns, rows, count: rows.length, tag: '' }],
})

const failure = (message: string, hint?: string): QueryAnswer => ({
  ...NOTHING,
  error: { code: '', message, ...(hint === undefined ? {} : { hint }) },
})
