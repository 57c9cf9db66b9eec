import type { Instance } from './instance.ts'
import {
  changedPages,
  overlayImage,
  packImage,
  readSnapshot,
  swapDifferences,
  type MemoryImage,
} from './memory-image.ts'
import { growProxyTable, proxyTableLength } from './js-proxy-table.ts'
import type { PacksState } from './packs.ts'
import { DATABASE_MODULES } from './preloaded.ts'
import { findEndOfUsed, replaceMemory } from './used-memory.ts'

/**
 * A larger initial memory for programs (preloaded.ts), stored as pages that replace some of the first one. It is the
 * memory of a pooled interpreter after it has imported more modules.
 *
 * Most of these pages differ from those that they replace only in a few reference counts. So the file has their
 * differences, which compress better.
 */
export interface SnapshotExtension {
  image: MemoryImage
  /** The number of JavaScript values to which it refers. */
  references: number
  /** The size of its own pages. */
  ownBytes: number
  /** Only for an import image (import-images.ts): what its imports took. */
  imported?: Imported
}

export interface Imported {
  /** The shipped image that it extends. */
  base: MemoryImage
  ticks: number
  packs: PacksState
}

/** The words of the header. `BASE`: the fingerprint of the memory on which the extension is based. */
const [REFERENCES, BASE, IS_RESTORED] = [0, 1, 2]

/**
 * Imports the modules in an interpreter and returns the pages that differ from `first`. `base`: the fingerprint of an
 * interpreter on which no program has run.
 */
export function makeExtension(
  instance: Instance,
  first: MemoryImage,
  modules: readonly string[],
  base = fingerprint(instance, first),
): Uint8Array {
  instance.py.runPython(`import faultline.preload as p; p.run_more(${JSON.stringify(modules.join(' '))}); del p`)
  if (modules === DATABASE_MODULES) leaveRoom(instance)
  const heap = instance.module.HEAPU8
  const runs = changedPages(first, heap).map(([begin, bytes]) => ({ begin, end: begin + bytes.length, bytes }))
  swapDifferences(runs, first)
  const head = new Uint8Array(new Uint32Array([proxyTableLength(instance.module), base, 0]).buffer)
  return packImage({ size: instance.heap.size, tablePlaces: first.tablePlaces, head, runs })
}

/** The least unused memory (bytes) of an image that its modules nearly fill. Pages cost nothing until they are written. */
const ROOM = 24 * 1024 * 1024

/** An interpreter whose memory grows far is not reused, so a usual service should fit into what it starts with. */
function leaveRoom({ module, heap }: Instance, step = 2 ** 20): void {
  const end = module._sbrk(0)
  if (end + ROOM > heap.size) heap.resize(Math.ceil((end + ROOM) / step) * step)
}

/** Images of the same size share their interpreters, so there should be few sizes. */
const SIZE_STEP = 32 * 2 ** 20

/** Captures an interpreter's memory as an extension of `base`, for this engine alone. */
export function captureExtension(instance: Instance, base: MemoryImage): SnapshotExtension {
  leaveRoom(instance, SIZE_STEP)
  const heap = instance.module.HEAPU8
  const runs = changedPages(base, heap, findEndOfUsed(instance)).map(([begin, bytes]) => ({
    begin,
    end: begin + bytes.length,
    bytes,
  }))
  return {
    image: overlayImage(base, { ...base, size: instance.heap.size, runs }),
    references: proxyTableLength(instance.module),
    ownBytes: runs.reduce((sum, { bytes }) => sum + bytes.length, 0),
  }
}

/**
 * Returns null if the extension is based on another memory, from another engine or snapshot. The first reader restores
 * the pages in `packed` itself, because a copy would take as much memory again.
 */
export function readExtension(packed: Uint8Array, base: number, first: MemoryImage): SnapshotExtension | null {
  const over = readSnapshot(packed)
  const head = new Uint32Array(over.head.buffer, over.head.byteOffset, over.head.length >> 2)
  if (head[BASE] !== base || over.tablePlaces !== first.tablePlaces) return null
  if (head[IS_RESTORED] === 0) swapDifferences(over.runs, first)
  head[IS_RESTORED] = 1
  return { image: overlayImage(first, over), references: head[REFERENCES]!, ownBytes: packed.length }
}

export function applyExtension(instance: Instance, { image, references }: SnapshotExtension): void {
  growProxyTable(instance.module, references)
  replaceMemory(instance, image)
}

/** A fingerprint of the changes in an interpreter since it was restored. Equal fingerprints mean equal memory. */
export function fingerprint({ module }: Instance, first: MemoryImage): number {
  let sum = 0
  for (const [begin, bytes] of changedPages(first, module.HEAPU8)) {
    sum = Math.imul(sum ^ begin, 16777619)
    for (const word of new Int32Array(bytes.buffer)) sum = Math.imul(sum ^ word, 16777619)
  }
  return sum >>> 0
}
