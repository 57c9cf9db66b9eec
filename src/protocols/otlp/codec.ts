import { isRecord } from '../../lib/is-record.ts'
import { ENUMERATIONS, getMessageFields, type MessageField } from './messages.ts'
import { Malformed, Reader, Writer } from '../protobuf/wire.ts'
import { getScalarCodec } from './scalars.ts'

/**
 * A message as plain data: what was not sent is there with its empty value, unless the table says that it may be
 * missing.
 */
export type Message = Record<string, unknown>

/** How deep messages may lie in each other, as a value can hold lists of values. */
const MAX_DEPTH = 64

function empty(message: string): Message {
  return Object.fromEntries(
    getMessageFields(message)!
      .filter(({ isOptional }) => !isOptional)
      .map(({ name, type, isList }) => [
        name,
        isList ? [] : getMessageFields(type) ? empty(type) : getScalarCodec(type).empty,
      ]),
  )
}

/** Reads a message from Protobuf. Throws Malformed. */
export function decode(message: string, bytes: Uint8Array, depth = 0): Message {
  if (depth > MAX_DEPTH) throw new Malformed('a value lies too deep in others')
  const value = empty(message)
  const from = new Reader(bytes)
  while (!from.isAtEnd) {
    const { number, wire } = from.tag()
    const field = getMessageFields(message)!.find((one) => one.number === number)
    if (field) readField(value, field, wire, from, depth)
    else from.value(wire)
  }
  return value
}

function readField(
  value: Message,
  { name, type, isList }: MessageField,
  wire: number,
  from: Reader,
  depth: number,
): void {
  const list = value[name] as unknown[]
  if (getMessageFields(type)) {
    if (wire !== 2) throw new Malformed(`wrong wire type ${wire} for ${name}`)
    const inner = decode(type, from.take(from.varint()), depth + 1)
    if (isList) list.push(inner)
    else value[name] = inner
    return
  }
  const scalar = getScalarCodec(type)
  if (isList && wire === 2 && scalar.wire !== 2) {
    const packed = new Reader(from.take(from.varint()))
    while (!packed.isAtEnd) list.push(scalar.read(packed))
    return
  }
  if (wire !== scalar.wire) throw new Malformed(`wrong wire type ${wire} for ${name}`)
  if (isList) list.push(scalar.read(from))
  else value[name] = scalar.read(from)
}

export function encode(message: string, value: object): Uint8Array {
  const to = new Writer()
  for (const field of getMessageFields(message)!) writeField(to, field, (value as Message)[field.name])
  return to.bytes
}

function writeField(to: Writer, { number, type, isList, isOptional }: MessageField, value: unknown): void {
  if (value === undefined) return
  if (getMessageFields(type)) {
    for (const inner of (isList ? value : [value]) as object[]) {
      const bytes = encode(type, inner)
      if (bytes.length === 0 && !isList && !isOptional) continue
      to.varint(number * 8 + 2)
      to.sized(bytes)
    }
    return
  }
  const scalar = getScalarCodec(type)
  if (isList) {
    const packed = new Writer()
    for (const one of value as unknown[]) scalar.write(packed, one)
    if ((value as unknown[]).length === 0) return
    to.varint(number * 8 + 2)
    return to.sized(packed.bytes)
  }
  if (!isOptional && value === scalar.empty) return
  to.varint(number * 8 + scalar.wire)
  scalar.write(to, value)
}

/**
 * Takes a message from parsed JSON: keys that are not known are passed over, as the specification wants it. Throws
 * Malformed.
 */
export function fromJson(message: string, json: unknown, path = '', depth = 0): Message {
  if (depth > MAX_DEPTH) throw new Malformed('a value lies too deep in others')
  if (!isRecord(json)) throw new Malformed(`${path || 'the body'} must be an object`)
  const value = empty(message)
  for (const { name, type, isList } of getMessageFields(message)!) {
    const given = (json as Message)[name]
    if (!Object.hasOwn(json, name) || given === null) continue
    const at = path === '' ? name : `${path}.${name}`
    const one = (item: unknown, where: string): unknown =>
      getMessageFields(type) ? fromJson(type, item, where, depth + 1) : scalarFromJson(type, item, where)
    if (!isList) value[name] = one(given, at)
    else if (Array.isArray(given)) value[name] = given.map((item, i) => one(item, `${at}[${i}]`))
    else throw new Malformed(`${at} must be a list`)
  }
  return value
}

function scalarFromJson(type: string, value: unknown, path: string): unknown {
  const named = ENUMERATIONS[type]?.indexOf(value as string) ?? -1
  const read = named >= 0 ? named : getScalarCodec(type).fromJson(value)
  if (read === undefined) throw new Malformed(`${path} cannot be ${JSON.stringify(value)?.slice(0, 60)}`)
  return read
}
