import type { ColumnType } from 'kysely'

/** A column of the type `json`, which is written as text. `jsonb` would refuse a NUL in a learner's file. */
export type Json<T> = ColumnType<T, string, string>
