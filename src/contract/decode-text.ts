import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js'
import { toFileBytes, tryDecodeUtf8, type FileContent } from './files.ts'

/**
 * [R3] Decodes a file that an editor, a spreadsheet or PowerShell has saved. The text has no byte order mark. The
 * library's decoder is the browser's own, and replaces Node's, which misreads Windows-1252 in some versions.
 */
export const decodeText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes)

/** Decodes a file of a project, which keeps the bytes that it was saved with. */
export const decodeFile = (file: FileContent): string => decodeText(toFileBytes(file))

/** These are rules rather than a statistical detector's guess, which can garble a name unnoticed (decision 27). */
export function encodingOf(bytes: Uint8Array): string {
  const marked = getBOMEncoding(bytes)
  if (marked !== null) return marked
  // In UTF-16, one byte of an ASCII character is zero.
  if (bytes[0] === 0) return 'utf-16be'
  if (bytes[1] === 0) return 'utf-16le'
  return tryDecodeUtf8(bytes) === null ? 'windows-1252' : 'utf-8'
}
