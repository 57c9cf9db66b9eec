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

/** The name of a pinned package in Lab.packages. */
export const keyOf = ({ name, version, sha256 }: Pin): string => `${name}-${version}-${sha256.slice(0, 12)}`

/** The packages with which a project has been run: a requirements file with hashes, beside the Compose file. */
export class Lock {
  readonly #pins: Pin[]
  readonly #missing: Missing[]
  isChanged = false

  constructor(written: string) {
    const text = written.replaceAll('\r', '')
    this.#pins = [...text.matchAll(LINE)].map(({ groups }) => ({ ...groups }) as unknown as Pin)
    this.#missing = [...text.matchAll(MISSING)].map(({ groups }) => ({ ...groups }) as unknown as Missing)
  }

  of(name: string): readonly Pin[] {
    return this.#pins.filter((pin) => pin.name === name)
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

  text(): string {
    const lines = [
      ...this.#pins.map(formatPin),
      ...this.#missing.map(({ name, specifier, reason }) => `# lacking ${name}${specifier}: ${reason}\n`),
    ]
    return HEAD + lines.sort().join('')
  }
}
