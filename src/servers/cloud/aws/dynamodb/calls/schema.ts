import { projectionTypes, type Capacity, type Index } from '../data/types.ts'
import { allowance } from '../data/capacity.ts'
import { newSortedMap } from '../data/sorted-map.ts'
import type { KeyAttribute, Keys } from '../data/key.ts'
import { listKeyNames } from '../data/table.ts'
import { invalid } from '../error.ts'
import type { Input } from './input.ts'

const wrong = (what: string): Error => invalid(`One or more parameter values were invalid: ${what}`)
const INDEX_NAME = { least: 3, most: 255, pattern: '[a-zA-Z0-9_.-]+' }

export const readAttributes = (input: Input): KeyAttribute[] =>
  (input.structures('AttributeDefinitions') ?? []).map((one) => ({
    name: one.neededText('AttributeName'),
    type: one.choice('AttributeType', ['B', 'N', 'S']) ?? 'S',
  }))

/** The key schema of a table or an index. */
export function readKeys(input: Input, attributes: readonly KeyAttribute[]): Keys {
  const schema = input
    .neededStructures('KeySchema', { least: 1, most: 2 })
    .map((one) => ({ name: one.neededText('AttributeName'), type: one.choice('KeyType', ['HASH', 'RANGE']) }))
  const names = schema.map(({ name }) => name)
  const defined = attributes.map(({ name }) => name)
  if (schema.length > attributes.length) throw invalid('Invalid KeySchema: Some index key attribute have no definition')
  if (names.some((name) => !defined.includes(name))) {
    throw wrong(
      `Some index key attributes are not defined in AttributeDefinitions. Keys: [${names.join(', ')}], AttributeDefinitions: [${defined.join(', ')}]`,
    )
  }
  if (names[0] === names[1])
    throw invalid('Both the Hash Key and the Range Key element in the KeySchema have the same name')
  if (schema[0]!.type !== 'HASH') throw invalid('Invalid KeySchema: The first KeySchemaElement is not a HASH key type')
  if (schema[1] && schema[1].type !== 'RANGE')
    throw invalid('Invalid KeySchema: The second KeySchemaElement is not a RANGE key type')
  return names.map((name) => attributes.find((one) => one.name === name)!) as Keys
}

export function readIndexes(
  input: Input,
  attributes: readonly KeyAttribute[],
  table: Keys,
  isOnDemand: boolean,
  now: number,
): Index[] {
  const local = input.structures('LocalSecondaryIndexes')
  const global = input.structures('GlobalSecondaryIndexes')
  if (local?.length === 0) throw wrong('List of LocalSecondaryIndexes is empty')
  if (global?.length === 0) throw wrong('List of GlobalSecondaryIndexes is empty')
  if (local && !table[1])
    throw wrong('Table KeySchema does not have a range key, which is required when specifying a LocalSecondaryIndex')
  const indexes = [
    ...(local ?? []).map((one) => readLocalIndex(one, attributes, table)),
    ...(global ?? []).map((one) => readGlobalIndex(one, attributes, isOnDemand, now)),
  ]
  const names = indexes.map(({ name }) => name)
  const twice = names.find((name, at) => names.indexOf(name) < at)
  if (twice !== undefined) throw wrong(`Duplicate index name: ${twice}`)
  if ((local?.length ?? 0) > 5) throw wrong('Number of LocalSecondaryIndexes exceeds per-table limit of 5')
  if ((global?.length ?? 0) > 20) throw wrong('GlobalSecondaryIndex count exceeds the per-table limit of 20')
  return indexes
}

function readLocalIndex(input: Input, attributes: readonly KeyAttribute[], table: Keys): Index {
  const index = readIndex(input, attributes, true)
  if (!index.keys[1]) throw wrong(`Index KeySchema does not have a range key for index: ${index.name}`)
  if (index.keys[0].name === table[0].name) return index
  throw wrong(
    `Index KeySchema does not have the same leading hash key as table KeySchema for index: ${index.name}. ` +
      `index hash key: ${index.keys[0].name}, table hash key: ${table[0].name}`,
  )
}

export function readGlobalIndex(
  input: Input,
  attributes: readonly KeyAttribute[],
  isOnDemand: boolean,
  now: number,
): Index {
  const index = readIndex(input, attributes, false)
  if (isOnDemand && input.has('ProvisionedThroughput')) {
    throw wrong(
      `ProvisionedThroughput should not be specified for index: ${index.name} when BillingMode is PAY_PER_REQUEST`,
    )
  }
  if (!isOnDemand && !input.has('ProvisionedThroughput'))
    throw wrong(`ProvisionedThroughput must be specified for index: ${index.name}`)
  return { ...index, capacity: isOnDemand ? null : readThroughput(input, now) }
}

function readIndex(input: Input, attributes: readonly KeyAttribute[], isLocal: boolean): Index {
  const name = input.neededText('IndexName', INDEX_NAME)
  const keys = readKeys(input, attributes)
  const projection = input.neededStructure('Projection')
  const type = projection.choice('ProjectionType', projectionTypes)
  const included = projection.texts('NonKeyAttributes', { least: 1 })
  if (type === undefined) throw wrong('Unknown ProjectionType: null')
  if (included && type !== 'INCLUDE') throw wrong(`ProjectionType is ${type}, but NonKeyAttributes is specified`)
  if (!included && type === 'INCLUDE') throw wrong('ProjectionType is INCLUDE, but NonKeyAttributes is not specified')
  return {
    name,
    isLocal,
    keys,
    projection: { type, attributes: included ?? [] },
    rows: newSortedMap(),
    bytes: 0,
    capacity: null,
  }
}

export function readThroughput(input: Input, now: number): Capacity {
  const throughput = input.neededStructure('ProvisionedThroughput')
  const units = (name: string): number => throughput.number(name, { least: 1 }) ?? 1
  return { read: allowance(units('ReadCapacityUnits'), now), write: allowance(units('WriteCapacityUnits'), now) }
}

/** Each attribute that is defined must be a key of the table or of an index. */
export function checkAttributesUsed(attributes: readonly KeyAttribute[], table: Keys, indexes: readonly Index[]): void {
  const defined = attributes.map(({ name }) => name)
  const used = [...new Set([table, ...indexes.map(({ keys }) => keys)].flatMap(listKeyNames))]
  if (defined.every((name) => used.includes(name))) return
  if (indexes.length === 0)
    throw wrong(
      'Number of attributes in KeySchema does not exactly match number of attributes defined in AttributeDefinitions',
    )
  throw wrong(
    `Some AttributeDefinitions are not used. AttributeDefinitions: [${defined.join(', ')}], keys used: [${used.join(', ')}]`,
  )
}
