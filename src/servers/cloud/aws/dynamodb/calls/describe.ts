import type { Capacity, Index, Table } from '../data/types.ts'
import type { Keys } from '../data/key.ts'
import type { DynamoState } from '../state.ts'

/** A table as the API describes it. */
export function describe(state: DynamoState, table: Table, status = 'ACTIVE'): Record<string, unknown> {
  const stream = table.stream && state.streams.get(table.stream.arn)
  const indexes = (isLocal: boolean): Record<string, unknown>[] | undefined => {
    const some = table.indexes.filter((index) => index.isLocal === isLocal)
    return some.length > 0 ? some.map((index) => describeIndex(table, index)) : undefined
  }
  return {
    AttributeDefinitions: table.attributes.map(({ name, type }) => ({ AttributeName: name, AttributeType: type })),
    TableName: table.name,
    KeySchema: toKeySchema(table.keys),
    TableStatus: status,
    CreationDateTime: table.created / 1000,
    ProvisionedThroughput: throughputOf(table.capacity),
    TableSizeBytes: table.bytes,
    ItemCount: table.rows.size,
    TableArn: table.arn,
    TableId: table.id,
    ...(table.capacity
      ? {}
      : {
          BillingModeSummary: {
            BillingMode: 'PAY_PER_REQUEST',
            LastUpdateToPayPerRequestDateTime: table.created / 1000,
          },
        }),
    LocalSecondaryIndexes: indexes(true),
    GlobalSecondaryIndexes: indexes(false),
    ...(stream && table.stream!.isOn
      ? { StreamSpecification: { StreamEnabled: true, StreamViewType: stream.view } }
      : {}),
    ...(stream ? { LatestStreamLabel: stream.label, LatestStreamArn: stream.arn } : {}),
    DeletionProtectionEnabled: table.isProtected,
  }
}

function describeIndex(
  table: Table,
  { name, isLocal, keys, projection, rows, bytes, capacity }: Index,
): Record<string, unknown> {
  return {
    IndexName: name,
    KeySchema: toKeySchema(keys),
    Projection: {
      ProjectionType: projection.type,
      ...(projection.type === 'INCLUDE' ? { NonKeyAttributes: projection.attributes } : {}),
    },
    ...(isLocal ? {} : { IndexStatus: 'ACTIVE', ProvisionedThroughput: throughputOf(capacity) }),
    IndexSizeBytes: bytes,
    ItemCount: rows.size,
    IndexArn: `${table.arn}/index/${name}`,
  }
}

export const toKeySchema = ([hash, range]: Keys): Record<string, string>[] => [
  { AttributeName: hash.name, KeyType: 'HASH' },
  ...(range ? [{ AttributeName: range.name, KeyType: 'RANGE' }] : []),
]

const throughputOf = (capacity: Capacity | null): Record<string, number> => ({
  NumberOfDecreasesToday: 0,
  ReadCapacityUnits: capacity?.read.units ?? 0,
  WriteCapacityUnits: capacity?.write.units ?? 0,
})
