import * as z from 'zod/mini'

/**
 * The events of a database: what its clients ask, and what they wait for. `process` is the server. A `session` is one
 * of its processes, by the number that pg_stat_activity has too; each connection has its own.
 */
const session = z.number()

export const databaseShapes = {
  /** A client has signed in. */
  'db.connect': { session, client: z.string(), user: z.string(), database: z.string(), application: z.string() },
  /** A connection was refused, or has ended. `error`: why, with its SQLSTATE, unless the client ended it. */
  'db.disconnect': { session, client: z.string(), error: z.optional(z.string()), code: z.optional(z.string()) },
  /** A statement is done. */
  'db.statement': {
    session,
    client: z.string(),
    database: z.string(),
    /** The statement, cut after STATEMENT_LENGTH characters. A prepared one has its placeholders, not the values. */
    text: z.string(),
    /** From its arrival to the end of its result, with the time in which it waited for a lock. */
    durationMs: z.number(),
    /** As the server counts them: SELECT 3, UPDATE 1. null: the statement has no rows, or has failed. */
    rows: z.nullable(z.number()),
    /** The error and its SQLSTATE, if it has failed. */
    error: z.optional(z.string()),
    code: z.optional(z.string()),
  },
  /**
   * A statement began to wait for a lock. `blockedBy`: the sessions that have it, or wait for it in front of this one.
   */
  'db.wait': { session, client: z.string(), text: z.string(), lock: z.string(), blockedBy: z.array(session) },
} as const

type DatabaseEvent = keyof typeof databaseShapes
/** What a server tells the kernel of itself. */
export type DatabaseFact = {
  [K in DatabaseEvent]: { kind: K } & z.infer<z.ZodMiniObject<(typeof databaseShapes)[K]>>
}[DatabaseEvent]

/** The text of a statement in the log has at most this many characters. */
export const STATEMENT_LENGTH = 1000

/** A variable in the environment of a PostgreSQL server whose image has the extension pgvector. */
export const HAS_PGVECTOR = 'FAULTLINE_PGVECTOR'
