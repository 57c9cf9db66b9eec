import { concat } from '../../../../lib/bytes.ts'

/**
 * The incoming bytes of a connection. A request is a length of four bytes followed by that many bytes. Chunks are
 * joined only once a request is complete.
 */
export interface Frames {
  chunks: Uint8Array[]
  bytes: number
}

/** socket.request.max.bytes: the largest request that a broker accepts. */
const MAX_BYTES = 104_857_600

export const newFrames = (): Frames => ({ chunks: [], bytes: 0 })

export function appendChunk(frames: Frames, chunk: Uint8Array): void {
  frames.chunks.push(chunk)
  frames.bytes += chunk.length
}

/**
 * Returns the next complete request without its length, null if there is none yet, or the length itself if it is
 * invalid.
 */
export function nextFrame(frames: Frames): Uint8Array | number | null {
  if (frames.bytes < 4) return null
  if (frames.chunks[0]!.length < 4) frames.chunks = [concat(frames.chunks)]
  const head = frames.chunks[0]!
  const size = new DataView(head.buffer, head.byteOffset).getInt32(0)
  if (size < 0 || size > MAX_BYTES) return size
  if (frames.bytes < size + 4) return null
  if (head.length < size + 4) frames.chunks = [concat(frames.chunks)]
  const all = frames.chunks[0]!
  const frame = all.subarray(4, size + 4)
  if (all.length === size + 4) frames.chunks.shift()
  else frames.chunks[0] = all.subarray(size + 4)
  frames.bytes -= size + 4
  return frame
}
