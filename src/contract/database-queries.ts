import * as z from 'zod/mini'

/**
 * Queries that the learner sends to a database of the lab (SPEC J40): the `query` command, and the server's answer in
 * the log.
 */

/** How much of an answer the log keeps: rows of each statement, and characters of each value. */
export const MAX_LOGGED_ROWS = 200
export const MAX_LOGGED_VALUE_LENGTH = 1000

/**
 * What one statement of a query has returned. `count`: its rows, of which `rows` has the first. A value is text, or
 * null.
 */
const result = z.object({
  columns: z.array(z.string()),
  rows: z.array(z.array(z.nullable(z.string()))),
  count: z.int(),
  tag: z.string(),
})
export type QueryResult = z.infer<typeof result>

/**
 * `position`: the character of the query at which the server saw the error, from 1. `code`: the SQLSTATE; '' if there
 * was no server to answer.
 */
const error = z.object({
  code: z.string(),
  message: z.string(),
  detail: z.optional(z.string()),
  hint: z.optional(z.string()),
  position: z.optional(z.int()),
})
export type QueryError = z.infer<typeof error>

export const answerShape = {
  /** The id of the `query` command. */
  query: z.string(),
  results: z.array(result),
  notices: z.array(z.string()),
  error: z.nullable(error),
  /** Whether the session is in a transaction afterwards, or in one that has failed. */
  transaction: z.enum(['none', 'open', 'failed']),
}
export type QueryAnswer = z.infer<z.ZodMiniObject<typeof answerShape>>
