import { hashWords, type WordHash } from '../lib/hash-words.ts'
import { captureFiles, restoreFiles, type FilesCheckpoint } from './filesystem.ts'
import { LAZY_ARCHIVES, type EmscriptenModule, type LazyArchive } from './image.ts'
import type { Machine } from './machine.ts'
import { changedRuns, writeMemory, type MemoryImage } from './memory-image.ts'
import { growProxyTable, proxyTableLength } from './js-proxy-table.ts'
import type { PacksState } from './packs.ts'
import { getWasmTableLength } from './restore-snapshot.ts'

/** An interpreter as plain data, for another engine (SPEC C5). */
export interface SavedInterpreter {
  /** The hash of the image from which it started. A browser may have made its own. */
  image: string
  size: number
  /** The memory that differs from the image. */
  changed: [offset: number, bytes: Uint8Array][]
  /** The lengths of its tables of JavaScript values and of functions. */
  references: number
  functions: number
  /** The archives from which it may go on importing. */
  rare: LazyArchive[]
  packs: PacksState
  files: FilesCheckpoint
}

const NO_IMAGE: MemoryImage = { size: 0, tablePlaces: 0, head: new Uint8Array(), runs: [] }

/** Another engine makes its own import images, whose unused bytes may differ. So they count as changes. */
const baseOf = ({ imported, memory }: Machine): MemoryImage => imported?.base ?? memory ?? NO_IMAGE

/** The result has views of the live memory, so it is valid only until the interpreter runs again. */
export function saveInterpreter(machine: Machine): SavedInterpreter {
  const { module, image } = machine.instance
  const heap = module.HEAPU8
  return {
    image: hashOf(baseOf(machine)),
    size: machine.instance.heap.size,
    changed: changedRuns(baseOf(machine), heap).map(({ begin, end }) => [begin, heap.subarray(begin, end)]),
    references: proxyTableLength(module),
    functions: usedPlaces(module),
    rare: LAZY_ARCHIVES.filter((archive) => image.rare[archive] !== null),
    packs: machine.packs.state,
    files: captureFiles(module.FS),
  }
}

/** Fetches what the interpreter had fetched. */
export async function prefetchInterpreterFiles(
  { instance: { image }, packs }: Machine,
  saved: SavedInterpreter,
): Promise<void> {
  const { rare } = saved
  await Promise.all(saved.packs.installed.map((name) => packs.fetch(name)))
  await Promise.all(rare.filter((archive) => image.rare[archive] === null).map((archive) => image.fetchRare(archive)))
}

/** Throws if the machine cannot take the state. */
export function loadInterpreter(machine: Machine, saved: SavedInterpreter): void {
  const { module } = machine.instance
  if (saved.image !== hashOf(baseOf(machine))) throw new Error('the interpreter started from another image')
  if (saved.functions > usedPlaces(module)) throw new Error('the interpreter has linked further code')
  growProxyTable(module, saved.references)
  machine.instance.heap.resize(saved.size)
  machine.packs.restore(saved.packs)
  const heap = module.HEAPU8
  writeMemory(baseOf(machine), heap)
  for (const [offset, bytes] of saved.changed) heap.set(bytes, offset)
  restoreFiles(module.FS, saved.files)
}

/** Importing ctypes takes a place in the function table, and frees it again. */
const usedPlaces = (module: EmscriptenModule): number =>
  getWasmTableLength(module) - (module['freeTableIndexes'] as number[]).length

const hashes = new WeakMap<MemoryImage, string>()

function hashOf(image: MemoryImage): string {
  const known = hashes.get(image)
  if (known !== undefined) return known
  let hash: WordHash = [image.size, image.tablePlaces]
  for (const { begin, bytes } of image.runs)
    hash = hashWords(new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >> 2), [hash[0] ^ begin, hash[1]])
  hashes.set(image, hash.join())
  return hash.join()
}
