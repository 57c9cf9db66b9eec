import { getErrorMessage } from '../../lib/error-message.ts'
import { EntryPointError } from './entry-point.ts'
import { LocalSession } from './local-session.ts'
import type { PostgresServer } from './server.ts'
import { splitScript, type ScriptPart } from './sql-script.ts'
import { firstColumn } from './frames.ts'

/** What psql is to run: the text of `-c`, a file, or its standard input. */
export type PsqlInput = { command: string } | { file: string } | { script: string }

/** A call of psql in the server's container. */
export interface PsqlCall {
  user: string
  database: string
  /** A host to reach by TCP, instead of the server's socket. */
  host?: string
  inputs: PsqlInput[]
  variables: Record<string, string>
  /** `--single-transaction` */
  isAtomic?: boolean
  env: Readonly<Record<string, string>>
}

/** What psql needs of its container. */
export interface Terminal {
  /** Returns the text of a file, or null. */
  read(path: string): string | null
  log(text: string): void
  /** Gets the rows of each statement. */
  print(rows: string[][]): void
  /** Called before each statement, because a script can take seconds. */
  onWork(): void
}

/** Commands that change only what psql prints, and those with which a dump guards against a hostile server. */
const WITHOUT_EFFECT = new Set(
  'a conninfo d dn dt du echo l list pset qecho restrict t timing unrestrict warn x'.split(' '),
)
const MAX_INCLUDES = 50
const STATUS = { ok: 0, failed: 1, noConnection: 2, stopped: 3 }

/** Ends psql before the end of its input. */
class Quit extends Error {
  readonly status: number
  constructor(status: number) {
    super(`psql ends with ${status}`)
    this.status = status
  }
}

/** Runs psql, as far as init scripts use it, and returns its exit status. `origin`: the script that calls it. */
export const runPsql = (server: PostgresServer, call: PsqlCall, terminal: Terminal, origin: string): Promise<number> =>
  new Psql(server, call, terminal, origin).run()

class Psql {
  readonly #server: PostgresServer
  readonly #call: PsqlCall
  readonly #terminal: Terminal
  readonly #origin: string
  readonly #variables: Map<string, string>
  #session: LocalSession | null = null

  constructor(server: PostgresServer, call: PsqlCall, terminal: Terminal, origin: string) {
    this.#server = server
    this.#call = call
    this.#terminal = terminal
    this.#origin = origin
    this.#variables = new Map(Object.entries(call.variables))
  }

  async run(): Promise<number> {
    const { user, database, host, inputs, isAtomic } = this.#call
    try {
      await this.#connect(database, user, host)
      let status = STATUS.ok
      if (isAtomic) await this.#session!.run('BEGIN')
      for (const input of inputs) {
        status = await this.#take(input)
        if (status !== STATUS.ok && this.#stopsOnError) return status
      }
      return isAtomic && !(await this.#send('COMMIT', '')) ? STATUS.failed : status
    } catch (error) {
      if (error instanceof Quit) return error.status
      throw error
    } finally {
      await this.#session?.close()
    }
  }

  get #stopsOnError(): boolean {
    return !/^(0|off|no?|f(alse)?)$/i.test(this.#variables.get('ON_ERROR_STOP') ?? 'off')
  }

  async #connect(database: string, user: string, host?: string): Promise<void> {
    await this.#session?.close()
    this.#session = null
    try {
      if (host !== undefined)
        throw new Error(
          `Connection refused. While the init scripts run, the server listens only on its socket: leave out the host "${host}".`,
        )
      this.#session = await LocalSession.open(this.#server, user, database)
    } catch (error) {
      this.#terminal.log(
        `psql: error: connection to server failed: ${host ? '' : 'FATAL:  '}${getErrorMessage(error)}\n`,
      )
      throw new Quit(STATUS.noConnection)
    }
    this.#variables.set('DBNAME', database).set('USER', user)
  }

  async #take(input: PsqlInput): Promise<number> {
    if ('command' in input && !input.command.startsWith('\\'))
      return (await this.#send(input.command, '')) ? STATUS.ok : STATUS.failed
    if ('file' in input) return (await this.#include(input.file, 0)) ? STATUS.ok : STATUS.failed
    await this.#runScript('script' in input ? input.script : input.command, null, 0)
    return STATUS.ok
  }

  async #include(path: string, depth: number): Promise<boolean> {
    const text = this.#terminal.read(path)
    if (text === null || depth > MAX_INCLUDES) {
      this.#terminal.log(
        `psql: error: ${path}: ${text === null ? 'No such file or directory' : 'Too many open files'}\n`,
      )
      return false
    }
    await this.#runScript(text, path, depth)
    return true
  }

  /** `path`: null for the standard input. */
  async #runScript(text: string, path: string | null, depth: number): Promise<void> {
    for (const part of splitScript(text, this.#variables)) {
      if ('command' in part && (part.command === 'q' || part.command === 'quit')) return
      const place = `psql:${path ?? this.#origin}:${path === null ? '<stdin>:' : ''}${part.line}: `
      if (!(await this.#runPart(part, place, path, depth)) && this.#stopsOnError) throw new Quit(STATUS.stopped)
    }
  }

  /** Returns whether it has succeeded. */
  async #runPart(part: ScriptPart, place: string, path: string | null, depth: number): Promise<boolean> {
    if ('sql' in part) return (await this.#send(part.sql, place, part.rows)) !== null
    if ('makes' in part) {
      const statements = await this.#send(part.makes, place)
      for (const sql of statements ?? []) if (!(await this.#send(sql, place)) && this.#stopsOnError) return false
      return statements !== null
    }
    const { command, args } = part,
      [first = '', ...rest] = args
    const isKnown = !args.some((arg) => arg.includes('`'))
    if (WITHOUT_EFFECT.has(command)) return true
    if (isKnown && (command === 'c' || command === 'connect')) await this.#reconnect(args)
    else if (isKnown && command === 'set') this.#variables.set(first, rest.join(''))
    else if (command === 'unset') this.#variables.delete(first)
    else if (command === 'getenv') {
      const value = this.#call.env[rest[0] ?? '']
      if (value !== undefined) this.#variables.set(first, value)
    } else if (command === 'encoding')
      return first === '' || !!(await this.#send(`SET client_encoding TO '${first}'`, place))
    else if (isKnown && /^(i|ir|include|include_relative)$/.test(command)) {
      const folder = /^(ir|include_relative)$/.test(command) && path !== null ? path.replace(/[^/]*$/, '') : '/'
      return this.#include(first.startsWith('/') ? first : folder + first, depth + 1)
    } else
      throw new EntryPointError(
        `${place}error: a lab does not know psql's command \\${[command, ...args].join(' ')}. Write plain SQL instead.\n`,
      )
    return true
  }

  /** `\c DATABASE USER`, where `-` keeps the present one. pg_dump writes unusual names as "dbname='my shop'". */
  #reconnect(args: string[]): Promise<void> {
    const [database, user] = args
      .filter((arg) => !arg.startsWith('-reuse-previous'))
      .map((arg) =>
        arg === '-'
          ? undefined
          : arg.replace(/;+$/, '').replace(/^"(.*)"$/, (_, name: string) => name.replaceAll('""', '"')),
      )
    const named = /^dbname='(.*)'$/.exec(database ?? '')?.[1]?.replace(/\\(.)/g, '$1')
    return this.#connect(named ?? (database || this.#variables.get('DBNAME')!), user || this.#variables.get('USER')!)
  }

  /** Returns the first column of the result, or null after an error. */
  async #send(sql: string, place: string, rows?: string): Promise<string[] | null> {
    this.#terminal.onWork()
    try {
      const result = await this.#session!.query(sql, rows)
      this.#terminal.print(result)
      return firstColumn(result)
    } catch (error) {
      this.#terminal.log(`${place}ERROR:  ${getErrorMessage(error)}\n`)
      return null
    }
  }
}
