import type { Table } from '../data/types.ts'
import { formatConsumedCapacity, readUnits, consumeCapacity, type Usage } from '../data/capacity.ts'
import { checkKey, checkKeyPaths, checkNotEmpty } from '../data/check.ts'
import { findRow } from '../data/table.ts'
import { jsonItem, type Item } from '../data/value.ts'
import { wrapValidationErrors, invalid } from '../error.ts'
import type { Path } from '../expressions/path.ts'
import { project } from '../expressions/projection.ts'
import { readExpressions } from '../expressions/read.ts'
import { requireTable, type DynamoState, type CallContext } from '../state.ts'
import { readTableName, type Input } from './input.ts'
import { commit, plan, readWrite, type Plan, type Write, type WriteKind } from './write.ts'

export const readDetail = (input: Input): 'INDEXES' | 'TOTAL' | 'NONE' | undefined =>
  input.choice('ReturnConsumedCapacity', ['INDEXES', 'TOTAL', 'NONE'])

const RETURNED = ['ALL_NEW', 'UPDATED_OLD', 'ALL_OLD', 'NONE', 'UPDATED_NEW'] as const
type Returned = (typeof RETURNED)[number]

/** PutItem, UpdateItem and DeleteItem. */
export const writeItem =
  (kind: WriteKind) =>
  (state: DynamoState, input: Input, { now }: CallContext): object => {
    const { write, returned, detail, metrics } = wrapValidationErrors(() => ({
      table: readTableName(input),
      returned: input.choice('ReturnValues', RETURNED),
      detail: readDetail(input),
      metrics: input.choice('ReturnItemCollectionMetrics', ['SIZE', 'NONE']),
      write: readWrite(kind, input),
    }))
    if (kind !== 'Update' && returned !== undefined && returned !== 'ALL_OLD' && returned !== 'NONE')
      throw invalid('Return values set to invalid value')
    const table = requireTable(state, write.table)
    const planned = plan(table, write, now)
    consumeCapacity(table, 'write', planned.usage, now)
    commit(state, planned, now)
    const attributes = attributesOf(planned, write, returned)
    return {
      ...(attributes && attributes.size > 0 ? { Attributes: jsonItem(attributes) } : {}),
      ConsumedCapacity: formatConsumedCapacity(table, planned.usage, detail),
      ItemCollectionMetrics: metrics === 'SIZE' ? collectionMetrics(table, write.item) : undefined,
    }
  }

function attributesOf({ old, row }: Plan, { actions = [] }: Write, returned: Returned | undefined): Item | undefined {
  const paths = actions.map(({ path }) => path)
  switch (returned) {
    case 'ALL_OLD':
      return old?.item
    case 'ALL_NEW':
      return row?.item
    case 'UPDATED_OLD':
      return old && project(old.item, paths)
    case 'UPDATED_NEW':
      return row && project(row.item, paths)
    default:
      return undefined
  }
}

/** Only tables with local indexes have limited collections. The estimate is as coarse as AWS's own. */
export function collectionMetrics({ keys: [hash], indexes }: Table, item: Item): object | undefined {
  if (!indexes.some(({ isLocal }) => isLocal)) return undefined
  return { ItemCollectionKey: jsonItem(new Map([[hash.name, item.get(hash.name)!]])), SizeEstimateRangeGB: [0, 1] }
}

export function getItem(state: DynamoState, input: Input, { now }: CallContext): object {
  const name = readTableName(input)
  const detail = readDetail(input)
  const key = input.neededItem('Key')
  const { ProjectionExpression: paths } = readExpressions(input, ['ProjectionExpression'])
  const table = requireTable(state, name)
  const { found, usage } = readOne(table, key, paths, input.flag('ConsistentRead'))
  consumeCapacity(table, 'read', usage, now)
  return { ...(found ? { Item: jsonItem(found) } : {}), ConsumedCapacity: formatConsumedCapacity(table, usage, detail) }
}

/** One item by its key, or the part of it that is wanted. */
export function readOne(
  table: Table,
  key: Item,
  paths: readonly Path[] | undefined,
  isConsistent?: boolean,
): { found?: Item; bytes: number; usage: Usage } {
  checkNotEmpty(table.keys, key)
  checkKey(table.keys, key)
  if (paths) checkKeyPaths(table, paths)
  const row = findRow(table, key)
  const bytes = row?.bytes ?? 0
  return {
    found: row && paths ? project(row.item, paths) : row?.item,
    bytes,
    usage: { table: readUnits(bytes, isConsistent), indexes: new Map() },
  }
}
