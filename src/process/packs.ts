import { findPack, REMOVED_MODULES } from '../contract/packs.ts'
import { packFile, type OptionalFiles } from './image.ts'
import type { Instance } from './instance.ts'
import type { Library } from './linker.ts'
import { OverflowWatch, type WatchedLoop } from './overflow-watch.ts'
import { installPackages } from './packages.ts'

/** What a program's packs have changed outside its memory and its own files, as plain data. */
export interface PacksState {
  installed: readonly string[]
  libraries: readonly Library[]
  loops: readonly WatchedLoop[]
}

export const NO_PACKS: PacksState = { installed: [], libraries: [], loops: [] }

/** The archives that have been fetched from each image, by the name of the pack. */
const fetched = new WeakMap<OptionalFiles, Map<string, Uint8Array>>()

/** The packs of the program that runs in one interpreter (decision 15). */
export class Packs {
  readonly #instance: Instance
  readonly #archives: Map<string, Uint8Array>
  readonly #overflows: OverflowWatch
  #installed: readonly string[] = []
  /** The interpreter in which packs are installed. A forked child has the files of another. */
  ownerOfFiles: Instance

  constructor(instance: Instance) {
    const { optional } = instance.image
    this.#instance = this.ownerOfFiles = instance
    this.#archives = fetched.get(optional) ?? new Map<string, Uint8Array>()
    fetched.set(optional, this.#archives)
    this.#overflows = new OverflowWatch(instance.module)
    instance.linker.reserve()
  }

  async fetch(name: string): Promise<void> {
    if (!this.#archives.has(name)) this.#archives.set(name, await this.#instance.image.optional.bytes(fileOf(name)))
  }

  /** Installs a pack's files, and returns their folder. In the page, the pack has to be fetched first. */
  install(name: string): string {
    const { image, files, module } = this.ownerOfFiles
    const archive = this.#archives.get(name) ?? image.optional.bytesNow?.(fileOf(name))
    if (!archive) throw new Error(`${name} has not been fetched`)
    this.#archives.set(name, archive)
    if (!this.#installed.includes(name)) this.#installed = [...this.#installed, name]
    let folders: string[] = []
    files.aside(() => {
      folders = installPackages(module.FS, { [name]: archive })
    })
    return folders[0]!
  }

  watch(loop: WatchedLoop): void {
    this.#overflows.add(loop)
  }

  get state(): PacksState {
    return { installed: this.#installed, libraries: this.#instance.linker.libraries, loops: this.#overflows.loops }
  }

  /** The memory has to be restored afterwards, unless the state has no libraries. */
  restore({ installed, libraries, loops }: PacksState): void {
    this.#overflows.clear()
    this.#installed = []
    for (const name of installed) this.install(name)
    this.#instance.linker.restore(libraries)
    for (const loop of loops) this.#overflows.add(loop)
  }
}

function fileOf(name: string): string {
  if (!findPack(name) && name !== REMOVED_MODULES) throw new Error(`there is no pack ${name}`)
  return packFile(name)
}
