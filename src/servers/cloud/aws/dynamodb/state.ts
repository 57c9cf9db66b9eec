import type { Table } from './data/types.ts'
import type { Stream } from './data/stream.ts'
import { DynamoError } from './error.ts'

/** All that the server keeps, as plain data. */
export interface DynamoState {
  tables: Map<string, Table>
  /** By their ARNs. A stream stays for a day after its table. */
  streams: Map<string, Stream>
  /** The transactions of the last ten minutes that had a token. */
  transactions: Map<string, { request: string; at: number }>
}

/** What a call needs besides its parameters. */
export interface CallContext {
  /** In ms since 1970. */
  now: number
  region: string
  account: string
  /** A new UUID. */
  newId(): string
}

export const newState = (): DynamoState => ({ tables: new Map(), streams: new Map(), transactions: new Map() })

export function requireTable(state: DynamoState, name: string): Table {
  const table = state.tables.get(nameIn(name))
  if (!table) throw new DynamoError('ResourceNotFoundException', 'Requested resource not found')
  return table
}

/** A table can be named by its ARN as well. */
const nameIn = (name: string): string => /^arn:[^:]*:dynamodb:[^:]*:[^:]*:table\/(.+)$/.exec(name)?.[1] ?? name
