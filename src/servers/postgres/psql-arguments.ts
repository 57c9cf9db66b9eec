import { Unsupported } from '../../shell/system/errors.ts'
import type { PsqlCall } from './psql.ts'

type Variables = Record<string, string>

const LIST_DATABASES = 'SELECT datname FROM pg_database ORDER BY 1'

/** The options of psql that take a value, by their long names. */
const SHORT: Variables = {
  U: 'username',
  d: 'dbname',
  c: 'command',
  f: 'file',
  v: 'set',
  h: 'host',
  p: 'port',
  P: 'pset',
}
const TAKES_VALUE = new Set([...Object.values(SHORT), 'variable', 'user'])

/** Reads psql's command line. A call without `inputs` reads its standard input. */
export function readPsqlArguments([...words]: readonly string[], env: Variables): PsqlCall {
  const given: Variables = {},
    names: string[] = []
  const call: Pick<PsqlCall, 'inputs' | 'variables' | 'isAtomic'> = { inputs: [], variables: {} }
  while (words.length > 0) {
    const word = words.shift()!
    // Short options may be joined, as in -tAc.
    const [, long, longValue, flags = '', short = '', shortValue] =
      /^(?:--([\w-]+)(?:=(.*))?|-([^UdcfvhpP-]*)(?:(\w)(.+)?)?)$/s.exec(word) ?? []
    const option = long ?? SHORT[short] ?? ''
    if (!word.startsWith('-')) names.push(word)
    if (option === 'single-transaction' || flags.includes('1')) call.isAtomic = true
    if (option === 'list' || flags.includes('l')) call.inputs.push({ command: LIST_DATABASES })
    if (!TAKES_VALUE.has(option)) continue
    const value = longValue ?? shortValue ?? words.shift() ?? ''
    if (option === 'command') call.inputs.push({ command: value })
    else if (option === 'file') {
      if (value !== '-') call.inputs.push({ file: value })
    } else if (option === 'set' || option === 'variable')
      call.variables[value.split('=')[0]!] = value.replace(/^[^=]*=?/, '')
    else given[option === 'user' ? 'username' : option] = value
  }
  const named = given['dbname'] ?? names.shift()
  // Without options, psql goes by the name of the container's user, and not by POSTGRES_USER or POSTGRES_DB.
  const user = (given['username'] ?? names.shift()) || env['PGUSER'] || 'postgres'
  const host = given['host'] || env['PGHOST'] || '/'
  if (/=|:\/\//.test(named ?? ''))
    throw new Unsupported("in an init script, a lab's `psql` takes no connection string", 'Use -U and -d.')
  return { ...call, user, database: named || env['PGDATABASE'] || user, ...(host.startsWith('/') ? {} : { host }), env }
}
