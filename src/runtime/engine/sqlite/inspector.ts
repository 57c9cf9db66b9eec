import type { FileViews, ProcessFactory } from '../../../contract/process.ts'
import { isSameTable, type DatabaseContents, type TableChoice } from '../../../contract/table-inspection.ts'
import { sameBytes } from '../../../lib/bytes.ts'
import { findDatabases, MAX_BYTES, sizeOf, type SqliteFile } from './find-databases.ts'
import { readDatabases } from './reader.ts'

interface Reading {
  files: SqliteFile[]
  choice: TableChoice
  /** null if the files defeated the reader. That is kept too, so that they do not hold up the lab again and again. */
  contents: DatabaseContents | null
}

const NOTHING: DatabaseContents = { databases: [], selected: null }

/**
 * [J44] Reads the SQLite files of a run's processes. The log does not tell when they change, so the page asks again and
 * again. An interpreter runs only if the bytes or the choice differ from the last time.
 */
export class SqliteInspector {
  readonly #factory: ProcessFactory
  /** By process. The most recently read is last. */
  readonly #readings = new Map<string, Reading>()

  constructor(factory: ProcessFactory) {
    this.#factory = factory
  }

  async inspect(process: string, files: FileViews, choice: TableChoice): Promise<DatabaseContents> {
    const { readable, refused, omitted } = findDatabases(files)
    const contents = readable.length === 0 ? NOTHING : await this.#read(process, readable, choice)
    if (contents === null) throw new Error('its SQLite files need too much time or memory to read.')
    const { databases, selected } = contents
    return { databases: [...databases, ...refused], selected, ...(omitted && { notice: omitted }) }
  }

  /** Frees the copies of a run that has ended. */
  forget(): void {
    this.#readings.clear()
  }

  async #read(process: string, live: SqliteFile[], choice: TableChoice): Promise<DatabaseContents | null> {
    const last = this.#readings.get(process)
    if (last && isSameTable(last.choice, choice) && areSameFiles(last.files, live)) return last.contents
    const files = live.map(({ path, parts }): SqliteFile => ({
      path,
      parts: parts.map(([ending, bytes]) => [ending, bytes.slice()]),
    }))
    const contents = await readDatabases(this.#factory, files, choice)
    this.#keep(process, { files, choice, contents })
    return contents
  }

  #keep(process: string, reading: Reading): void {
    this.#readings.delete(process)
    this.#readings.set(process, reading)
    const keptBytes = () =>
      [...this.#readings.values()].flatMap(({ files }) => files).reduce((sum, file) => sum + sizeOf(file), 0)
    for (const oldest of this.#readings.keys()) if (keptBytes() > 2 * MAX_BYTES) this.#readings.delete(oldest)
  }
}

const areSameFiles = (a: SqliteFile[], b: SqliteFile[]): boolean =>
  a.length === b.length && a.every((file, i) => isSameFile(file, b[i]!))

const isSameFile = (a: SqliteFile, b: SqliteFile): boolean =>
  a.path === b.path &&
  a.parts.length === b.parts.length &&
  a.parts.every(([ending, bytes], i) => ending === b.parts[i]![0] && sameBytes(bytes, b.parts[i]![1]))
