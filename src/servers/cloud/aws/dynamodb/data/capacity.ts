import type { Allowance, Capacity, Row, Table } from './types.ts'
import { DynamoError } from '../error.ts'
import type { IndexChange } from './table.ts'

/** Units that a call uses: of the table itself, and of its indexes by their names. */
export interface Usage {
  table: number
  indexes: Map<string, number>
}

/** https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/burst-adaptive-capacity.html */
const BURST_SECONDS = 300

/** A new table begins with all that it can save up. */
export const allowance = (units: number, now: number): Allowance => ({ units, left: units * BURST_SECONDS, at: now })

/** One unit writes 1 KB. A write that changes an index's key is two writes there. */
export function writeUsage(old: Row | undefined, row: Row | undefined, changes: readonly IndexChange[]): Usage {
  const indexes = changes.map(({ index, old: before, new: after }): [string, number] => {
    const units =
      before?.key === after?.key
        ? kilobytes(Math.max(before!.row.bytes, after!.row.bytes))
        : (before ? kilobytes(before.row.bytes) : 0) + (after ? kilobytes(after.row.bytes) : 0)
    return [index.name, units]
  })
  return { table: kilobytes(Math.max(old?.bytes ?? 0, row?.bytes ?? 0)), indexes: new Map(indexes) }
}

const kilobytes = (bytes: number): number => Math.max(1, Math.ceil(bytes / 1024))

/** One unit reads 4 KB, or 8 KB if the read may be of an older state. */
export const readUnits = (bytes: number, isConsistent = false): number =>
  Math.max(1, Math.ceil(bytes / 4096)) * (isConsistent ? 1 : 0.5)

const total = ({ table, indexes }: Usage): number => [...indexes.values()].reduce((sum, units) => sum + units, table)
export const scaleUsage = ({ table, indexes }: Usage, factor: number): Usage => ({
  table: table * factor,
  indexes: new Map([...indexes].map(([name, units]) => [name, units * factor])),
})

/**
 * Takes the units from what the table and its indexes have left. One large call may take more than there is; then the
 * next ones wait. Throws if a table or index has nothing left.
 */
export function consumeCapacity(table: Table, kind: keyof Capacity, usage: Usage, now: number): void {
  const taken: [Allowance, number][] = []
  const of = (capacity: Capacity | null, units: number, name: string): void => {
    if (!capacity || units === 0) return
    const one = capacity[kind]
    one.left = Math.min(one.left + ((now - one.at) / 1000) * one.units, one.units * BURST_SECONDS)
    one.at = now
    if (one.left <= 0) throw throttled(name)
    taken.push([one, units])
  }
  of(table.capacity, usage.table, 'table')
  for (const index of table.indexes) of(index.capacity, usage.indexes.get(index.name) ?? 0, 'index')
  for (const [one, units] of taken) one.left -= units
}

const throttled = (what: string): DynamoError =>
  new DynamoError(
    'ProvisionedThroughputExceededException',
    what === 'table'
      ? 'The level of configured provisioned throughput for the table was exceeded. Consider increasing your provisioning level with the UpdateTable API.'
      : 'The level of configured provisioned throughput for one or more global secondary indexes of the table was exceeded. ' +
          'Consider increasing your provisioning level for the under-provisioned global secondary indexes with the UpdateTable API.',
  )

/** The part ConsumedCapacity of an answer. */
export function formatConsumedCapacity(
  table: Table,
  usage: Usage,
  detail: string | undefined,
  kind?: 'ReadCapacityUnits' | 'WriteCapacityUnits',
): Record<string, unknown> | undefined {
  if (detail !== 'TOTAL' && detail !== 'INDEXES') return undefined
  const units = (count: number): Record<string, number> => ({
    CapacityUnits: count,
    ...(kind ? { [kind]: count } : {}),
  })
  const whole = { TableName: table.name, ...units(total(usage)) }
  if (detail === 'TOTAL') return whole
  const indexes = (isLocal: boolean): Record<string, unknown> | undefined => {
    const used = table.indexes.filter((index) => index.isLocal === isLocal && usage.indexes.has(index.name))
    return used.length > 0
      ? Object.fromEntries(used.map(({ name }) => [name, units(usage.indexes.get(name)!)]))
      : undefined
  }
  return {
    ...whole,
    Table: units(usage.table),
    LocalSecondaryIndexes: indexes(true),
    GlobalSecondaryIndexes: indexes(false),
  }
}

/** ConsumedCapacity of a call that concerns several tables. */
export function consumedByTable(
  used: readonly [Table, Usage][],
  detail: string | undefined,
  kind?: 'ReadCapacityUnits' | 'WriteCapacityUnits',
): unknown[] | undefined {
  if (detail !== 'TOTAL' && detail !== 'INDEXES') return undefined
  const sums = new Map<Table, Usage>()
  for (const [table, usage] of used) {
    const sum = sums.get(table) ?? { table: 0, indexes: new Map() }
    sum.table += usage.table
    for (const [name, units] of usage.indexes) sum.indexes.set(name, (sum.indexes.get(name) ?? 0) + units)
    sums.set(table, sum)
  }
  return [...sums].map(([table, usage]) => formatConsumedCapacity(table, usage, detail, kind))
}
