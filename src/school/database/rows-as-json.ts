import type { Expression } from 'kysely'
import { jsonArrayFrom } from 'kysely/helpers/postgres'
import type { Db } from './tables.ts'

type AsJson<Row> = {
  [Column in keyof Row]: Row[Column] extends Date ? string : Date extends Row[Column] ? string | null : Row[Column]
}

/**
 * [SC60] Returns a query's rows, which travel as one JSON value: for a thousand rows, that is several times quicker than
 * the client's parsing of each field. Times arrive as text.
 */
export async function fetchRowsAsJson<Row>(db: Db, query: Expression<Row>): Promise<AsJson<Row>[]> {
  const { rows } = await db.selectNoFrom(jsonArrayFrom(query).as('rows')).executeTakeFirstOrThrow()
  return rows as AsJson<Row>[]
}
