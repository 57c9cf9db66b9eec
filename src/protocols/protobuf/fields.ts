import { Reader, Writer } from './wire.ts'

/** A field of a message whose schema is not known. `start` and `end` are its offsets in the message. */
export interface ProtoField {
  number: number
  /** A varint as a bigint, or the bytes of anything else. */
  value: bigint | Uint8Array
  start: number
  end: number
}

/** Reads the fields of a message in their order. Throws Malformed. */
export function* readProtoFields(message: Uint8Array): Generator<ProtoField> {
  const reader = new Reader(message)
  while (!reader.isAtEnd) {
    const start = reader.at
    const { number, wire } = reader.tag()
    const value = reader.value(wire)
    yield { number, value, start, end: reader.at }
  }
}

const decoder = new TextDecoder()

export const fieldToString = (value: ProtoField['value']): string =>
  typeof value === 'bigint' ? String(value) : decoder.decode(value)

export const fieldToBytes = (value: ProtoField['value']): Uint8Array =>
  typeof value === 'bigint' ? new Uint8Array() : value

/** Reads a repeated int64, whose numbers come one to a field or packed into a single field. */
export function readRepeatedInt64(value: ProtoField['value']): bigint[] {
  if (typeof value === 'bigint') return [BigInt.asIntN(64, value)]
  const numbers: bigint[] = []
  const packed = new Reader(value)
  while (!packed.isAtEnd) numbers.push(BigInt.asIntN(64, BigInt(packed.varint())))
  return numbers
}

/** Encodes a field that holds bytes or a string. */
export function writeField(number: number, value: Uint8Array | string): Uint8Array {
  const writer = new Writer()
  writer.varint(number * 8 + 2)
  writer.sized(typeof value === 'string' ? new TextEncoder().encode(value) : value)
  return writer.bytes
}
