import fs from 'node:fs'
import path from 'node:path'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { unzipSync } from 'fflate'
import { listFiles } from '../../src/node/system/files.ts'

/** Searches a site for the lines of solutions. It reads the lessons' files itself, without the loader's help. */
const IS_SECRET = /(^|\/)(solution\/|reviews\/|mutants\/.*\.(py|diff)$|solution\.diff$|wrong\/)/

/** The earlier starters and checks in an archive, which learners have had. It also holds solutions. */
function readPublished(archive: string): string {
  const entries = archive
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  const objects = new Map(entries.filter((entry) => Array.isArray(entry)) as [string, unknown][])
  return entries
    .flatMap(({ type, sitting, start, checks }) => (type === 'edition' && !sitting ? [start, checks] : []))
    .flatMap((folder) => Object.values(objects.get(folder) ?? {}).map((file) => objects.get(file)))
    .filter((file) => typeof file === 'string')
    .join('\n')
}

/**
 * The lines that only the solutions, mutants, reviews and repairs of these lessons have. Of each, it returns the longest piece
 * that JSON leaves as it is.
 */
export function secretLines(folders: readonly string[]): string[] {
  const files = [...folders, 'sandbox-templates'].flatMap((folder) =>
    listFiles(folder).map((name) => {
      const text = fs.readFileSync(path.join(folder, name), 'utf8')
      return { name, text: name.endsWith('editions.jsonl') ? readPublished(text) : text }
    }),
  )
  const open = files.flatMap(({ name, text }) => (IS_SECRET.test(name) ? [] : [text])).join('\n')
  const pieces = files
    .filter(({ name }) => IS_SECRET.test(name))
    .flatMap(({ text }) => text.split('\n'))
    .filter((line) => !/^\W*(import|from) /.test(line))
    .map((line) =>
      line
        .replace(/^[+-]/, '')
        .split(/["\\]/)
        .toSorted((a, b) => b.length - a.length)[0]!
        .trim(),
    )
  return [...new Set(pieces)].filter((piece) => piece.length >= 36 && !open.includes(piece))
}

/** Returns "FILE: LINE" for each of the lines in a file, or in anything that it unpacks to. */
export function foundIn(name: string, content: string | Uint8Array, lines: readonly string[]): string[] {
  const bytes = Buffer.from(content)
  const magic = bytes.toString('latin1', 0, 4)
  // A piece of the sandbox's archives has whole files without compression, but may lack the zip's directory.
  if (magic === 'PK\x03\x04' && !name.includes('sandbox/pieces/'))
    return Object.entries(unzipSync(bytes)).flatMap(([inner, file]) => foundIn(`${name}/${inner}`, file, lines))
  if (magic.startsWith('\x1f\x8b\x08')) return foundIn(`${name}/gunzip`, gunzipSync(bytes, PIECES), lines)
  if (name.endsWith('.br')) return foundIn(`${name}/unbrotli`, brotliDecompressSync(bytes), lines)
  return lines.filter((line) => bytes.includes(line)).map((line) => `${name}: ${line}`)
}

/** A large file may be cut into pieces, the first of which then ends early. */
const PIECES = { finishFlush: 2 }
