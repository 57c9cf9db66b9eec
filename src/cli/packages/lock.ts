import { readFile, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { isInstalled } from '../../course/lesson/built-in.ts'
import { messageOf } from '../../lib/error-message.ts'

/** A wheel of the package index. Its hash identifies it on every machine. */
export interface Pin {
  name: string
  version: string
  sha256: string
}
/** A package for which the index had no version that runs in the sandbox. */
interface Missing {
  name: string
  specifier: string
  reason: string
}

const NAME = 'faultline.lock'
const HEAD = `# Python packages of this project that the sandbox does not have, as they were fetched first. Kept with the project, it runs
# with the same ones everywhere. Without this file, the newest that fit are fetched again.
`
const LINE = /^(?<name>[a-z0-9-]+)==(?<version>\S+) --hash=sha256:(?<sha256>[0-9a-f]{64})\s*$/gm

/**
 * pip reads this line as a comment. Locks from before source archives were supported say `without`, so their packages
 * are looked up again.
 */
const MISSING = /^# lacking (?<name>[a-z0-9-]+)(?<specifier>\S*): (?<reason>.+)$/gm

export const formatPin = ({ name, version, sha256 }: Pin): string => `${name}==${version} --hash=sha256:${sha256}\n`

/** The packages with which a project has been run: a requirements file with hashes, beside the Compose file. */
export class ProjectLock {
  readonly #file: string | null
  readonly #pins: Pin[]
  readonly #missing: Missing[]
  #isNew = false

  private constructor(file: string | null, text: string) {
    this.#file = file
    this.#pins = [...text.matchAll(LINE)].map(({ groups }) => ({ ...groups }) as unknown as Pin)
    this.#missing = [...text.matchAll(MISSING)].map(({ groups }) => ({ ...groups }) as unknown as Missing)
  }

  /** `dir` is null for a project without a folder. Its packages are chosen again each time. */
  static async read(dir: string | null): Promise<ProjectLock> {
    const file = dir === null ? null : path.join(dir, NAME)
    const text = file === null ? '' : await readFile(file, 'utf8').catch(() => '')
    return new ProjectLock(file, text.replaceAll('\r', ''))
  }

  of(name: string): readonly Pin[] {
    return this.#pins.filter((pin) => pin.name === name)
  }

  add(pin: Pin): void {
    if (this.#pins.some(({ sha256 }) => sha256 === pin.sha256)) return
    this.#pins.push(pin)
    this.#isNew = true
  }

  /** Returns why the package is missing; undefined if it has not been looked up yet. */
  missing(name: string, specifier: string): string | undefined {
    return this.#missing.find((missing) => missing.name === name && missing.specifier === specifier)?.reason
  }

  addMissing(missing: Missing): void {
    this.#missing.push(missing)
    this.#isNew = true
  }

  /** Returns an error message if the folder cannot be written. */
  async save(): Promise<string | null> {
    if (!this.#isNew || this.#file === null || isInstalled(this.#file)) return null
    this.#isNew = false
    const lines = [
      ...this.#pins.map(formatPin),
      ...this.#missing.map(({ name, specifier, reason }) => `# lacking ${name}${specifier}: ${reason}\n`),
    ]
    const text = HEAD + lines.sort().join('')
    const draft = `${this.#file}.${process.pid}.faultline-tmp`
    try {
      await writeFile(draft, text)
      await rename(draft, this.#file)
      return null
    } catch (error) {
      return `${this.#file} cannot be written, so another machine may get other versions: ${messageOf(error)}`
    }
  }
}
