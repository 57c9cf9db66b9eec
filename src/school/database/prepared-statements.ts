import { parse, protocol, type PGlite, type Results } from '@electric-sql/pglite'

/** At most so many statements stay prepared. Longer ones list many values, and rarely come again. */
const MOST = 200
const LONGEST = 2000
/** A migration has changed the columns that a prepared statement returns. */
const OUTDATED = '0A000'

interface Statement {
  name: string
  /** Of its parameters. */
  types: number[]
}

const { serialize } = protocol

/**
 * [SC60] Makes PGlite prepare each statement once. By itself, it parses and plans it at every call, which is half of the
 * work of saving a draft. Statements within a transaction stay as they are.
 */
export function prepareStatements(pglite: PGlite): PGlite {
  const unprepared = pglite.query.bind(pglite)
  /** By their text, the one that was used longest ago first. */
  const prepared = new Map<string, Statement>()
  let count = 0
  const send = (...messages: Uint8Array[]) => pglite.execProtocolStream(Buffer.concat([...messages, serialize.sync()]))

  async function forget(text: string): Promise<void> {
    const { name } = prepared.get(text)!
    prepared.delete(text)
    await send(serialize.close({ type: 'S', name }))
  }

  async function prepare(text: string): Promise<Statement> {
    if (prepared.size >= MOST) await forget(prepared.keys().next().value!)
    const name = `statement${++count}`
    const described = await send(serialize.parse({ name, text }), serialize.describe({ type: 'S', name }))
    return { name, types: parse.parseDescribeStatementResults(described) }
  }

  async function run(text: string, parameters: unknown[], mayRetry: boolean): Promise<Results> {
    const statement = prepared.get(text) ?? (await prepare(text))
    prepared.delete(text)
    prepared.set(text, statement)
    const values = parameters.map((value, i) =>
      value === null || value === undefined ? null : (pglite.serializers[statement.types[i]!] ?? String)(value),
    )
    try {
      const bound = serialize.bind({ statement: statement.name, values })
      const messages = await send(bound, serialize.describe({ type: 'P' }), serialize.execute({}))
      return parse.parseResults(messages, pglite.parsers)[0]!
    } catch (error) {
      if (!mayRetry || (error as { code?: string }).code !== OUTDATED) throw error
      await forget(text)
      return run(text, parameters, false)
    }
  }

  pglite.query = ((text, parameters = [], options) =>
    parameters.length === 0 || text.length > LONGEST
      ? unprepared(text, parameters, options)
      : pglite._runExclusiveTransaction(() => run(text, parameters, true))) as PGlite['query']
  return pglite
}
