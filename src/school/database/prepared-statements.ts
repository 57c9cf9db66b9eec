import { parse, protocol, type PGlite, type Results } from '@electric-sql/pglite'

/** At most so many statements stay prepared. */
const MAX_PREPARED_STATEMENTS = 200
/** A migration has changed the columns that a prepared statement returns. */
const OUTDATED = '0A000'

interface Statement {
  name: string
  /** Of its parameters. */
  types: number[]
}

const { serialize } = protocol

export type Query = readonly [text: string, parameters: unknown[]]

/**
 * [SC60] Returns a function that runs queries as one transaction, and returns the last one's result. Nothing else may use
 * PGlite meanwhile. Each statement is prepared once: PGlite would plan it at every call, which is half of the work.
 */
export function withPreparedStatements(pglite: PGlite): (...queries: Query[]) => Promise<Results> {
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
    if (prepared.size >= MAX_PREPARED_STATEMENTS) await forget(prepared.keys().next().value!)
    const name = `statement${++count}`
    const described = await send(serialize.parse({ name, text }), serialize.describe({ type: 'S', name }))
    return { name, types: parse.parseDescribeStatementResults(described) }
  }

  async function run(queries: Query[]): Promise<Results> {
    const messages: Uint8Array[] = []
    for (const [text, parameters] of queries) {
      const statement = prepared.get(text) ?? (await prepare(text))
      prepared.delete(text)
      prepared.set(text, statement)
      const values = parameters.map((value, i) =>
        value === null || value === undefined ? null : (pglite.serializers[statement.types[i]!] ?? String)(value),
      )
      const bound = serialize.bind({ statement: statement.name, values })
      messages.push(bound, serialize.describe({ type: 'P' }), serialize.execute({}))
    }
    return parse.parseResults(await send(...messages), pglite.parsers).at(-1)!
  }

  return (...queries) =>
    run(queries).catch(async (error: unknown) => {
      if ((error as { code?: string }).code !== OUTDATED) throw error
      for (const [text] of queries) if (prepared.has(text)) await forget(text)
      return run(queries)
    })
}
