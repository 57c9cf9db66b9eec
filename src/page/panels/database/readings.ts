import { isSameTable, MAX_INSPECTED_ROWS } from '../../../contract/table-inspection.ts'
import type { DatabaseContents, Inspection, Row, TableChoice, TableName } from '../../../contract/table-inspection.ts'

/** A process whose tables the panel shows: a PostgreSQL server, or a service with SQLite files. */
export interface Source {
  name: string
  system: 'postgres' | 'sqlite'
}

/** What the panel knows about the tables of a source. */
export interface Reading {
  /** From the latest inspection that succeeded. */
  contents: DatabaseContents | null
  /** Why the latest one failed; '' if it did not. */
  error: string
  /** The rows of each table that has been shown, by `tableKey`. */
  seen: ReadonlyMap<string, SeenRows>
}

/** `fresh`: the rows that the latest change to the table has added or updated, by `rowKey`. */
interface SeenRows {
  rows: readonly Row[]
  fresh: ReadonlySet<string>
}

export const NO_READING: Reading = { contents: null, error: '', seen: new Map() }

export const tableKey = ({ database, schema, name }: TableChoice): string => JSON.stringify([database, schema, name])
export const rowKey = ({ written, values }: Row): string => JSON.stringify([written, values])

/** A table's name as one writes it in SQL, except for quotes. */
export const tableLabel = ({ schema, name }: TableName): string =>
  ['', 'public'].includes(schema) ? name : `${schema}.${name}`

export function nextReading(before: Reading, inspection: Inspection): Reading {
  if ('error' in inspection) return { ...before, error: inspection.error }
  const { selected } = inspection
  const seen = new Map(before.seen)
  if (selected !== null && selected.error === undefined) {
    const key = tableKey(selected.table)
    const wasEmpty = before.contents?.databases.some(({ tables }) =>
      tables.some((table) => isSameTable(table, selected.table) && table.count === 0),
    )
    const known = seen.get(key) ?? { rows: wasEmpty ? [] : selected.rows, fresh: new Set<string>() }
    seen.set(key, { rows: selected.rows, fresh: freshIn(selected.rows, known) })
  }
  return { contents: inspection, error: '', seen }
}

function freshIn(rows: readonly Row[], before: SeenRows): ReadonlySet<string> {
  const known = new Set(before.rows.map(rowKey))
  // When rows are deleted from a long table, older ones come into view. They are not new.
  const oldest = before.rows.length < MAX_INSPECTED_ROWS ? -Infinity : before.rows.at(-1)!.written
  const added = rows.filter((row) => row.written > oldest && !known.has(rowKey(row)))
  return added.length === 0 ? before.fresh : new Set(added.map(rowKey))
}
