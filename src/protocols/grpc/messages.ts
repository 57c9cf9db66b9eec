import { concat, toHex } from '../../lib/bytes.ts'
import { uint32, readUint32 } from '../http2/frames.ts'
import { Malformed, Reader } from '../protobuf/wire.ts'

/** A message of a call. `bytes` is shorter than `size` if only the start of the stream was kept. */
export interface GrpcMessage {
  isCompressed: boolean
  size: number
  bytes: Uint8Array
}

const PREFIX = 5
const MAX_DEPTH = 8

export const withPrefix = (message: Uint8Array): Uint8Array =>
  concat([Uint8Array.of(0), uint32(message.length), message])

export function splitGrpcMessages(stream: Uint8Array): GrpcMessage[] {
  const messages: GrpcMessage[] = []
  for (let at = 0; at + PREFIX <= stream.length;) {
    const size = readUint32(stream, at + 1)
    messages.push({ isCompressed: stream[at] !== 0, size, bytes: stream.subarray(at + PREFIX, at + PREFIX + size) })
    at += PREFIX + size
  }
  return messages
}

/**
 * Shows each message on a line, much as `protoc --decode_raw` does. Fields have numbers, because their names are not on
 * the wire.
 */
export const describeMessages = (stream: Uint8Array): string =>
  splitGrpcMessages(stream).map(describeMessage).join('\n')

function describeMessage({ isCompressed, size, bytes }: GrpcMessage): string {
  if (isCompressed) return `(${size} bytes, compressed)`
  if (bytes.length < size) return `(${size} bytes)`
  return fieldsIn(bytes, 0) ?? textIn(bytes) ?? `(${size} bytes)`
}

/** Returns null if the bytes are no Protobuf. */
function fieldsIn(bytes: Uint8Array, depth: number): string | null {
  const reader = new Reader(bytes)
  const fields: string[] = []
  try {
    while (!reader.isAtEnd) {
      const { number, wire } = reader.tag()
      if (number === 0) return null
      fields.push(`${number}: ${describeValue(reader.value(wire), wire, depth)}`)
    }
  } catch (error) {
    if (error instanceof Malformed) return null
    throw error
  }
  return `{${fields.join(', ')}}`
}

/** The wire does not say whether a fixed field is an integer. Most are floating-point numbers. */
function describeValue(value: bigint | Uint8Array, wire: number, depth: number): string {
  if (typeof value === 'bigint') return String(BigInt.asIntN(64, value))
  const view = new DataView(value.buffer, value.byteOffset, value.length)
  if (wire === 1) return String(view.getFloat64(0, true))
  if (wire === 5) return String(Number(view.getFloat32(0, true).toPrecision(7)))
  const text = textIn(value)
  if (text !== null) return JSON.stringify(text)
  return (depth < MAX_DEPTH ? fieldsIn(value, depth + 1) : null) ?? `0x${toHex(value)}`
}

const utf8 = new TextDecoder()

function textIn(bytes: Uint8Array): string | null {
  const text = utf8.decode(bytes)
  // A nested message often starts with the byte of a line feed.
  return /^\n|\uFFFD|[^\P{Cc}\n\t]/u.test(text) ? null : text
}
