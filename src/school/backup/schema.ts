import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'

export interface Table {
  name: string
  columns: { name: string; type: string }[]
}

/**
 * Returns the school's tables, each after those that it refers to. They are read from the database's catalogue, so a
 * backup cannot miss a new table.
 */
export async function listSchoolTables(db: Db): Promise<Table[]> {
  const { rows } = await sql<Table & { parents: string[] }>`
    select relname as name,
      (select json_agg(json_build_object('name', attname, 'type', format_type(atttypid, atttypmod)) order by attnum)
        from pg_attribute where attrelid = one.oid and attnum > 0 and not attisdropped and attgenerated = '') as columns,
      (select coalesce(json_agg(parent.relname), '[]') from pg_constraint join pg_class as parent on parent.oid = confrelid
        where conrelid = one.oid) as parents
    from pg_class as one
    where relkind = 'r' and relnamespace = current_schema()::regnamespace and relname not like 'kysely_migration%'
    order by relname
  `.execute(db)
  const [seen, ordered] = [new Set<string>(), [] as Table[]]
  const add = (name: string): void => {
    const table = rows.find((one) => one.name === name)
    if (table === undefined || seen.has(name)) return
    seen.add(name)
    table.parents.forEach(add)
    ordered.push({ name, columns: table.columns })
  }
  for (const { name } of rows) add(name)
  return ordered
}

/** A backup is gzipped JSON lines: this header, and then any number of parts. */
export interface Header {
  faultlineBackup: 1
  /** The last migration that the database had. */
  migration: string
}

/** Values are in PostgreSQL's text form, which both databases read back exactly. */
export type Part = { table: string; rows: (string | null)[][] } | { jobs: PendingJob[] }

export interface PendingJob {
  name: string
  data: object
  options: { priority: number; startAfter: string; singletonKey?: string; group?: { id: string } }
}
