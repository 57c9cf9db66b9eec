import { fromBase64, isBase64, toBase64 } from '../../lib/base64.ts'
import { toHex } from '../../lib/bytes.ts'
import { Malformed, type Reader, type WireType, type Writer } from '../protobuf/wire.ts'

/**
 * A type of values: how it is read and written, in Protobuf and in JSON. `fromJson` answers undefined for what it does
 * not take.
 */
interface Scalar<T> {
  wire: WireType
  empty: T
  read(from: Reader): T
  write(to: Writer, value: T): void
  fromJson(value: unknown): T | undefined
}

const decoder = new TextDecoder()
const encoder = new TextEncoder()
const ofHex = (text: string): Uint8Array =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))

/** A number, or the text of one, as JSON has those of 64 bits. */
const wholeIn = (value: unknown): bigint | undefined =>
  (typeof value === 'number' || typeof value === 'string') && /^-?\d{1,20}$/.test(String(value))
    ? BigInt(value as string)
    : undefined
const smallIn = (value: unknown): number | undefined => {
  const whole = wholeIn(value)
  return whole === undefined ? undefined : Number(whole)
}
const doubleIn = (value: unknown): number | undefined =>
  typeof value === 'number'
    ? value
    : typeof value === 'string' &&
        (/^(NaN|-?Infinity)$/.test(value) || (value.trim() !== '' && !Number.isNaN(Number(value))))
      ? Number(value)
      : undefined

const text: Scalar<string> = {
  wire: 2,
  empty: '',
  read: (from) => decoder.decode(from.take(from.varint())),
  write: (to, value) => to.sized(encoder.encode(value)),
  fromJson: (value) => (typeof value === 'string' ? value : undefined),
}
/** Bytes that everybody writes in hexadecimal digits: so many, or none. */
const idOf = (length: number): Scalar<string> => ({
  wire: 2,
  empty: '',
  write: (to, value) => to.sized(ofHex(value)),
  read(from) {
    const bytes = from.take(from.varint())
    if (bytes.length !== 0 && bytes.length !== length)
      throw new Malformed(`an id has ${bytes.length} bytes instead of ${length}`)
    return toHex(bytes)
  },
  fromJson: (value) =>
    typeof value === 'string' && /^([0-9a-f]{2})*$/i.test(value) && (value === '' || value.length === 2 * length)
      ? value.toLowerCase()
      : undefined,
})
const bytes: Scalar<Uint8Array> = {
  wire: 2,
  empty: new Uint8Array(),
  read: (from) => from.take(from.varint()).slice(),
  write: (to, value) => to.sized(value),
  fromJson: (value) => (typeof value === 'string' && isBase64(value) ? fromBase64(value) : undefined),
}
const flag: Scalar<boolean> = {
  wire: 0,
  empty: false,
  read: (from) => from.varint() !== 0,
  write: (to, value) => to.varint(value ? 1 : 0),
  fromJson: (value) => (typeof value === 'boolean' ? value : undefined),
}
const int: Scalar<number> = {
  wire: 0,
  empty: 0,
  read: (from) => {
    const value = from.varint()
    return typeof value === 'number' ? value : Number(BigInt.asIntN(64, value))
  },
  write: (to, value) => to.varint(value),
  fromJson: smallIn,
}
const zigzag: Scalar<number> = {
  wire: 0,
  empty: 0,
  write: (to, value) => to.varint(value < 0 ? -2 * value - 1 : 2 * value),
  fromJson: smallIn,
  read: (from) => {
    const value = Number(from.varint())
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2
  },
}
const long: Scalar<bigint> = {
  wire: 0,
  empty: 0n,
  read: (from) => BigInt.asIntN(64, BigInt(from.varint())),
  write: (to, value) => to.varint(value),
  fromJson: wholeIn,
}
const fixed32: Scalar<number> = {
  wire: 5,
  empty: 0,
  read: (from) => from.fixed32(),
  write: (to, value) => to.fixed32(value),
  fromJson: smallIn,
}
const fixed64: Scalar<bigint> = {
  wire: 1,
  empty: 0n,
  read: (from) => from.fixed64(),
  write: (to, value) => to.fixed64(value),
  fromJson: wholeIn,
}
const sfixed64: Scalar<bigint> = { ...fixed64, read: (from) => BigInt.asIntN(64, from.fixed64()) }
const double: Scalar<number> = {
  wire: 1,
  empty: 0,
  read: (from) => from.double(),
  write: (to, value) => to.double(value),
  fromJson: doubleIn,
}

const SCALARS: Readonly<Record<string, Scalar<unknown>>> = {
  text,
  traceId: idOf(16),
  spanId: idOf(8),
  bytes,
  flag,
  int,
  zigzag,
  long,
  fixed32,
  fixed64,
  sfixed64,
  double,
}

/** Of a field's type; an enumeration is an `int`. */
export const getScalarCodec = (type: string): Scalar<unknown> => SCALARS[type] ?? int

/** For JSON.stringify: what it has no words for. */
export const jsonReplacer = (_key: string, value: unknown): unknown =>
  typeof value === 'bigint' ? String(value) : value instanceof Uint8Array ? toBase64(value) : value
