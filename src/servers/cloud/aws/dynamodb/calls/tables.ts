import type { Table } from '../data/types.ts'
import { startTimeToLive } from '../data/time-to-live.ts'
import { newSortedMap } from '../data/sorted-map.ts'
import { DynamoError, invalid } from '../error.ts'
import { requireTable, type DynamoState, type CallContext } from '../state.ts'
import { describe } from './describe.ts'
import { readTableName, TABLE_NAME, type Input } from './input.ts'
import { checkAttributesUsed, readAttributes, readIndexes, readKeys, readThroughput } from './schema.ts'
import { startStream } from './streams.ts'

export const BILLING_MODES = ['PROVISIONED', 'PAY_PER_REQUEST'] as const

/** A table can be used at once: it is never CREATING. */
export function createTable(state: DynamoState, input: Input, around: CallContext): object {
  const name = input.neededText('TableName', TABLE_NAME)
  const attributes = readAttributes(input)
  const isOnDemand = readBilling(input)
  const keys = readKeys(input, attributes)
  const indexes = readIndexes(input, attributes, keys, isOnDemand, around.now)
  checkAttributesUsed(attributes, keys, indexes)
  if (state.tables.has(name)) throw new DynamoError('ResourceInUseException', `Table already exists: ${name}`)
  const table: Table = {
    name,
    attributes,
    keys,
    indexes,
    created: around.now,
    id: around.newId(),
    arn: `arn:aws:dynamodb:${around.region}:${around.account}:table/${name}`,
    rows: newSortedMap(),
    bytes: 0,
    capacity: isOnDemand ? null : readThroughput(input, around.now),
    timeToLive: null,
    stream: null,
    isProtected: input.flag('DeletionProtectionEnabled') ?? false,
    tags: readTags(input),
  }
  startStream(state, table, input, around)
  state.tables.set(name, table)
  return { TableDescription: describe(state, table) }
}

function readBilling(input: Input): boolean {
  const isOnDemand = input.choice('BillingMode', BILLING_MODES) === 'PAY_PER_REQUEST'
  if (isOnDemand === input.has('ProvisionedThroughput')) {
    throw invalid(
      `One or more parameter values were invalid: ${
        isOnDemand
          ? 'Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST'
          : 'ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode is PROVISIONED'
      }`,
    )
  }
  return isOnDemand
}

/** The table of a call that is about the table itself: its error names it. */
export function namedTable(state: DynamoState, input: Input): Table {
  const name = readTableName(input)
  try {
    return requireTable(state, name)
  } catch {
    throw new DynamoError('ResourceNotFoundException', `Requested resource not found: Table: ${name} not found`)
  }
}

export const describeTable = (state: DynamoState, input: Input): object => ({
  Table: describe(state, namedTable(state, input)),
})

export function deleteTable(state: DynamoState, input: Input): object {
  const table = namedTable(state, input)
  if (table.isProtected) {
    throw invalid(
      `Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.`,
    )
  }
  const description = describe(state, table, 'DELETING')
  state.tables.delete(table.name)
  const stream = table.stream && state.streams.get(table.stream.arn)
  if (stream) stream.isOn = false
  return { TableDescription: description }
}

export function listTables(state: DynamoState, input: Input): object {
  const limit = input.number('Limit', { least: 1, most: 100 }) ?? 100
  const start = input.text('ExclusiveStartTableName') ?? ''
  const names = [...state.tables.keys()].filter((name) => name > start).sort()
  return {
    TableNames: names.slice(0, limit),
    ...(names.length > limit ? { LastEvaluatedTableName: names[limit - 1] } : {}),
  }
}

export function updateTimeToLive(state: DynamoState, input: Input, { now }: CallContext): object {
  const table = namedTable(state, input)
  const wanted = input.neededStructure('TimeToLiveSpecification')
  const attribute = wanted.neededText('AttributeName', { least: 1, most: 255 })
  const isOn = wanted.flag('Enabled') ?? false
  if (isOn === (table.timeToLive !== null)) throw invalid(`TimeToLive is already ${isOn ? 'enabled' : 'disabled'}`)
  if (isOn) startTimeToLive(table, attribute, now)
  else if (table.timeToLive!.attribute !== attribute)
    throw invalid(
      `TimeToLive is active on a different AttributeName: current AttributeName is ${table.timeToLive!.attribute}`,
    )
  else table.timeToLive = null
  return { TimeToLiveSpecification: { AttributeName: attribute, Enabled: isOn } }
}

export function describeTimeToLive(state: DynamoState, input: Input): object {
  const { timeToLive } = namedTable(state, input)
  return {
    TimeToLiveDescription: timeToLive
      ? { TimeToLiveStatus: 'ENABLED', AttributeName: timeToLive.attribute }
      : { TimeToLiveStatus: 'DISABLED' },
  }
}

const readTags = (input: Input): Map<string, string> =>
  new Map((input.structures('Tags') ?? []).map((tag) => [tag.neededText('Key'), tag.neededText('Value')]))

function taggedTable(state: DynamoState, input: Input): Table {
  const arn = input.neededText('ResourceArn')
  if (!arn.startsWith('arn:')) throw invalid(`Invalid TableArn: Invalid ResourceArn provided as input ${arn}`)
  return requireTable(state, arn)
}

export function tagResource(state: DynamoState, input: Input): object {
  const { tags } = taggedTable(state, input)
  for (const [key, value] of readTags(input)) tags.set(key, value)
  return {}
}

export function untagResource(state: DynamoState, input: Input): object {
  const { tags } = taggedTable(state, input)
  for (const key of input.texts('TagKeys') ?? []) tags.delete(key)
  return {}
}

export const listTags = (state: DynamoState, input: Input): object => ({
  Tags: [...taggedTable(state, input).tags].map(([Key, Value]) => ({ Key, Value })),
})
