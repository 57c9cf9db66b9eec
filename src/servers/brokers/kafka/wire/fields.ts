import type { Reader } from './reader.ts'
import type { Writer } from './writer.ts'

/**
 * The encoding of a value in one version of a message. `nullable`: it may be null. `flexible`: compact lengths and
 * tagged fields.
 */
interface Form {
  version: number
  nullable: boolean
  flexible: boolean
}
export interface Kind<T> {
  read(reader: Reader, form: Form): T
  write(writer: Writer, value: T, form: Form): void
}

/** A field: its kind, the versions that have it, those in which it may be null, and its default if it is absent. */
export interface Field<T> {
  kind: Kind<T>
  from: number
  to: number
  nullableFrom: number
  initial: T
}
export type Value<F> = { [K in keyof F]: F[K] extends Field<infer T> ? T : never }
/** The fields that a handler has to set. All others get the protocol's defaults. */
export type FieldInput<T> = T extends Uint8Array | string | number | boolean | null
  ? T
  : T extends (infer E)[]
    ? FieldInput<E>[]
    : { [K in keyof T]?: FieldInput<T[K]> | undefined }

const number = (name: 'int8' | 'int16' | 'int32' | 'int64'): Kind<number> => ({
  read: (reader) => reader[name](),
  write: (writer, value) => writer[name](value),
})

/** Reads a length that may be -1 for null. Compact lengths are one higher, so that 0 means null. */
const readLength = (reader: Reader, flexible: boolean, short: boolean): number =>
  flexible ? reader.uvarint() - 1 : short ? reader.int16() : reader.int32()

function writeLength(writer: Writer, length: number, flexible: boolean, short: boolean): void {
  if (flexible) writer.uvarint(length + 1)
  else if (short) writer.int16(length)
  else writer.int32(length)
}

const textKind: Kind<string | null> = {
  read(reader, form) {
    const length = readLength(reader, form.flexible, true)
    return length < 0 ? null : reader.text(length)
  },
  write(writer, value, form) {
    if (value === null && form.nullable) return writeLength(writer, -1, form.flexible, true)
    const bytes = writer.text(value ?? '')
    writeLength(writer, bytes.length, form.flexible, true)
    writer.raw(bytes)
  },
}

const NOTHING = new Uint8Array(0)
const bytesKind: Kind<Uint8Array | null> = {
  read(reader, form) {
    const length = readLength(reader, form.flexible, false)
    return length < 0 ? null : reader.slice(length)
  },
  write(writer, value, form) {
    if (value === null && form.nullable) return writeLength(writer, -1, form.flexible, false)
    writeLength(writer, (value ?? NOTHING).length, form.flexible, false)
    writer.raw(value ?? NOTHING)
  },
}

const arrayKind = <T>(element: Kind<T>): Kind<T[] | null> => ({
  read(reader, form) {
    const length = readLength(reader, form.flexible, false)
    if (length < 0) return null
    const values: T[] = []
    // Each element takes at least a byte, otherwise the frame ends. So a false length cannot reserve memory.
    for (let i = 0; i < length; i++) values.push(element.read(reader, form))
    return values
  },
  write(writer, values, form) {
    if (values === null && form.nullable) return writeLength(writer, -1, form.flexible, false)
    writeLength(writer, (values ?? []).length, form.flexible, false)
    for (const value of values ?? []) element.write(writer, value, form)
  },
})

const boolKind: Kind<boolean> = { read: (reader) => reader.bool(), write: (writer, value) => writer.bool(value) }
const notNull = <T>(kind: Kind<T | null>, empty: T): Kind<T> => ({
  read: (reader, form) => kind.read(reader, form) ?? empty,
  write: kind.write,
})

const spanOf = (versions: string): { from: number; to: number } => {
  const [from = '0', to] = versions.replace('+', '').split('-')
  return { from: Number(from), to: to === undefined ? 999 : Number(to) }
}
const field = <T>(kind: Kind<T>, versions: string, initial: T, nullable = '999+'): Field<T> => ({
  kind,
  ...spanOf(versions),
  nullableFrom: spanOf(nullable).from,
  initial,
})

type Numeric = (versions?: string, initial?: number) => Field<number>
export const int8: Numeric = (versions = '', initial = 0) => field(number('int8'), versions, initial)
export const int16: Numeric = (versions = '', initial = 0) => field(number('int16'), versions, initial)
export const int32: Numeric = (versions = '', initial = 0) => field(number('int32'), versions, initial)
export const int64: Numeric = (versions = '', initial = 0) => field(number('int64'), versions, initial)
export const bool = (versions = '', initial = false): Field<boolean> => field(boolKind, versions, initial)
export const text = (versions = ''): Field<string> => field(notNull(textKind, ''), versions, '')
export const textOrNull = (versions: string, nullable: string): Field<string | null> =>
  field(textKind, versions, null, nullable)
export const bytes = (versions = ''): Field<Uint8Array> => field(notNull(bytesKind, NOTHING), versions, NOTHING)
export const bytesOrNull = (versions: string, nullable: string): Field<Uint8Array | null> =>
  field(bytesKind, versions, null, nullable)

type Primitive<T> = (versions?: string) => Field<T>
export const listOf = <T>(element: Primitive<T>, versions = ''): Field<T[]> =>
  field(notNull(arrayKind(element().kind), []), versions, [])
export const listOfOrNull = <T>(element: Primitive<T>, versions: string, nullable: string): Field<T[] | null> =>
  field(arrayKind(element().kind), versions, null, nullable)
export const list = <F>(fields: F, versions = ''): Field<Value<F>[]> =>
  field(notNull(arrayKind(structKind(fields)), []), versions, [])
export const listOrNull = <F>(fields: F, versions: string, nullable: string): Field<Value<F>[] | null> =>
  field(arrayKind(structKind(fields)), versions, null, nullable)

/**
 * Several fields in a row. Flexible versions have tagged fields after them, which are ignored when read and never
 * written.
 */
export function structKind<F>(fields: F): Kind<Value<F>> {
  const all = Object.entries(fields as Record<string, Field<unknown>>)
  return {
    read(reader, form) {
      const value: Record<string, unknown> = {}
      for (const [name, field] of all) {
        const there = form.version >= field.from && form.version <= field.to
        value[name] = there ? field.kind.read(reader, formOf(field, form)) : field.initial
      }
      if (form.flexible) skipTags(reader)
      return value as Value<F>
    },
    write(writer, value, form) {
      for (const [name, field] of all) {
        if (form.version < field.from || form.version > field.to) continue
        const given = (value as Record<string, unknown>)[name]
        field.kind.write(writer, given === undefined ? field.initial : given, formOf(field, form))
      }
      if (form.flexible) writer.uvarint(0)
    },
  }
}

const formOf = (field: Field<unknown>, form: Form): Form => ({
  version: form.version,
  flexible: form.flexible,
  nullable: form.version >= field.nullableFrom,
})

export function skipTags(reader: Reader): void {
  for (let left = reader.uvarint(); left > 0; left--) {
    reader.uvarint()
    reader.slice(reader.uvarint())
  }
}
