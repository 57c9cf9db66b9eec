import fs from 'node:fs'
import path from 'node:path'
import { listFiles, sha256File } from '../../../src/node/system/files.ts'
import { matches } from '../places.ts'

/** The runner writes these, so they are no job's input. */
export const SAVED = { durations: 'tools/testing/durations.json', passed: 'tools/testing/passed.json' }

/** A file, or a folder if it ends with a slash. Both are relative to the project's root. */
export type Place = string

export const contains = (place: Place, file: string): boolean =>
  place.endsWith('/') ? file.startsWith(place) : file === place

/** The project's files as they were when this object was made, without those that Git ignores. It needs no history. */
export class ProjectFiles {
  readonly root: string
  readonly names: string[]
  readonly #states: Map<string, { modified: number | undefined; hash: string }>
  readonly #byFolder = new Map<Place, string[]>()

  constructor(root: string) {
    this.root = root
    const lines = fs.readFileSync(path.join(root, '.gitignore'), 'utf8').split(/\/?\r?\n/)
    const ignored = ['.git', ...Object.values(SAVED), ...lines.filter(Boolean)]
    this.names = listFiles(root, (name) =>
      ignored.some((pattern) =>
        matches(pattern.replace(/^\//, ''), pattern.includes('/') ? name : path.posix.basename(name)),
      ),
    )
    this.#states = new Map(
      this.names.map((file) => [file, { modified: this.#modified(file), hash: sha256File(path.join(root, file)) }]),
    )
    for (const file of this.names)
      for (const { index } of file.matchAll(/\//g)) {
        const folder = file.slice(0, index + 1)
        if (!this.#byFolder.get(folder)?.push(file)) this.#byFolder.set(folder, [file])
      }
  }

  has(place: Place): boolean {
    return this.#states.has(place) || this.#byFolder.has(place)
  }

  in(place: Place): string[] {
    return this.#states.has(place) ? [place] : (this.#byFolder.get(place) ?? [])
  }

  read(file: string): string {
    return fs.readFileSync(path.join(this.root, file), 'utf8')
  }

  hash(file: string): string {
    return this.#states.get(file)!.hash
  }

  /** Lists the files that have been written or removed since. */
  touched(): string[] {
    return this.names.filter((file) => this.#modified(file) !== this.#states.get(file)!.modified)
  }

  #modified(file: string): number | undefined {
    return fs.statSync(path.join(this.root, file), { throwIfNoEntry: false })?.mtimeMs
  }
}
