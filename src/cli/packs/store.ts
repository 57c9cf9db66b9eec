import fs from 'node:fs'
import path from 'node:path'
import { sha256, writeAtomic } from '../system/files.ts'
import { PACK_ENDING } from '../../contract/packs.ts'
import { PACKS, type Pack } from '../../lab/packages/packs.ts'
import { UsageError } from '../errors.ts'
import { metadataIn } from '../../lab/packages/wheel.ts'
import type { Stored } from '../packages/store.ts'
import { PACKAGES } from '../sandbox/places.ts'

/** The npm package with the interpreter that each pack brings. It has to be the one in package-lock.json. */
export const ENGINE = {
  version: '314.0.7',
  integrity: 'sha512-0YvXxEhfEdpLfb/XkM2BFAeMROq0iMUX2bzzH9pOttyMcWkwq+HbE5uyuGD82LN7y2q+SNvi/6V5JEsOlD2R1A==',
}

/** Raise it when the same wheel gives another archive (archive.ts), because equal names have to mean equal bytes. */
const FORMAT = 1

/**
 * A pack's name in Lab.packages. A pack that another version of Faultline has made has another name, so it counts as
 * absent.
 */
export const keyOf = ({ name, version, sha256: wheel }: Pack): string =>
  `${name}-${version}-${sha256(`${wheel} ${ENGINE.integrity} ${FORMAT}`).slice(0, 12)}${PACK_ENDING}`

/** The packs that this machine has opted into. */
export class PackStore {
  readonly #folder: string | null
  readonly #read = new Map<string, Stored>()

  /** `folder` is null where no packs may be used. */
  constructor(folder: string | null = PACKAGES) {
    this.#folder = folder
  }

  has(pack: Pack): boolean {
    return this.#folder !== null && fs.existsSync(this.#fileOf(pack))
  }

  /** The names in Lab.packages of those that are here. */
  keys(): string[] {
    return PACKS.filter((pack) => this.has(pack)).map(keyOf)
  }

  /** Returns a pack; undefined if there is none of this name, or it is not here. */
  get(name: string): Stored | undefined {
    const pack = PACKS.find((one) => one.name === name)
    if (!pack || !this.has(pack)) return undefined
    if (!this.#read.has(name)) this.#read.set(name, this.#load(pack))
    return this.#read.get(name)
  }

  #load(pack: Pack): Stored {
    const archive = new Uint8Array(fs.readFileSync(this.#fileOf(pack)))
    try {
      return { ...metadataIn(archive), key: keyOf(pack), archive, sha256: pack.sha256 }
    } catch {
      throw new UsageError(
        `${this.#fileOf(pack)} is damaged. Fetch it again: npx faultline pack remove ${pack.name}, then npx faultline pack add ${pack.name}`,
      )
    }
  }

  all(): Stored[] {
    return PACKS.flatMap(({ name }) => this.get(name) ?? [])
  }

  add(pack: Pack, archive: Uint8Array): void {
    writeAtomic(this.#fileOf(pack), archive)
  }

  remove(pack: Pack): void {
    fs.rmSync(this.#fileOf(pack), { force: true })
  }

  #fileOf(pack: Pack): string {
    return path.join(this.#folder!, `${keyOf(pack)}.zip`)
  }
}
