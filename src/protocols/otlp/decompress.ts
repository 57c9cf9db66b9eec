import { Gunzip } from 'fflate'
import { concat } from '../../lib/bytes.ts'

/** What an export may have, in bytes, also when it is unpacked. */
export const MAX_EXPORT_BYTES = 20 * 1024 * 1024
export const TOO_LARGE = Symbol('too large')
/** How much is unpacked at once: a small body can hold a thousand times as much. */
const PIECE = 4096

/** The body as it was before it was compressed; or what is wrong with it. */
export function decompressExport(body: Uint8Array, encoding: string): Uint8Array | string | typeof TOO_LARGE {
  if (encoding === '' || encoding === 'identity') return body
  if (encoding !== 'gzip') return `unsupported Content-Encoding: ${encoding}`
  const parts: Uint8Array[] = []
  let [size, isWhole] = [0, false]
  const gunzip = new Gunzip((part, isLast) => {
    parts.push(part)
    size += part.length
    isWhole ||= isLast
  })
  try {
    for (let at = 0; at < body.length && size <= MAX_EXPORT_BYTES; at += PIECE)
      gunzip.push(body.subarray(at, at + PIECE), at + PIECE >= body.length)
  } catch {
    return 'gzip: invalid header or data'
  }
  return size > MAX_EXPORT_BYTES ? TOO_LARGE : isWhole ? concat(parts) : 'unexpected EOF'
}
