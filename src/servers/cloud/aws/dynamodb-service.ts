import { formatThousands, SERVER_LIMITS } from '../../../contract/limits.ts'
import { msToNs } from '../../../lib/time.ts'
import { explainOnce } from '../../explain-once.ts'
import type { Table } from './dynamodb/data/types.ts'
import { deleteExpired, dynamodb as answer, nextExpiry, operationNames } from './dynamodb/dynamodb.ts'
import { DynamoError } from './dynamodb/error.ts'
import type { DynamoState } from './dynamodb/state.ts'
import { uuid } from './ids.ts'
import { AwsError, type OperationContext, type Input, type Operation, type Service } from './service.ts'

const TABLES_FULL = `DynamoDB refuses to store items: its tables hold ${formatThousands(SERVER_LIMITS.tableItems)} items in a lab, with ${formatThousands(SERVER_LIMITS.tableBytes)} bytes in all. Delete items, or give them a time to live.`

function isFull({ tables }: DynamoState): boolean {
  const sum = (of: (table: Table) => number): number => [...tables.values()].reduce((all, table) => all + of(table), 0)
  return (
    sum(({ rows }) => rows.size) >= SERVER_LIMITS.tableItems || sum(({ bytes }) => bytes) >= SERVER_LIMITS.tableBytes
  )
}

/** Whether a call may add to a table. Those that only delete always work. */
const stores = (name: string, input: Input): boolean =>
  /^(Put|Update)Item$/.test(name) ||
  (name.includes('Write') && /"(PutRequest|Put|Update)":/.test(JSON.stringify(input)))

/** A call of DynamoDB, which is a part of its own. */
const operation =
  (name: string): Operation =>
  ({ io, state, region }, input) => {
    if (isFull(state.tables) && stores(name, input)) {
      explainOnce(io, state, 'limit', TABLES_FULL)
      throw new AwsError('ItemCollectionSizeLimitExceededException', 'Collection size exceeded.')
    }
    try {
      return answer(state.tables, name, input, {
        now: io.wall,
        region,
        account: state.account,
        newId: () => uuid(io),
      }) as Record<string, unknown>
    } catch (error) {
      throw error instanceof DynamoError ? new AwsError(error.type, error.message, { more: error.details }) : error
    }
  }

export const dynamodb: Service = {
  name: 'dynamodb',
  namespace: 'com.amazonaws.dynamodb.v20120810',
  operations: Object.fromEntries(operationNames.map((name) => [name, operation(name)])),
}
export const dynamodbstreams: Service = { ...dynamodb, name: 'dynamodbstreams' }

/** Items of tables have expired. */
export interface ExpiryDue {
  expires: true
}

type Inside = Pick<OperationContext, 'io' | 'state'>
/** No lab runs longer; later times would be too great for a timer. */
const MAX_LOOKAHEAD_MS = 90 * 24 * 3600 * 1000

export function planExpiry({ io, state }: Inside): void {
  const next = nextExpiry(state.tables)
  if (next === null || next > io.wall + MAX_LOOKAHEAD_MS || (state.expiry && state.expiry.at <= next)) return
  if (state.expiry) io.cancel(state.expiry.id)
  state.expiry = {
    at: next,
    id: io.at(io.now + msToNs(Math.max(0, next - io.wall)), { expires: true } satisfies ExpiryDue),
  }
}

export function expire({ io, state }: Inside): void {
  state.expiry = null
  deleteExpired(state.tables, Math.round(io.wall))
}
