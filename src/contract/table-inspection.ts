import * as z from 'zod/mini'

/**
 * Reading the tables of a lab's database without the lab noticing (SPEC J43, J44). An inspection is not a command: it is
 * neither logged nor replayed.
 */

/** How many rows of a table an inspection returns. */
export const MAX_INSPECTED_ROWS = 100

/** For SQLite, `database` is the path of the file, and `schema` is ''. */
const tableNameSchema = z.object({ database: z.string(), schema: z.string(), name: z.string() })
export type TableName = z.infer<typeof tableNameSchema>

/**
 * Whose rows to read: those of the first table that matches, or else of the first table of all. Views are read only
 * if they are named, because reading one runs its query.
 */
export const tableChoiceSchema = z.partial(tableNameSchema)
export type TableChoice = z.infer<typeof tableChoiceSchema>

const columnSchema = z.object({
  name: z.string(),
  type: z.string(),
  isNullable: z.boolean(),
  isKey: z.boolean(),
  default: z.nullable(z.string()),
})

const tableSchema = z.extend(tableNameSchema, {
  isView: z.boolean(),
  /** For SQLite, only the selected table has them. */
  columns: z.array(columnSchema),
  /** null for a view, for a table that is locked against readers, and for one that SQLite could not count. */
  count: z.nullable(z.int()),
})
export type Table = z.infer<typeof tableSchema>

/** `written`: the id of the transaction that wrote the row, or SQLite's rowid; 0 if there is neither. */
const rowSchema = z.object({ written: z.number(), values: z.array(z.nullable(z.string())) })
export type Row = z.infer<typeof rowSchema>

const databaseSchema = z.object({
  name: z.string(),
  tables: z.array(tableSchema),
  /** It has too many tables to list them all. */
  hasMoreTables: z.optional(z.boolean()),
  /** Why its tables could not be listed. */
  error: z.optional(z.string()),
})

const contentsSchema = z.object({
  /** A server's that have tables come first. SQLite's are in the order of their paths. */
  databases: z.array(databaseSchema),
  /** What the learner should know about them, in sentences. */
  notice: z.optional(z.string()),
  /** The committed rows of the chosen table, the latest written first. null if there is no table. */
  selected: z.nullable(z.object({ table: tableSchema, rows: z.array(rowSchema), error: z.optional(z.string()) })),
})
export type DatabaseContents = z.infer<typeof contentsSchema>

/** `error` is a sentence for the learner. */
export const inspectionSchema = z.union([contentsSchema, z.object({ error: z.string() })])
export type Inspection = z.infer<typeof inspectionSchema>

export const isSameTable = (a: TableChoice, b: TableChoice): boolean =>
  a.database === b.database && a.schema === b.schema && a.name === b.name
