import type { Index, Row, Table } from '../data/types.ts'
import { formatConsumedCapacity, readUnits, consumeCapacity } from '../data/capacity.ts'
import { checkKey, checkKeyPaths } from '../data/check.ts'
import { AFTER, rowKey, segmentStart } from '../data/key.ts'
import { entriesBefore, entriesFrom, type Entry } from '../data/sorted-map.ts'
import { findRow, indexKey, indexKeyNames, listKeyNames } from '../data/table.ts'
import { jsonItem, type Item } from '../data/value.ts'
import { invalid } from '../error.ts'
import { evaluateCondition, listConditionPaths, type Condition } from '../expressions/condition.ts'
import { computeKeyRange, readKeyParts, type Range } from '../expressions/key-condition.ts'
import type { Path } from '../expressions/path.ts'
import { project } from '../expressions/projection.ts'
import { readExpressions } from '../expressions/read.ts'
import { requireTable, type DynamoState, type CallContext } from '../state.ts'
import { readTableName, type Input } from './input.ts'
import { readDetail } from './items.ts'

const SELECT = ['SPECIFIC_ATTRIBUTES', 'COUNT', 'ALL_ATTRIBUTES', 'ALL_PROJECTED_ATTRIBUTES'] as const
const PAGE_BYTES = 1024 * 1024

/** What Query and Scan have in common. */
interface Search {
  table: Table
  index?: Index
  select?: (typeof SELECT)[number]
  paths?: Path[]
  filter?: Condition
  isConsistent: boolean
}

/** Reads one partition: no more than the items between the two ends of its key condition. */
export function query(state: DynamoState, input: Input, { now }: CallContext): object {
  const name = readTableName(input)
  checkLimits(input)
  if (!input.has('KeyConditionExpression') && !input.has('KeyConditions')) {
    throw invalid('Either the KeyConditions or KeyConditionExpression parameter must be specified in the request.')
  }
  const expressions = readExpressions(input, ['KeyConditionExpression', 'FilterExpression', 'ProjectionExpression'])
  const parts = readKeyParts(expressions.KeyConditionExpression!)
  const search = readSearch(
    requireTable(state, name),
    input,
    expressions.FilterExpression,
    expressions.ProjectionExpression,
  )
  const keys = (search.index ?? search.table).keys
  const range = computeKeyRange(parts, keys)
  const filtered =
    search.filter && listConditionPaths(search.filter).find(([attribute]) => listKeyNames(keys).includes(attribute))
  if (filtered)
    throw invalid(
      `Filter Expression can only contain non-primary key attributes: Primary key attribute: ${filtered[0]}`,
    )
  return page(search, input, range, input.flag('ScanIndexForward') === false, now)
}

export function scan(state: DynamoState, input: Input, { now }: CallContext): object {
  const name = readTableName(input)
  checkLimits(input)
  const range = readSegment(input)
  const expressions = readExpressions(input, ['FilterExpression', 'ProjectionExpression'])
  return page(
    readSearch(requireTable(state, name), input, expressions.FilterExpression, expressions.ProjectionExpression),
    input,
    range,
    false,
    now,
  )
}

function checkLimits(input: Input): void {
  input.number('Limit', { least: 1 })
  input.choice('Select', SELECT)
  readDetail(input)
}

function readSegment(input: Input): Range {
  const segment = input.number('Segment', { least: 0, most: 999_999 })
  const segments = input.number('TotalSegments', { least: 1, most: 1_000_000 })
  if (segment === undefined && segments === undefined) return { start: '', end: AFTER }
  if (segments === undefined)
    throw invalid(
      'The TotalSegments parameter is required but was not present in the request when Segment parameter is present',
    )
  if (segment === undefined)
    throw invalid(
      'The Segment parameter is required but was not present in the request when parameter TotalSegments is present',
    )
  if (segment < segments) return { start: segmentStart(segment, segments), end: segmentStart(segment + 1, segments) }
  throw invalid(
    'The Segment parameter is zero-based and must be less than parameter TotalSegments: ' +
      `Segment: ${segment} is not less than TotalSegments: ${segments}`,
  )
}

function readSearch(table: Table, input: Input, filter: Condition | undefined, paths: Path[] | undefined): Search {
  const indexName = input.text('IndexName')
  const index = table.indexes.find(({ name }) => name === indexName)
  const isConsistent = input.flag('ConsistentRead') ?? false
  const select = input.choice('Select', SELECT)
  if (indexName !== undefined && !index) throw invalid(`The table does not have the specified index: ${indexName}`)
  if (index && !index.isLocal && isConsistent)
    throw invalid('Consistent reads are not supported on global secondary indexes')
  if (select === 'SPECIFIC_ATTRIBUTES' && !paths)
    throw invalid('Must specify the AttributesToGet or ProjectionExpression when choosing to get SPECIFIC_ATTRIBUTES')
  if (select !== undefined && select !== 'SPECIFIC_ATTRIBUTES' && paths) {
    throw invalid(
      `Cannot specify the ProjectionExpression when choosing to get ${select === 'COUNT' ? 'only the Count' : select}`,
    )
  }
  if (select === 'ALL_PROJECTED_ATTRIBUTES' && !index)
    throw invalid('ALL_PROJECTED_ATTRIBUTES can be used only when Querying using an IndexName')
  checkKeyPaths(table, [...(paths ?? []), ...(filter ? listConditionPaths(filter) : [])])
  if (index && !index.isLocal) checkProjected(table, index, select, paths)
  return { table, index, select, paths, filter, isConsistent }
}

/** A global index cannot fetch what it does not have. */
function checkProjected(table: Table, index: Index, select: Search['select'], paths: Path[] | undefined): void {
  if (index.projection.type === 'ALL') return
  if (select === 'ALL_ATTRIBUTES') {
    throw invalid(
      'One or more parameter values were invalid: Select type ALL_ATTRIBUTES is not supported for global secondary index ' +
        `${index.name} because its projection type is not ALL`,
    )
  }
  const missing = missingIn(table, index, paths)
  if (missing.length > 0)
    throw invalid(
      `One or more parameter values were invalid: Global secondary index ${index.name} does not project [${missing.join(', ')}]`,
    )
}

const missingIn = (table: Table, index: Index, paths: Path[] | undefined): string[] => {
  const there = [...indexKeyNames(table, index), ...index.projection.attributes]
  return [...new Set(paths?.map(([attribute]) => attribute))].filter((name) => !there.includes(name))
}

function page(search: Search, input: Input, { start, end }: Range, isBackwards: boolean, now: number): object {
  const { table, index, filter, select, paths } = search
  const rows = (index ?? table).rows
  const last = input.item('ExclusiveStartKey')
  const after = last && startKey(search, last, { start, end }, input.has('KeyConditionExpression'))
  const entries: Iterable<Entry<Row>> = isBackwards
    ? entriesBefore(rows, after ?? end)
    : entriesFrom(rows, after === undefined ? start : after + AFTER)
  const most = input.number('Limit') ?? Infinity
  const fetches =
    index?.isLocal === true &&
    index.projection.type !== 'ALL' &&
    (select === 'ALL_ATTRIBUTES' || missingIn(table, index, paths).length > 0)
  const found: Item[] = []
  let [count, bytes, fetched] = [0, 0, 0]
  let reached: Item | undefined
  for (const { key, value } of entries) {
    if (isBackwards ? key < start : key >= end) break
    const row = fetches ? findRow(table, value.item)! : value
    count++
    bytes += value.bytes
    fetched += fetches ? readUnits(row.bytes, search.isConsistent) : 0
    if (!filter || evaluateCondition(filter, row.item)) found.push(row.item)
    if (count < most && bytes < PAGE_BYTES) continue
    reached = value.item
    break
  }
  const units = readUnits(bytes, search.isConsistent)
  const usage = { table: index ? fetched : units, indexes: new Map(index ? [[index.name, units]] : []) }
  consumeCapacity(table, 'read', usage, now)
  return {
    ...(select === 'COUNT' ? {} : { Items: found.map((item) => jsonItem(paths ? project(item, paths) : item)) }),
    Count: found.length,
    ScannedCount: count,
    ...(reached
      ? { LastEvaluatedKey: jsonItem(new Map(keyNames(search).map((name) => [name, reached.get(name)!]))) }
      : {}),
    ConsumedCapacity: formatConsumedCapacity(table, usage, readDetail(input)),
  }
}

const keyNames = ({ table, index }: Search): string[] =>
  index ? indexKeyNames(table, index) : listKeyNames(table.keys)

/** Where the previous page ended. The item itself may be gone. */
function startKey(search: Search, last: Item, { start, end }: Range, isQuery: boolean): string {
  const { table, index } = search
  if (last.size !== keyNames(search).length || keyNames(search).some((name) => !last.has(name))) {
    throw invalid(
      `The provided starting key is invalid${index || isQuery ? '' : ': The provided key element does not match the schema'}`,
    )
  }
  try {
    checkKey(table.keys, new Map(listKeyNames(table.keys).map((name) => [name, last.get(name)!])))
  } catch (error) {
    throw invalid(`The provided starting key is invalid: ${(error as Error).message}`)
  }
  const key = index ? indexKey(table, index, last) : rowKey(last, table.keys)
  if (key === undefined)
    throw invalid('The provided starting key is invalid: The provided key element does not match the schema')
  if (key >= start && key < end) return key
  if (isQuery) throw invalid('The provided starting key is outside query boundaries based on provided conditions')
  throw invalid(
    'The provided starting key is invalid: Invalid ExclusiveStartKey. Please use ExclusiveStartKey with correct Segment. ' +
      'TotalSegments: and Segment: must be those of the request that returned it',
  )
}
