import type { Backend } from './backend.ts'
import {
  asksForRows,
  copyMessages,
  findFirstError,
  parseDataRows,
  queryMessage,
  startupMessage,
  firstColumn,
} from './frames.ts'
import type { PostgresServer } from './server.ts'

interface SessionOptions {
  /** Run-time parameters for the startup packet. */
  settings?: Record<string, string>
  /** Lets the server work until it has answered. */
  settle?: () => Promise<void>
}

/** A session from the server's own machine, as that of psql in its container. */
export class LocalSession {
  readonly #settle: () => Promise<void>
  readonly #output: Uint8Array[]
  readonly #backend: Backend

  private constructor(settle: () => Promise<void>, backend: Backend, output: Uint8Array[]) {
    this.#settle = settle
    this.#backend = backend
    this.#output = output
  }

  static async open(
    server: PostgresServer,
    user: string,
    database: string,
    { settings = {}, settle = () => server.settle() }: SessionOptions = {},
  ): Promise<LocalSession> {
    const output: Uint8Array[] = []
    const session = new LocalSession(
      settle,
      await server.connect({ host: '127.0.0.1', port: 0 }, (bytes) => output.push(bytes)),
      output,
    )
    await session.#say(startupMessage({ user, database, application_name: 'psql', ...settings }))
    return session
  }

  /** Runs a statement to its end, and returns its rows. Throws its error. `rows`: for COPY FROM STDIN. */
  query(sql: string, rows = ''): Promise<string[][]> {
    return this.#say(queryMessage(sql), rows)
  }

  /** Does the same, but returns only the first column. */
  async run(sql: string): Promise<string[]> {
    return firstColumn(await this.query(sql))
  }

  async close(): Promise<void> {
    this.#backend.take(null)
    await this.#settle()
  }

  async #say(message: Uint8Array, rows = ''): Promise<string[][]> {
    this.#backend.take(message)
    await this.#settle()
    const output = this.#output.splice(0)
    const error = findFirstError(output)
    if (error !== null) throw new Error(error)
    return asksForRows(output) ? this.#say(copyMessages(rows)) : parseDataRows(output)
  }
}
