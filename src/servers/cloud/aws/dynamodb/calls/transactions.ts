import type { Table } from '../data/types.ts'
import { consumedByTable, scaleUsage, consumeCapacity } from '../data/capacity.ts'
import { checkNotEmpty } from '../data/check.ts'
import { hashKey, rowKey } from '../data/key.ts'
import { jsonItem, type Item } from '../data/value.ts'
import { DynamoError, invalid } from '../error.ts'
import { readExpressions } from '../expressions/read.ts'
import { requireTable, type DynamoState, type CallContext } from '../state.ts'
import type { Input } from './input.ts'
import { readDetail, readOne } from './items.ts'
import { commit, plan, readWrite, type Write, type WriteKind } from './write.ts'

const KINDS: readonly WriteKind[] = ['ConditionCheck', 'Put', 'Delete', 'Update']
const TOKEN_KEPT = 10 * 60 * 1000
const MAX_TRANSACTION_ITEMS = 100
const MAX_TRANSACTION_BYTES = 4 * 1024 * 1024

/** Does all writes, or none if one of them cannot be done. */
export function transactWriteItems(state: DynamoState, input: Input, { now }: CallContext): object {
  const actions = input.neededStructures('TransactItems', { least: 1, most: MAX_TRANSACTION_ITEMS })
  const detail = readDetail(input)
  const writes = actions.map(readAction)
  const tables = writes.map(({ table }) => requireTable(state, table))
  if (isRepeated(state, input, now)) return {}
  writes.forEach((write, at) => checkNotEmpty(tables[at]!.keys, write.item))
  checkDistinctItems(writes, tables)
  const plans = together(writes, (write, at) => plan(tables[at]!, write, now))
  const bytes = plans.reduce((sum, { old, row }) => sum + (row ?? old ?? { bytes: 0 }).bytes, 0)
  if (bytes > MAX_TRANSACTION_BYTES)
    throw invalid('The aggregate size of the items in the transaction cannot exceed 4 MB')
  const usage = plans.map((one) => scaleUsage(one.usage, 2))
  together(plans, ({ table }, at) => consumeCapacity(table, 'write', usage[at]!, now))
  for (const one of plans) if (one.row !== one.old) commit(state, one, now)
  rememberToken(state, input, now)
  return {
    ConsumedCapacity: consumedByTable(
      tables.map((table, at) => [table, usage[at]!]),
      detail,
      'WriteCapacityUnits',
    ),
  }
}

function readAction(action: Input): Write {
  const kinds = KINDS.filter((kind) => action.has(kind))
  if (kinds.length !== 1) throw invalid('TransactItems can only contain one of Check, Put, Update or Delete')
  return readWrite(kinds[0]!, action.structure(kinds[0]!)!)
}

function checkDistinctItems(actions: readonly { item: Item }[], tables: readonly Table[]): void {
  const keys = actions.flatMap(({ item }, at) => {
    const { name, keys: schema } = tables[at]!
    const isWhole = schema.every((key) => !key || item.get(key.name)?.type === key.type)
    return isWhole ? [`${name} ${rowKey(item, schema)}`] : []
  })
  if (new Set(keys).size < keys.length)
    throw invalid('Transaction request cannot include multiple operations on one item')
}

const REASONS: Readonly<Record<string, string>> = {
  ConditionalCheckFailedException: 'ConditionalCheckFailed',
  ValidationException: 'ValidationError',
  ProvisionedThroughputExceededException: 'ProvisionedThroughputExceeded',
}

/**
 * Runs a step for each action. If one is refused, so is the whole transaction, with the reasons in the order of the
 * actions.
 */
function together<T, R>(all: readonly T[], run: (one: T, at: number) => R): R[] {
  const results: R[] = []
  const reasons = all.map((one, at): { Code: string } => {
    try {
      results.push(run(one, at))
      return { Code: 'None' }
    } catch (error) {
      if (!(error instanceof DynamoError)) throw error
      return { Code: REASONS[error.type] ?? error.type, Message: error.message, ...error.details } as { Code: string }
    }
  })
  if (results.length === all.length) return results
  const message = `Transaction cancelled, please refer cancellation reasons for specific reasons [${reasons.map(({ Code }) => Code).join(', ')}]`
  throw new DynamoError('TransactionCanceledException', message, { Message: message, CancellationReasons: reasons })
}

/** Whether the same request was done already: a client that got no answer may send it again. */
function isRepeated(state: DynamoState, input: Input, now: number): boolean {
  for (const [token, { at }] of state.transactions) {
    if (at + TOKEN_KEPT > now) break
    state.transactions.delete(token)
  }
  const before = state.transactions.get(input.text('ClientRequestToken', { least: 1, most: 36 }) ?? '')
  if (!before) return false
  if (before.request === digest(input)) return true
  const message =
    'DynamoDB rejected the request because you retried a request with a different payload but with an idempotent token that was already used.'
  throw new DynamoError('IdempotentParameterMismatchException', message, { Message: message })
}

function rememberToken(state: DynamoState, input: Input, now: number): void {
  const token = input.text('ClientRequestToken')
  if (token !== undefined) state.transactions.set(token, { request: digest(input), at: now })
}

function digest(input: Input): string {
  const request = JSON.stringify(input.raw('TransactItems'))
  return `${request.length} ${hashKey(request)}`
}

export function transactGetItems(state: DynamoState, input: Input, { now }: CallContext): object {
  const actions = input.neededStructures('TransactItems', { least: 1, most: MAX_TRANSACTION_ITEMS })
  const detail = readDetail(input)
  const reads = actions.map((action) => {
    const get = action.neededStructure('Get')
    return {
      name: get.neededText('TableName'),
      item: get.neededItem('Key'),
      paths: readExpressions(get, ['ProjectionExpression']).ProjectionExpression,
    }
  })
  const tables = reads.map(({ name }) => requireTable(state, name))
  checkDistinctItems(reads, tables)
  const found = together(reads, ({ item, paths }, at) => readOne(tables[at]!, item, paths, true))
  const usage = found.map((one) => scaleUsage(one.usage, 2))
  together(reads, (_read, at) => consumeCapacity(tables[at]!, 'read', usage[at]!, now))
  return {
    Responses: found.map((one) => (one.found ? { Item: jsonItem(one.found) } : {})),
    ConsumedCapacity: consumedByTable(
      tables.map((table, at) => [table, usage[at]!]),
      detail,
      'ReadCapacityUnits',
    ),
  }
}
