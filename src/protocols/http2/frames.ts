import { concat, concatOrReuse } from '../../lib/bytes.ts'
import { encodeHeaders, type Headers } from './hpack.ts'

/** The frames of HTTP/2 (RFC 9113). */
export const [DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY] = [0, 1, 3, 4, 6, 7]
const [WINDOW_UPDATE, CONTINUATION] = [8, 9]
export const [END_STREAM, ACK] = [1, 1]
const [END_HEADERS, PADDED, HAS_PRIORITY] = [4, 8, 32]

/** What a client sends first. */
export const PREFACE = new TextEncoder().encode('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')
export const LAST_STREAM = 2 ** 31 - 1
const HEAD = 9
/** Every peer accepts frames of this size. */
const FRAME_SIZE = 16_384

/** HEADERS and its CONTINUATION frames count as one, whose payload is the bare header block. */
export interface Frame {
  type: number
  flags: number
  stream: number
  payload: Uint8Array
}

/** Splits one direction of a connection into frames. Its state is plain data. */
export interface FrameReader {
  /** Bytes of the preface that have yet to come. */
  skips: number
  /** The start of an incomplete frame, and how many more bytes are needed before it is worth another look. */
  partial: Uint8Array[]
  missing: number
  /** The frames of a header block whose end has not come. */
  block: Frame[]
}

export const frameReader = (skips = 0): FrameReader => ({ skips, partial: [], missing: 0, block: [] })

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length)

/** Returns 0 if the bytes are too short. */
export const readUint32 = (bytes: Uint8Array, at = 0): number =>
  bytes.length < at + 4 ? 0 : viewOf(bytes).getUint32(at)
export const uint32 = (value: number): Uint8Array => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value)

/** Returns the frames that these bytes complete. */
export function readFrames(reader: FrameReader, bytes: Uint8Array): Frame[] {
  const skipped = Math.min(reader.skips, bytes.length)
  reader.skips -= skipped
  reader.partial.push(bytes.subarray(skipped))
  reader.missing -= bytes.length - skipped
  if (reader.missing > 0) return []
  const all = concatOrReuse(reader.partial)
  const frames: Frame[] = []
  let at = 0
  for (;;) {
    const end = at + HEAD + (readUint32(all, at) >>> 8)
    reader.missing = end - all.length
    if (reader.missing > 0) break
    const stream = readUint32(all, at + 5) & LAST_STREAM
    const frame = assemble(reader, {
      type: all[at + 3]!,
      flags: all[at + 4]!,
      stream,
      payload: all.slice(at + HEAD, end),
    })
    if (frame) frames.push(frame)
    at = end
  }
  reader.partial = at < all.length ? [all.slice(at)] : []
  return frames
}

function assemble(reader: FrameReader, frame: Frame): Frame | null {
  if (frame.type === HEADERS)
    reader.block = [{ ...frame, payload: stripPadding(frame).subarray(frame.flags & HAS_PRIORITY ? 5 : 0) }]
  else if (frame.type === CONTINUATION && reader.block.length > 0) reader.block.push(frame)
  else return frame
  if (!(frame.flags & END_HEADERS)) return null
  const parts = reader.block.splice(0)
  return {
    ...parts[0]!,
    flags: parts[0]!.flags & END_STREAM,
    payload: concatOrReuse(parts.map(({ payload }) => payload)),
  }
}

/** The payload of a DATA frame without its padding. */
export const stripPadding = ({ flags, payload }: Frame): Uint8Array =>
  flags & PADDED ? payload.subarray(1, Math.max(1, payload.length - (payload[0] ?? 0))) : payload

export const endsStream = ({ type, flags }: Frame): boolean =>
  (type === DATA || type === HEADERS) && (flags & END_STREAM) !== 0

const written = ({ type, flags, stream, payload }: Frame): Uint8Array[] => [
  uint32(payload.length * 256 + type),
  Uint8Array.of(flags),
  uint32(stream),
  payload,
]

export const writeFrames = (frames: readonly Frame[]): Uint8Array =>
  concat(frames.flatMap((frame) => (frame.type === HEADERS ? splitBlock(frame) : [frame])).flatMap(written))

function piecesOf(bytes: Uint8Array): Uint8Array[] {
  const count = Math.max(1, Math.ceil(bytes.length / FRAME_SIZE))
  return Array.from({ length: count }, (_, i) => bytes.subarray(i * FRAME_SIZE, (i + 1) * FRAME_SIZE))
}

const splitBlock = ({ flags, stream, payload }: Frame): Frame[] =>
  piecesOf(payload).map((piece, i, all) => ({
    type: i === 0 ? HEADERS : CONTINUATION,
    flags: (i === 0 ? flags : 0) | (i === all.length - 1 ? END_HEADERS : 0),
    stream,
    payload: piece,
  }))

export const headersFrame = (stream: number, headers: Headers, flags = 0): Frame => ({
  type: HEADERS,
  flags,
  stream,
  payload: encodeHeaders(headers),
})

export const dataFrames = (stream: number, data: Uint8Array): Frame[] =>
  piecesOf(data).map((payload) => ({ type: DATA, flags: 0, stream, payload }))

/** Lets the peer send so many more bytes on the connection. */
export const windowUpdateFrame = (bytes: number): Frame => ({
  type: WINDOW_UPDATE,
  flags: 0,
  stream: 0,
  payload: uint32(bytes),
})

const INITIAL_WINDOW_SIZE = 4
const WIDE_WINDOW = 2 ** 30

/** The first frames of an end that reads everything at once, and so never holds up a stream. */
export const GREETING: readonly Frame[] = [
  { type: SETTINGS, flags: 0, stream: 0, payload: Uint8Array.of(0, INITIAL_WINDOW_SIZE, ...uint32(WIDE_WINDOW)) },
  windowUpdateFrame(WIDE_WINDOW),
]
