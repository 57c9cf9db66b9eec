import type { Table } from '../data/types.ts'
import { consumedByTable, consumeCapacity, type Usage } from '../data/capacity.ts'
import { checkKey, checkNotEmpty } from '../data/check.ts'
import { rowKey } from '../data/key.ts'
import { jsonItem, readItem, type Item } from '../data/value.ts'
import { DynamoError, invalid } from '../error.ts'
import type { Path } from '../expressions/path.ts'
import { readExpressions } from '../expressions/read.ts'
import { requireTable, type DynamoState, type CallContext } from '../state.ts'
import type { Input } from './input.ts'
import { collectionMetrics, readDetail, readOne } from './items.ts'
import { commit, plan, type Write } from './write.ts'

const MAX_BATCH_WRITES = 25
const MAX_BATCH_READS = 100
const MAX_READ_BYTES = 16 * 1024 * 1024

const readRequests = (input: Input): Input => {
  const requests = input.neededStructure('RequestItems')
  if (requests.names.length > 0) return requests
  throw invalid(
    "1 validation error detected: Value '{}' at 'requestItems' failed to satisfy constraint: Member must have length greater than or equal to 1",
  )
}

/**
 * Does each write by itself, unless one of them is invalid: then it does none. Those for which a table has no capacity
 * left come back as unprocessed.
 */
export function batchWriteItem(state: DynamoState, input: Input, { now }: CallContext): object {
  const requests = readRequests(input)
  const detail = readDetail(input)
  const writes = requests.names.flatMap((name) => readWrites(requests, name))
  if (writes.length > MAX_BATCH_WRITES) throw invalid('Too many items requested for the BatchWriteItem call')
  const tables = new Map(requests.names.map((name) => [name, requireTable(state, name)]))
  checkDuplicates(writes.map(({ write }) => keyOf(tables.get(write.table)!, write.item, write.kind === 'Put')))
  const usage: [Table, Usage][] = []
  const metrics: Record<string, object[]> = {}
  const plans = writes.map((one) => ({ ...one, planned: plan(tables.get(one.write.table)!, one.write, now) }))
  const left = attempt(plans, ({ write, planned }) => {
    const { table, usage: units } = planned
    consumeCapacity(table, 'write', units, now)
    commit(state, planned, now)
    usage.push([table, units])
    const metric =
      input.text('ReturnItemCollectionMetrics') === 'SIZE' ? collectionMetrics(table, write.item) : undefined
    if (metric) (metrics[table.name] ??= []).push(metric)
  })
  return {
    UnprocessedItems: Object.fromEntries(
      [...byTable(left, ({ write }) => write.table)].map(([table, some]) => [table, some.map(({ raw }) => raw)]),
    ),
    ConsumedCapacity: consumedByTable(usage, detail),
    ItemCollectionMetrics: Object.keys(metrics).length > 0 ? metrics : undefined,
  }
}

function readWrites(requests: Input, table: string): { write: Write; raw: unknown }[] {
  const list = requests.raw(table)
  const given = requests.structures(table) ?? []
  if (given.length < 1 || given.length > MAX_BATCH_WRITES) {
    throw invalid(
      `1 validation error detected: Value '{${table}=[${given.length === 0 ? '' : '...'}]}' at 'requestItems' failed to satisfy constraint: ` +
        `Map value must satisfy constraint: [Member must have length less than or equal to ${MAX_BATCH_WRITES}, Member must have length greater than or equal to 1]`,
    )
  }
  return given.map((request, index) => {
    const [put, gone] = [request.structure('PutRequest'), request.structure('DeleteRequest')]
    if (!put === !gone)
      throw invalid(
        'Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes',
      )
    return {
      write: {
        kind: put ? 'Put' : 'Delete',
        table,
        item: put ? put.neededItem('Item') : gone!.neededItem('Key'),
        showsItem: false,
      },
      raw: (list as unknown[])[index],
    }
  })
}

/** A text that names the item. Throws if its keys are not those of the table. */
function keyOf(table: Table, item: Item, isWhole: boolean): string {
  const names = table.keys.flatMap((key) => (key ? [key.name] : []))
  const key: Item = isWhole ? new Map([...item].filter(([name]) => names.includes(name))) : item
  checkNotEmpty(table.keys, key)
  checkKey(table.keys, key)
  return `${table.name} ${rowKey(key, table.keys)}`
}

function checkDuplicates(keys: string[]): void {
  if (new Set(keys).size < keys.length) throw invalid('Provided list of item keys contains duplicates')
}

/** Tries each, and returns those for which there was no capacity. Throws if that was so for all. */
function attempt<T>(all: readonly T[], run: (one: T) => void): T[] {
  let throttled: unknown
  const left = all.filter((one) => {
    try {
      run(one)
      return false
    } catch (error) {
      if (!(error instanceof DynamoError) || error.type !== 'ProvisionedThroughputExceededException') throw error
      throttled = error
      return true
    }
  })
  if (left.length === all.length) throw throttled
  return left
}

interface Read {
  table: string
  raw: unknown
  key: Item
  paths?: Path[]
  isConsistent?: boolean
}

/**
 * Reads each item by itself. Those for which there is no capacity or no room in the answer come back as unprocessed.
 */
export function batchGetItem(state: DynamoState, input: Input, { now }: CallContext): object {
  const requests = readRequests(input)
  const detail = readDetail(input)
  const reads = requests.names.flatMap((name) => readReads(requests, name))
  if (reads.length > MAX_BATCH_READS) throw invalid('Too many items requested for the BatchGetItem call')
  const tables = new Map(requests.names.map((name) => [name, requireTable(state, name)]))
  checkDuplicates(reads.map(({ table, key }) => keyOf(tables.get(table)!, key, false)))
  const found = new Map<string, object[]>(requests.names.map((name) => [name, []]))
  const usage: [Table, Usage][] = []
  let bytes = 0
  const late: Read[] = []
  const left = attempt(reads, (read) => {
    const table = tables.get(read.table)!
    const one = readOne(table, read.key, read.paths, read.isConsistent)
    if (bytes + one.bytes > MAX_READ_BYTES) return void late.push(read)
    consumeCapacity(table, 'read', one.usage, now)
    usage.push([table, one.usage])
    bytes += one.bytes
    if (one.found) found.get(read.table)!.push(jsonItem(one.found))
  })
  return {
    Responses: Object.fromEntries(found),
    UnprocessedKeys: unprocessed(requests, [...late, ...left]),
    ConsumedCapacity: consumedByTable(usage, detail),
  }
}

function readReads(requests: Input, table: string): Read[] {
  const request = requests.structure(table)!
  const keys = request.raw('Keys')
  if (!Array.isArray(keys) || keys.length === 0) {
    throw invalid(
      `1 validation error detected: Value '[]' at 'requestItems.${table}.member.keys' failed to satisfy constraint: Member must have length greater than or equal to 1`,
    )
  }
  const { ProjectionExpression: paths } = readExpressions(request, ['ProjectionExpression'])
  const isConsistent = request.flag('ConsistentRead')
  return keys.map((raw: unknown) => ({ table, raw, key: readItem(raw), paths, isConsistent }))
}

/** What is left of the request, as the caller can send it again. */
function unprocessed(requests: Input, left: readonly Read[]): object {
  const keys = byTable(left, ({ table }) => table)
  return Object.fromEntries(
    [...keys].map(([table, reads]) => [
      table,
      { ...(requests.raw(table) as object), Keys: reads.map(({ raw }) => raw) },
    ]),
  )
}

/** Map.groupBy, which the oldest Node of the host as a package does not have. */
function byTable<T>(all: readonly T[], tableOf: (one: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const one of all) groups.set(tableOf(one), [...(groups.get(tableOf(one)) ?? []), one])
  return groups
}
