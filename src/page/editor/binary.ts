import { computeBinarySize, type BinaryFile } from '../../contract/files.ts'
import { plural } from '../../lib/plural.ts'

/** File formats by their first bytes, in hex. */
const BEGINNINGS: readonly (readonly [RegExp, string])[] = [
  [/^53514c69746520666f726d6174203300/, 'a SQLite database'],
  [/^89504e470d0a1a0a/, 'a PNG image'],
  [/^ffd8ff/, 'a JPEG image'],
  [/^47494638/, 'a GIF image'],
  [/^25504446/, 'a PDF document'],
  [/^504b0304/, 'a ZIP archive'],
  [/^1f8b/, 'a gzip archive'],
  [/^934e554d5059/, 'a NumPy array'],
  [/^80[02345]./, 'a Python pickle'],
]

/** Returns a description such as "a SQLite database, 12 kB". */
export function describeBinary(file: BinaryFile): string {
  const hex = Array.from(atob(file.base64.slice(0, 32)), (character) =>
    character.charCodeAt(0).toString(16).padStart(2, '0'),
  ).join('')
  const kind = BEGINNINGS.find(([beginning]) => beginning.test(hex))?.[1] ?? 'a file that is not UTF-8 text'
  return `${kind}, ${sizeText(computeBinarySize(file))}`
}

function sizeText(bytes: number): string {
  if (bytes < 1000) return plural(bytes, 'byte')
  return bytes < 1e6 ? `${Math.round(bytes / 1000)} kB` : `${(bytes / 1e6).toFixed(1)} MB`
}
