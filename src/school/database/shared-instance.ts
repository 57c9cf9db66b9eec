import { setImmediate as nextTurn } from 'node:timers/promises'
import type { PGlite } from '@electric-sql/pglite'
import { withPreparedStatements, type Query } from './prepared-statements.ts'

/** Longer statements list many values, and rarely come again. */
const MAX_PREPARED_SQL_LENGTH = 2000
const WRITES = /^(insert|update|delete|with) /
const COMMIT_WITHOUT_FLUSH: Query = ["select set_config('synchronous_commit', 'off', true)", []]
/** Flushes the write-ahead log up to here. */
const FLUSH: Query = ["select pg_logical_emit_message(false, 'flush', '', true)", []]

/**
 * [SC54, SC60] Makes PGlite, which does one thing at a time, fit for many callers. Single statements that write while
 * others are waiting share one flush to the disk (a group commit). None of them returns before it.
 */
export function shareInstance(pglite: PGlite): PGlite {
  const [unprepared, exclusive] = [pglite.query.bind(pglite), pglite._runExclusiveTransaction.bind(pglite)]
  const run = withPreparedStatements(pglite)
  let waiting = 0
  let flush: Promise<unknown> | undefined

  function inTurn<T>(work: () => Promise<T>): Promise<T> {
    waiting++
    return exclusive(async () => {
      // PGlite never leaves the turn of the event loop, and Node accepts only one connection per turn. A busy server
      // would go on serving the connections that it has, and leave new ones waiting for a minute.
      await nextTurn()
      waiting--
      return work()
    })
  }

  const flushed = (): Promise<unknown> =>
    (flush ??= inTurn(() => {
      flush = undefined
      return run(FLUSH)
    }))

  pglite._runExclusiveTransaction = inTurn
  pglite.query = (async (text, parameters = [], options) => {
    if (parameters.length === 0 || text.length > MAX_PREPARED_SQL_LENGTH) return unprepared(text, parameters, options)
    let isGrouped = false
    const result = await inTurn(() => {
      isGrouped = waiting > 0 && WRITES.test(text)
      return isGrouped ? run(COMMIT_WITHOUT_FLUSH, [text, parameters]) : run([text, parameters])
    })
    if (isGrouped) await flushed()
    return result
  }) as PGlite['query']
  return pglite
}
