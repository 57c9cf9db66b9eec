import { batchGetItem, batchWriteItem } from './calls/batch.ts'
import { Input } from './calls/input.ts'
import { getItem, writeItem } from './calls/items.ts'
import { query, scan } from './calls/query-scan.ts'
import { describeStream, getRecords, getShardIterator, listStreams } from './calls/streams.ts'
import {
  createTable,
  deleteTable,
  describeTable,
  describeTimeToLive,
  listTables,
  listTags,
  tagResource,
  untagResource,
  updateTimeToLive,
} from './calls/tables.ts'
import { transactGetItems, transactWriteItems } from './calls/transactions.ts'
import { updateTable } from './calls/update-table.ts'
import { commit } from './calls/write.ts'
import { writeUsage } from './data/capacity.ts'
import { find } from './data/sorted-map.ts'
import { indexChanges } from './data/table.ts'
import { listExpiredKeys, nextDeletion } from './data/time-to-live.ts'
import { DynamoError } from './error.ts'
import type { DynamoState, CallContext } from './state.ts'

type Operation = (state: DynamoState, input: Input, around: CallContext) => object

/** The calls of the targets DynamoDB_20120810 and DynamoDBStreams_20120810. */
const OPERATIONS: Readonly<Record<string, Operation>> = {
  CreateTable: createTable,
  DescribeTable: describeTable,
  ListTables: listTables,
  UpdateTable: updateTable,
  DeleteTable: deleteTable,
  UpdateTimeToLive: updateTimeToLive,
  DescribeTimeToLive: describeTimeToLive,
  TagResource: tagResource,
  UntagResource: untagResource,
  ListTagsOfResource: listTags,
  PutItem: writeItem('Put'),
  UpdateItem: writeItem('Update'),
  DeleteItem: writeItem('Delete'),
  GetItem: getItem,
  Query: query,
  Scan: scan,
  BatchWriteItem: batchWriteItem,
  BatchGetItem: batchGetItem,
  TransactWriteItems: transactWriteItems,
  TransactGetItems: transactGetItems,
  ListStreams: listStreams,
  DescribeStream: describeStream,
  GetShardIterator: getShardIterator,
  GetRecords: getRecords,
}

export const operationNames: readonly string[] = Object.keys(OPERATIONS)

/** Whether a lab's DynamoDB has this call. */
const hasOperation = (name: string): boolean => Object.hasOwn(OPERATIONS, name)

/** Answers a call: `input` is the decoded JSON of its body, the result that of the answer. Throws DynamoError. */
export function dynamodb(state: DynamoState, operation: string, input: unknown, around: CallContext): object {
  if (!hasOperation(operation))
    throw new DynamoError('UnknownOperationException', `A lab's DynamoDB does not have the call ${operation}.`)
  return OPERATIONS[operation]!(state, new Input(input), { ...around, now: Math.floor(around.now) })
}

/** When `deleteExpired` has something to do next, in ms since 1970; null if nothing expires. */
export function nextExpiry(state: DynamoState): number | null {
  const times = [...state.tables.values()].flatMap((table) => nextDeletion(table) ?? [])
  return times.length > 0 ? Math.min(...times) : null
}

/** Deletes the items whose time to live is over. */
export function deleteExpired(state: DynamoState, now: number): void {
  for (const table of state.tables.values()) {
    for (const key of listExpiredKeys(table, now)) {
      const old = find(table.rows, key)
      const changes = indexChanges(table, old, undefined)
      commit(state, { table, old, changes, usage: writeUsage(old, undefined, changes) }, now, true)
    }
  }
}
