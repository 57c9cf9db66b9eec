import type { Capacity, Index, Table } from '../data/types.ts'
import { allowance } from '../data/capacity.ts'
import type { KeyAttribute } from '../data/key.ts'
import { backfillIndex, listKeyNames } from '../data/table.ts'
import { DynamoError, invalid } from '../error.ts'
import type { DynamoState, CallContext } from '../state.ts'
import { describe } from './describe.ts'
import type { Input } from './input.ts'
import { readAttributes, readGlobalIndex, readThroughput } from './schema.ts'
import { startStream, stopStream } from './streams.ts'
import { BILLING_MODES, namedTable } from './tables.ts'

const SETTINGS = [
  'BillingMode',
  'ProvisionedThroughput',
  'GlobalSecondaryIndexUpdates',
  'StreamSpecification',
  'DeletionProtectionEnabled',
]

/** Changes a table. All changes are done when it answers. */
export function updateTable(state: DynamoState, input: Input, around: CallContext): object {
  const table = namedTable(state, input)
  if (!SETTINGS.some((name) => input.has(name))) {
    throw invalid(
      'At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates or SSESpecification or ReplicaUpdates is required',
    )
  }
  const isProtected = input.flag('DeletionProtectionEnabled')
  updateCapacity(table, input, around.now)
  const updates = input.structures('GlobalSecondaryIndexUpdates') ?? []
  if (updates.filter((update) => !update.has('Update')).length > 1) {
    throw new DynamoError(
      'LimitExceededException',
      'Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table',
    )
  }
  for (const update of updates) updateIndex(table, update, input, around.now)
  updateStream(state, table, input, around)
  if (isProtected !== undefined) table.isProtected = isProtected
  return { TableDescription: describe(state, table) }
}

function updateCapacity(table: Table, input: Input, now: number): void {
  const mode = input.choice('BillingMode', BILLING_MODES) ?? (table.capacity ? 'PROVISIONED' : 'PAY_PER_REQUEST')
  if (mode === 'PAY_PER_REQUEST') {
    if (input.has('ProvisionedThroughput')) {
      throw invalid(
        'One or more parameter values were invalid: Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST',
      )
    }
    table.capacity = null
    for (const index of table.indexes) index.capacity = null
    return
  }
  if (!input.has('ProvisionedThroughput')) {
    if (!table.capacity)
      throw invalid(
        'One or more parameter values were invalid: ProvisionedThroughput must be specified when BillingMode is PROVISIONED',
      )
    return
  }
  const capacity = readThroughput(input, now)
  const [old, wanted] = [table.capacity, capacity].map((one) => ({ read: one?.read.units, write: one?.write.units }))
  if (old!.read === wanted!.read && old!.write === wanted!.write) {
    throw invalid(
      'The provisioned throughput for the table will not change. The requested value equals the current value. ' +
        `Current ReadCapacityUnits provisioned for the table: ${old!.read}. Requested ReadCapacityUnits: ${wanted!.read}. ` +
        `Current WriteCapacityUnits provisioned for the table: ${old!.write}. Requested WriteCapacityUnits: ${wanted!.write}. ` +
        'Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.',
    )
  }
  table.capacity = capacity
  for (const index of table.indexes) if (!index.isLocal) index.capacity ??= copyOf(capacity, now)
}

const copyOf = ({ read, write }: Capacity, now: number): Capacity => ({
  read: allowance(read.units, now),
  write: allowance(write.units, now),
})

function updateIndex(table: Table, update: Input, input: Input, now: number): void {
  const [create, change, gone] = ['Create', 'Update', 'Delete'].map((name) => update.structure(name))
  if (create) createIndex(table, create, readAttributes(input), now)
  else if (change) indexOf(table, change).capacity = readThroughput(change, now)
  else if (gone) {
    const index = indexOf(table, gone)
    table.indexes = table.indexes.filter((one) => one !== index)
    keepUsedAttributes(table)
  } else {
    throw invalid(
      'One or more parameter values were invalid: One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, ' +
        'GlobalSecondaryIndexUpdate.Delete must not be null',
    )
  }
}

function createIndex(table: Table, create: Input, given: KeyAttribute[], now: number): void {
  const attributes = [...table.attributes.filter(({ name }) => !given.some((one) => one.name === name)), ...given]
  const index = readGlobalIndex(create, attributes, table.capacity === null, now)
  if (table.indexes.some(({ name }) => name === index.name))
    throw invalid(`Attempting to create an index which already exists: ${index.name}`)
  table.attributes = attributes
  table.indexes.push(index)
  backfillIndex(table, index)
  keepUsedAttributes(table)
}

function indexOf(table: Table, input: Input): Index {
  const name = input.neededText('IndexName')
  const index = table.indexes.find((one) => one.name === name && !one.isLocal)
  if (!index) throw new DynamoError('ResourceNotFoundException', 'Requested resource not found')
  return index
}

function keepUsedAttributes(table: Table): void {
  const used = [table.keys, ...table.indexes.map(({ keys }) => keys)].flatMap(listKeyNames)
  table.attributes = table.attributes.filter(({ name }) => used.includes(name))
}

function updateStream(state: DynamoState, table: Table, input: Input, around: CallContext): void {
  const wanted = input.structure('StreamSpecification')?.flag('StreamEnabled')
  if (wanted === undefined) return
  if (wanted && table.stream?.isOn) throw invalid(`Table already has an enabled stream: TableName: ${table.name}`)
  if (!wanted && !table.stream?.isOn) throw invalid(`Table has no stream to disable: TableName: ${table.name}`)
  if (wanted) startStream(state, table, input, around)
  else stopStream(state, table)
}
