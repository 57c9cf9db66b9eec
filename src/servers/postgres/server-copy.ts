import { Disk } from './disk.ts'
import { LocalSession } from './local-session.ts'
import type { Program } from './program.ts'
import { PostgresServer, type ServerImage } from './server.ts'

/**
 * For sessions of the copy: nothing that a database has set for itself applies, and nobody waits for a lock, because
 * the process that holds it was not copied.
 */
const SETTINGS = {
  client_encoding: 'UTF8',
  search_path: 'pg_catalog',
  role: 'none',
  event_triggers: 'off',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'on',
  lock_timeout: '1',
  statement_timeout: '100',
}
/** How often the clock jumps ahead for one statement. The timeouts above end it long before. */
const MAX_CLOCK_JUMPS = 200

/** A copy is reused, because it has a large memory. The garbage collector may take it between two uses. */
const spares = new WeakMap<Program, WeakRef<ServerCopy>>()

/** A throwaway copy of a server, with a clock of its own. Nothing that happens in it reaches the original. */
export class ServerCopy {
  readonly #server: PostgresServer
  #time = { now: 0, wall: 0 }

  private constructor(program: Program) {
    this.#server = new PostgresServer(program, new Disk(), {
      now: () => this.#time.now,
      wall: () => this.#time.wall,
      random: (into) => void into.fill(7),
      print: () => {},
    })
  }

  /** Calls `use` with a copy. `now` and `wall` are the times of the original, in ms. */
  static async of<T>(image: ServerImage, now: number, wall: number, use: (copy: ServerCopy) => Promise<T>): Promise<T> {
    const copy = spares.get(image.program)?.deref() ?? new ServerCopy(image.program)
    spares.delete(image.program)
    copy.#time = { now, wall }
    copy.#server.restore(image)
    const result = await use(copy)
    spares.set(image.program, new WeakRef(copy))
    return result
  }

  /** Runs a query in the server's own session. Returns the first column. */
  ask(sql: string): Promise<string[]> {
    return this.#server.ask(sql)
  }

  connect(user: string, database: string): Promise<LocalSession> {
    return LocalSession.open(this.#server, user, database, { settings: SETTINGS, settle: () => this.#finishWaits() })
  }

  /** Lets time pass until every statement has finished or timed out. */
  async #finishWaits(): Promise<void> {
    const server = this.#server
    await server.settle()
    for (let jumps = 0; !server.isIdle; jumps++) {
      if (server.due === Infinity || jumps === MAX_CLOCK_JUMPS) throw new Error('the server does not respond')
      const passed = Math.max(0, server.due - this.#time.now)
      this.#time = { now: server.due, wall: this.#time.wall + passed }
      await server.settle()
    }
  }
}
