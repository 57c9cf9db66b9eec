import { outOfMemory, rethrowMachineFailure } from '../contract/machine-failure.ts'
import { CODE_FILE, type ProcessSpec } from '../contract/process.ts'
import { mayFork } from './fork/process-tree.ts'
import type { Machine } from './machine.ts'
import { makeImportImage, type ImportImage, type ImportRequest } from './make-import-image.ts'
import type { Cache } from './memory-budget.ts'
import type { MachinePool } from './pool.ts'
import { chooseMemoryImage, type Preloaded } from './preloaded.ts'
import { getTopLevelName, listSources } from './program-sources.ts'
import { findSlowImports, listShadowingNames, SLOW_LIBRARIES } from './slow-imports.ts'

/** Every container has these, and many libraries read them. */
const USUAL_VARIABLES = ['HOME', 'LANG']

/**
 * [P36] Gives each program a machine on which its slow libraries are already imported (decision 24). An image is made
 * for the first program with a set of imports. That program starts from the image too, so nothing depends on which
 * came first.
 */
export class ImportImages implements Cache {
  readonly #pool: MachinePool
  /** The most recently used is last. */
  readonly #images = new Map<string, ImportImage>()
  /** The variables that any image so far has read. */
  readonly #variables = new Set<string>()
  #bytes = 0

  private constructor(pool: MachinePool) {
    this.#pool = pool
    pool.budget.add(this, 'images')
  }

  get bytes(): number {
    return this.#bytes
  }

  /** The latest image stays, because its program is about to start. */
  dropOne(): boolean {
    const [oldest, ...others] = this.#images.keys()
    return others.length > 0 && this.#drop(oldest!)
  }

  /** All factories of a pool share its images. */
  static of(pool: MachinePool): ImportImages {
    if (!ofPools.has(pool)) ofPools.set(pool, new ImportImages(pool))
    return ofPools.get(pool)!
  }

  /** Synchronous if a machine is idle and the image has been used before. */
  take(spec: ProcessSpec): Machine | Promise<Machine> {
    const base = chooseMemoryImage(spec)
    const request = this.#pool.snapshot && buildImportRequest(spec)
    return request ? this.#takeFor(spec, base, request) : this.#pool.takeWith(base)
  }

  /** Everything in a program's files that decides its machine, if one with the same imports has been started. */
  describeChoice(spec: ProcessSpec): unknown {
    return [chooseMemoryImage(spec), findSlowImports(spec), findMentioned(spec, [...this.#variables])]
  }

  #takeFor(spec: ProcessSpec, base: Preloaded, request: ImportRequest): Machine | Promise<Machine> {
    const key = JSON.stringify([base, { ...request, packages: Object.keys(request.packages) }])
    const use = (image: ImportImage): Machine | Promise<Machine> => {
      this.#keep(key, image)
      if (!image.extension || mayInterfere(spec, image)) return this.#pool.takeWith(base)
      const read = pickVariables(spec, image.variables)
      if (Object.keys(read).length === 0) return this.#pool.takeExtended(image.extension)
      return this.#takeFor(spec, base, { ...request, env: { ...request.env, ...read } })
    }
    const known = this.#images.get(key)
    return known ? use(known) : this.#make(key, base, request).then(use)
  }

  async #make(key: string, base: Preloaded, request: ImportRequest): Promise<ImportImage> {
    for (;;) {
      const machine = await this.#pool.takeWith(base)
      const { image } = machine.instance
      const missing = request.archives.filter((archive) => image.rare[archive] === null)
      const fetching = [...missing.map(image.fetchRare), ...request.packs.map((name) => machine.packs.fetch(name))]
      const errors = (await Promise.allSettled(fetching)).flatMap((one) =>
        one.status === 'rejected' ? [one.reason as unknown] : [],
      )
      const made = this.#images.get(key)
      if (made || errors.length > 0) {
        this.#pool.give(machine)
        errors.forEach(rethrowMachineFailure)
        // The site was built without the file. The program's own import says so.
        return made ?? UNAVAILABLE
      }
      const result = this.#makeOn(machine, request)
      if (result) return this.#keep(key, result)
      await image.pieces?.waitForMissed()
    }
  }

  /** Returns null if the imports need a piece of an archive that has not arrived yet. */
  #makeOn(machine: Machine, request: ImportRequest): ImportImage | null {
    const { instance } = machine
    try {
      const made = makeImportImage(machine, request)
      if (instance.heap.wasRefused) throw outOfMemory()
      machine.memory = made.extension?.image ?? machine.memory
      this.#pool.give(machine)
      return instance.missed ? null : made
    } catch (error) {
      this.#pool.discard(machine)
      if (instance.missed && !instance.heap.wasRefused) return null
      throw error
    }
  }

  #keep(key: string, image: ImportImage): ImportImage {
    if (image === UNAVAILABLE) return image
    for (const name of image.variables) this.#variables.add(name)
    this.#drop(key)
    this.#images.set(key, image)
    this.#bytes += sizeOf(image)
    this.#pool.budget.makeRoom('images')
    return image
  }

  #drop(key: string): boolean {
    this.#bytes -= sizeOf(this.#images.get(key) ?? UNAVAILABLE)
    return this.#images.delete(key)
  }
}

const ofPools = new WeakMap<MachinePool, ImportImages>()

const UNAVAILABLE: ImportImage = { extension: null, variables: [], modules: [] }

const sizeOf = ({ extension }: ImportImage): number => extension?.ownBytes ?? 0

/** Returns null if the program has no slow imports, or if its libraries are patched when its process is set up. */
function buildImportRequest(spec: ProcessSpec): ImportRequest | null {
  const { older = [], pins, packages = {} } = spec
  if (older.length > 0 || pins || mayFork(spec) || changesImports(spec)) return null
  const modules = findSlowImports(spec)
  if (modules.length === 0) return null
  const libraries = [...new Set(modules.map(getTopLevelName))].map((name) => SLOW_LIBRARIES[name]!)
  return {
    modules,
    env: pickVariables(spec, USUAL_VARIABLES),
    packages,
    mayDraw: libraries.some(({ drawsPrivateKey }) => drawsPrivateKey),
    archives: [...new Set(libraries.flatMap(({ archive }) => archive ?? []))],
    packs: libraries.flatMap(({ pack }) => pack ?? []),
  }
}

/** Whether the time zone, or the warnings that an import gives, may differ from those of an image. */
const changesImports = ({ env }: ProcessSpec): boolean =>
  !/^:?((Etc\/)?UTC)?$/.test(env['TZ'] ?? '') || Boolean(env['PYTHONWARNINGS'] || env['PYTHONDEVMODE'])

const pickVariables = ({ env }: ProcessSpec, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.filter((name) => Object.hasOwn(env, name)).map((name) => [name, env[name]!]))

/** Whether the program has a module of the same name as an imported one, or may set a variable that the imports read. */
function mayInterfere(spec: ProcessSpec, { variables, modules }: ImportImage): boolean {
  const own = listShadowingNames(listSources(spec))
  if (modules.some((name) => own.has(name))) return true
  return findMentioned(spec, variables).length > 0
}

function findMentioned(spec: ProcessSpec, variables: readonly string[]): string[] {
  const sources = listSources(spec, CODE_FILE)
  return variables.filter((name) => sources.some(([, text]) => text.includes(name)))
}
