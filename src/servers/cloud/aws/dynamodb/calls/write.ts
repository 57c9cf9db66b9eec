import type { Row, Table } from '../data/types.ts'
import { consumeCapacity, writeUsage, type Usage } from '../data/capacity.ts'
import { checkItem, checkKey, checkKeyPaths, checkNotEmpty, MAX_ITEM_BYTES } from '../data/check.ts'
import { equal } from '../data/compare.ts'
import { recordChange } from '../data/stream.ts'
import { findRow, indexChanges, replace, toRow, type IndexChange } from '../data/table.ts'
import { trackItemExpiry } from '../data/time-to-live.ts'
import { jsonItem, type Item } from '../data/value.ts'
import { DynamoError, invalid } from '../error.ts'
import { evaluateCondition, listConditionPaths, type Condition } from '../expressions/condition.ts'
import { readExpressions } from '../expressions/read.ts'
import { applyUpdate, type Action } from '../expressions/update.ts'
import type { DynamoState } from '../state.ts'
import { readTableName, type Input } from './input.ts'

export type WriteKind = 'Put' | 'Update' | 'Delete' | 'ConditionCheck'

/** One write as a call asks for it. */
export interface Write {
  kind: WriteKind
  table: string
  /** The whole item for Put, and its key for the others. */
  item: Item
  condition?: Condition
  actions?: Action[]
  /** Whether the error of a failed condition shows the item. */
  showsItem: boolean
}

/** One write that can be done: what is stored now, and what comes in its place. */
export interface Plan {
  table: Table
  old?: Row
  row?: Row
  changes: IndexChange[]
  usage: Usage
}

export function readWrite(kind: WriteKind, input: Input): Write {
  const table = readTableName(input)
  const item = input.neededItem(kind === 'Put' ? 'Item' : 'Key')
  const showsItem = input.choice('ReturnValuesOnConditionCheckFailure', ['ALL_OLD', 'NONE']) === 'ALL_OLD'
  const { ConditionExpression: condition, UpdateExpression: actions } = readExpressions(
    input,
    kind === 'Update' ? ['UpdateExpression', 'ConditionExpression'] : ['ConditionExpression'],
  )
  return { kind, table, item, condition, actions, showsItem }
}

/** Works out a write without doing it. Throws if its condition fails or its result cannot be stored. */
export function plan(table: Table, write: Write, now: number): Plan {
  const { kind, item, condition, actions = [] } = write
  checkNotEmpty(table.keys, item)
  if (kind === 'Put') checkItem(table, item)
  else checkKey(table.keys, item)
  checkUpdated(table, actions)
  if (condition) checkKeyPaths(table, listConditionPaths(condition))
  if (kind === 'Put' && toRow(item).bytes > MAX_ITEM_BYTES)
    throw invalid('Item size has exceeded the maximum allowed size')
  const old = findRow(table, item)
  if (condition && !evaluateCondition(condition, old?.item)) {
    consumeCapacity(table, 'write', writeUsage(old, old, []), now)
    throw new DynamoError(
      'ConditionalCheckFailedException',
      'The conditional request failed',
      old && write.showsItem ? { Item: jsonItem(old.item) } : {},
    )
  }
  const row =
    kind === 'ConditionCheck'
      ? old
      : kind === 'Delete'
        ? undefined
        : toRow(kind === 'Put' ? item : applyUpdate(old?.item ?? item, actions))
  if (kind === 'Update') checkResult(table, row!)
  const changes = indexChanges(table, old, row)
  return { table, old, row, changes, usage: writeUsage(old, row, changes) }
}

function checkUpdated(table: Table, actions: readonly Action[]): void {
  for (const {
    path: [attribute],
  } of actions) {
    if (!table.keys.some((key) => key?.name === attribute)) continue
    throw invalid(
      `One or more parameter values were invalid: Cannot update attribute ${attribute}. This attribute is part of the key`,
    )
  }
  checkKeyPaths(
    table,
    actions.map(({ path }) => path),
  )
}

function checkResult(table: Table, row: Row): void {
  if (row.bytes > MAX_ITEM_BYTES) throw invalid('Item size to update has exceeded the maximum allowed size')
  for (const key of table.indexes.flatMap(({ keys }) => keys)) {
    const value = key && row.item.get(key.name)
    if (value && value.type !== key.type)
      throw invalid('The update expression attempted to update the secondary index key to unsupported type')
    if (value && value.type !== 'N' && value.value === '') {
      throw invalid(
        'One or more parameter values are not valid. The update expression attempted to update a secondary index key to a value that is not supported. ' +
          `The AttributeValue for a key attribute cannot contain an empty ${value.type === 'B' ? 'binary' : 'string'} value.`,
      )
    }
  }
}

/** Does a planned write: the only way in which items change. */
export function commit(state: DynamoState, { table, old, row, changes }: Plan, now: number, isExpiry = false): void {
  if (!old && !row) return
  replace(table, old, row, changes)
  trackItemExpiry(table, old, row, now)
  const stream = table.stream?.isOn ? state.streams.get(table.stream.arn) : undefined
  if (stream && !(old && row && equal({ type: 'M', value: old.item }, { type: 'M', value: row.item })))
    recordChange(stream, old, row, now, isExpiry)
}
