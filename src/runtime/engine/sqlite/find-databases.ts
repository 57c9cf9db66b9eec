import type { FileViews } from '../../../contract/process.ts'
import { sameBytes } from '../../../lib/bytes.ts'

const HEADER = new TextEncoder().encode('SQLite format 3\0')
/** A file with such a name is listed even without the header, because it may be new or damaged. */
const USUAL_NAME = /\.(db|sqlite)3?$/i
/** The endings of a database's files. SQLite rebuilds the index of a write-ahead log, `-shm`, when it is missing. */
const ENDINGS = ['', '-journal', '-wal']

/** The most files that one inspection reads, and the most bytes of all of them. */
const MAX = { files: 20, megabytes: 32 }
export const MAX_BYTES = MAX.megabytes * 1024 * 1024

export interface SqliteFile {
  path: string
  /** The file and its journal, by the endings of their names. */
  parts: [ending: string, bytes: Uint8Array][]
}

export interface FoundDatabases {
  readable: SqliteFile[]
  refused: { name: string; tables: []; error: string }[]
  /** A sentence on the files that are in neither list; '' if there are none. */
  omitted: string
}

/** Finds the SQLite databases among a container's files, in the order of their paths. */
export function findDatabases(files: FileViews): FoundDatabases {
  const paths = [...files]
    .filter(([path, bytes]) => USUAL_NAME.test(path) || sameBytes(bytes.subarray(0, HEADER.length), HEADER))
    .map(([path]) => path)
    .sort()
  const omitted = paths.length > MAX.files ? `Only the first ${MAX.files} of ${paths.length} files are listed.` : ''
  const found: FoundDatabases = { readable: [], refused: [], omitted }
  let room = MAX_BYTES
  for (const path of paths.slice(0, MAX.files)) {
    const endings = ENDINGS.filter((ending) => files.has(path + ending))
    const file: SqliteFile = { path, parts: endings.map((ending) => [ending, files.get(path + ending)!]) }
    if (sizeOf(file) > room) {
      const error = `it is too large: the panel reads at most ${MAX.megabytes} MB of a service's files`
      found.refused.push({ name: path, tables: [], error })
    } else {
      room -= sizeOf(file)
      found.readable.push(file)
    }
  }
  return found
}

export const sizeOf = ({ parts }: SqliteFile): number => parts.reduce((sum, [, bytes]) => sum + bytes.length, 0)
