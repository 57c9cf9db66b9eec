import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js'
import { analyse } from 'chardet'
import { concat } from '../lib/bytes.ts'
import { toFileBytes, type FileContent } from './files.ts'

/**
 * [R3] Decodes a file that an editor, a spreadsheet or PowerShell has saved. The text has no byte order mark. The
 * library's decoder is the browser's own, and replaces Node's, which misreads Windows-1252 in some versions.
 */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes, encodingOf(bytes))

/** Decodes a file of a project, which keeps the bytes that it was saved with. */
export const decodeFile = (file: FileContent): string => decodeText(toFileBytes(file))

/** chardet gives UTF-8 this confidence when nothing speaks for it or against it. */
const NO_EVIDENCE = 10

/** chardet recognises Unicode reliably, but a few names are too little for it to tell code pages apart (decision 27). */
export const encodingOf = (bytes: Uint8Array): string =>
  analyse(sampleOf(bytes)).find(({ name, confidence }) => /^UTF-(8|16)/.test(name) && confidence > NO_EVIDENCE)?.name ??
  'windows-1252'

/** chardet needs a second for 3 MB. It gets the opening of the file, and the first stretch that is not ASCII. */
function sampleOf(bytes: Uint8Array): Uint8Array {
  let at = 0
  while (at < bytes.length && bytes[at]! < 0x80) at++
  return concat([bytes.subarray(0, Math.min(at, 32)), bytes.subarray(at, at + 4096)])
}
