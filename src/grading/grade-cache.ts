import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import type { Grade } from './grader.ts'

/**
 * Stores grades by the digest of what they depend on. Equal files are graded only once, and a killed run continues
 * where it stopped.
 */
export class GradeCache<T = Grade> {
  readonly #dir: string

  /** Another `folder` holds something else that depends on the same, such as the places of mistakes. */
  constructor(out: string, folder = 'graded') {
    this.#dir = path.join(out, folder)
  }

  async get(key: string): Promise<T | null> {
    try {
      return JSON.parse(await readFile(this.#file(key), 'utf8')) as T
    } catch {
      return null
    }
  }

  /** Writes the whole grade or nothing, even if the machine goes down. */
  async put(key: string, grade: T): Promise<void> {
    await mkdir(this.#dir, { recursive: true })
    const written = `${this.#file(key)}.${process.pid}.tmp`
    await writeFile(written, JSON.stringify(grade))
    await rename(written, this.#file(key))
  }

  #file(key: string): string {
    return path.join(this.#dir, `${key}.json`)
  }
}
