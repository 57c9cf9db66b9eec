import { randomUUID } from 'node:crypto'
import type { Socket } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { Client, Pool, type ClientConfig } from 'pg'
import type { Logger } from 'pino'

/** A connection is given up when the database has failed to confirm its statement so many times in a row. */
const MISSES = 2

const OF_CONNECTION = 'from pg_stat_activity where starts_with(query, $1)'
/** A session that waits for its client is not at work: the client has heard nothing from it. */
const AT_WORK = `select ${OF_CONNECTION} and state = 'active' and wait_event_type is distinct from 'Client'`
/** If only the route to the database was lost, the session lives on, and so do the locks of its transaction. */
const END_SESSION = `select pg_terminate_backend(pid) ${OF_CONNECTION} and state <> 'idle'`

export interface Watch {
  /** For a pool's option of the same name. */
  Client: typeof Client
  close(): Promise<void>
}

/**
 * [SC66] After a failover, open connections may fall silent without being closed. No fixed deadline can tell that from
 * a long statement. So after every `silenceMs` without a response, a new connection asks whether the database is still
 * at work on the statement. It is recognised by a comment, because behind a pooler a connection has no session of its own.
 */
export function watchConnections(settings: ClientConfig, silenceMs: number, log: Logger): Watch {
  const witness = new Pool({ ...settings, max: 1, maxUses: 1, query_timeout: settings.connectionTimeoutMillis })
  witness.on('error', () => {})
  const finds = (query: string, comment: string): Promise<boolean> =>
    witness.query(query, [comment]).then(
      ({ rows }) => rows.length > 0,
      () => false,
    )

  async function investigate(socket: Socket, comment: string): Promise<void> {
    const heard = socket.bytesRead
    for (let misses = 0; misses < MISSES;) {
      misses = (await finds(AT_WORK, comment)) ? 0 : misses + 1
      await pause(silenceMs, undefined, { ref: false })
      if (socket.destroyed || socket.bytesRead !== heard) return
    }
    log.warn('a connection to the database stopped responding, perhaps after a failover, and is being replaced')
    socket.destroy(new Error('the database has stopped responding on this connection'))
    await finds(END_SESSION, comment)
  }

  class WatchedClient extends Client {
    readonly #comment = `/* ${randomUUID()} */`
    #isWaiting = false

    constructor(config?: string | ClientConfig) {
      super(config)
      // A query that was running gets the error too. Without a listener, it would end the process.
      this.on('error', () => {})
      this.on('drain', () => (this.#isWaiting = false))
      this.once('connect', () => {
        const socket = this.connection.stream as Socket
        socket.setTimeout(silenceMs).on('timeout', () => {
          // A connection whose closing is never confirmed would keep the process alive.
          if (socket.writableEnded) socket.destroy()
          else if (this.#isWaiting) void investigate(socket, this.#comment)
        })
      })
    }

    // oxlint-disable-next-line typescript/no-explicit-any -- It stands for all overloads.
    override query(text: unknown, ...rest: unknown[]): any {
      this.#isWaiting = true
      return Reflect.apply(super.query, this, [typeof text === 'string' ? `${this.#comment} ${text}` : text, ...rest])
    }
  }

  return { Client: WatchedClient, close: () => witness.end() }
}
