import { compare, valid } from '@renovatebot/pep440'
import { sha256 as hash } from '@noble/hashes/sha2.js'
import { toHex } from '../../lib/bytes.ts'
import { computeRequirementsKey, type DeclaredPackages } from './declared-packages.ts'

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

/** A package that stays in the sandbox's version for one package list. `list`: a hash of that list. */
interface Kept {
  name: string
  list: string
  reason: string
}

const HEAD = `# Python packages of this project that the sandbox does not have, as they were fetched first. Kept with the project, it runs
# with the same ones everywhere. Without this file, the newest that fit are fetched again.
`
const LINE = /^(?<name>[a-z0-9-]+)==(?<version>\S+) --hash=sha256:(?<sha256>[0-9a-f]{64})\s*$/gm

/**
 * pip reads this line as a comment. Locks from before source archives were supported say `without`, so their packages
 * are looked up again.
 */
const MISSING = /^# lacking (?<name>[a-z0-9-]+)(?<specifier>\S*): (?<reason>.+)$/gm

const KEPT = /^# kept (?<name>[a-z0-9-]+) for list (?<list>[0-9a-f]+): (?<reason>.+)$/gm

/** The number of the first line that is neither a pin nor a comment; 0 if there is none. */
export const findDamagedLine = (text: string): number =>
  text.split(/\r?\n/).findIndex(
    (line) =>
      line
        .replace(LINE, '')
        .replace(/^\s*#.*/, '')
        .trim() !== '',
  ) + 1

const idOf = (declared: DeclaredPackages): string =>
  toHex(hash(new TextEncoder().encode(computeRequirementsKey(declared)))).slice(0, 12)

export const formatPin = ({ name, version, sha256 }: Pin): string => `${name}==${version} --hash=sha256:${sha256}\n`

/** The name of a pinned package in Lab.packages. */
export const formatPinKey = ({ name, version, sha256 }: Pin): string => `${name}-${version}-${sha256.slice(0, 12)}`

/** The packages with which a project has been run: a requirements file with hashes, beside the Compose file. */
export class Lock {
  readonly #pins: Pin[]
  readonly #missing: Missing[]
  readonly #kept: Kept[]
  isChanged = false

  constructor(written: string) {
    const text = written.replaceAll('\r', '')
    this.#pins = [...text.matchAll(LINE)].map(({ groups }) => ({ ...groups }) as unknown as Pin)
    this.#missing = [...text.matchAll(MISSING)].map(({ groups }) => ({ ...groups }) as unknown as Missing)
    this.#kept = [...text.matchAll(KEPT)].map(({ groups }) => ({ ...groups }) as unknown as Kept)
  }

  /** The newest first, as the index would offer them. */
  of(name: string): readonly Pin[] {
    return this.#pins
      .filter((pin) => pin.name === name)
      .sort((a, b) => compare(valid(b.version) ?? '0', valid(a.version) ?? '0'))
  }

  add(pin: Pin): void {
    if (this.#pins.some(({ sha256 }) => sha256 === pin.sha256)) return
    this.#pins.push(pin)
    this.isChanged = true
  }

  /** Returns why the package is missing; undefined if it has not been looked up yet. */
  missing(name: string, specifier: string): string | undefined {
    return this.#missing.find((missing) => missing.name === name && missing.specifier === specifier)?.reason
  }

  addMissing(missing: Missing): void {
    this.#missing.push(missing)
    this.isChanged = true
  }

  /**
   * The packages whose required version has turned out not to run with the rest of a list, each with the reason.
   * Finding that out again would need the index.
   */
  keptFor(declared: DeclaredPackages): Map<string, string> {
    const id = idOf(declared)
    return new Map(this.#kept.filter(({ list }) => list === id).map(({ name, reason }) => [name, reason]))
  }

  keep(declared: DeclaredPackages, reasons: ReadonlyMap<string, string>): void {
    const known = this.keptFor(declared)
    for (const [name, reason] of reasons) {
      if (known.has(name)) continue
      this.#kept.push({ name, list: idOf(declared), reason: reason.replaceAll(/\s+/g, ' ') })
      this.isChanged = true
    }
  }

  text(): string {
    const lines = [
      ...this.#pins.map(formatPin),
      ...this.#missing.map(({ name, specifier, reason }) => `# lacking ${name}${specifier}: ${reason}\n`),
      ...this.#kept.map(({ name, list, reason }) => `# kept ${name} for list ${list}: ${reason}\n`),
    ]
    return HEAD + lines.sort().join('')
  }
}
