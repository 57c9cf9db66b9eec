/**
 * The stored memory of an interpreter: Pyodide's own header, and all pages that are not zero. Zero pages are neither
 * sent nor copied, and the system allocates no memory for them until they are written.
 *
 * The file consists of six words (magic, bytes of memory, bytes of the header, number of runs, places of the function
 * table, 0), two words for each run (start and end in memory), the header, and the bytes of the runs.
 */
export interface MemoryImage {
  /** The total size of the memory in bytes. */
  size: number
  /** Length of the function table when the image was made. An engine with another table layout cannot use the image. */
  tablePlaces: number
  head: Uint8Array
  runs: Run[]
}

interface Run {
  begin: number
  end: number
  bytes: Uint8Array
}

const MAGIC = 0x464c4d31
const WORDS = 6
export const PAGE = 4096

/**
 * Packs the result of Pyodide's makeMemorySnapshot, which is a header and the memory. The header's second word contains
 * the offset of the memory.
 */
export function packSnapshot(snapshot: Uint8Array, tablePlaces: number): Uint8Array {
  const begin = new DataView(snapshot.buffer, snapshot.byteOffset).getUint32(4, true)
  const memory = snapshot.subarray(begin)
  return packImage({ size: memory.length, tablePlaces, head: snapshot.subarray(0, begin), runs: runsOf(memory) })
}

export function packImage({ size, tablePlaces, head, runs }: MemoryImage): Uint8Array {
  const words = WORDS + 2 * runs.length
  const packed = new Uint8Array(4 * words + head.length + runs.reduce((sum, run) => sum + run.bytes.length, 0))
  new Uint32Array(packed.buffer, 0, words).set([
    MAGIC,
    size,
    head.length,
    runs.length,
    tablePlaces,
    0,
    ...runs.flatMap((run) => [run.begin, run.end]),
  ])
  packed.set(head, 4 * words)
  let at = 4 * words + head.length
  for (const { bytes } of runs) {
    packed.set(bytes, at)
    at += bytes.length
  }
  return packed
}

/** Returns `image` with some of its pages replaced by those of `over`. */
export function overlayImage(image: MemoryImage, over: MemoryImage): MemoryImage {
  const left = image.runs.flatMap((run) => {
    const edges = [
      run.begin,
      ...over.runs
        .filter(({ begin, end }) => begin < run.end && end > run.begin)
        .flatMap(({ begin, end }) => [begin, end]),
      run.end,
    ]
    return edges.flatMap((begin, i): Run[] => {
      const end = edges[i + 1]
      return i % 2 === 0 && end !== undefined && begin < end
        ? [{ begin, end, bytes: run.bytes.subarray(begin - run.begin, end - run.begin) }]
        : []
    })
  })
  return { ...image, size: over.size, runs: [...left, ...over.runs].sort((a, b) => a.begin - b.begin) }
}

/**
 * Replaces the bytes of `runs` by their differences (XOR) from `base` at the same addresses, in place. Applying the
 * function twice restores them.
 */
export function swapDifferences(runs: readonly Run[], base: MemoryImage): void {
  for (const run of runs) {
    for (const under of base.runs) {
      const [begin, end] = [Math.max(run.begin, under.begin), Math.min(run.end, under.end)]
      if (begin >= end) continue
      const words = wordsOf(run.bytes.subarray(begin - run.begin, end - run.begin))
      const others = wordsOf(under.bytes.subarray(begin - under.begin, end - under.begin))
      for (let i = 0; i < words.length; i++) words[i]! ^= others[i]!
    }
  }
}

/** The length of the first part of a packed snapshot. It is enough to tell where the pages start. */
export const SNAPSHOT_HEADER_BYTES = 4 * WORDS
export function lengthBeforePages(packed: Uint8Array): number {
  const words = new Uint32Array(packed.buffer, packed.byteOffset, WORDS)
  return 4 * (WORDS + 2 * words[3]!) + words[2]!
}

/** Returns views of a packed snapshot's parts. */
export function readSnapshot(packed: Uint8Array): MemoryImage {
  const word = (i: number): number => view.getUint32(4 * i, true)
  const view = new DataView(packed.buffer, packed.byteOffset, packed.byteLength)
  if (packed.length < 4 * WORDS || word(0) !== MAGIC) throw new Error('this is no memory snapshot of the sandbox')
  const [size, headLength, count, tablePlaces] = [word(1), word(2), word(3), word(4)]
  let at = 4 * (WORDS + 2 * count)
  const head = packed.subarray(at, (at += headLength))
  const runs = Array.from({ length: count }, (_, i): Run => {
    const [begin, end] = [word(WORDS + 2 * i), word(WORDS + 2 * i + 1)]
    return { begin, end, bytes: packed.subarray(at, (at += end - begin)) }
  })
  return { size, tablePlaces, head, runs }
}

/**
 * Writes the image to `heap`. Does not touch pages that are zero in both. Memory beyond `used` is still zero, so it is
 * not read either.
 */
export function writeMemory(image: Pick<MemoryImage, 'runs'>, heap: Uint8Array, used = heap.length): void {
  const isZero = zeroIn(heap)
  const clear = (from: number, to: number): void => eachOther(from, to, isZero, (at) => heap.fill(0, at, at + PAGE))
  let zero = 0
  for (const { begin, end, bytes } of image.runs) {
    clear(zero, Math.min(begin, used))
    heap.set(bytes, begin)
    zero = end
  }
  clear(zero, used)
}

/** Returns the parts of `heap` that differ from the image, as runs of whole pages. `used`: as for `writeMemory`. */
export function changedPages(
  image: MemoryImage,
  heap: Uint8Array,
  used?: number,
): [offset: number, bytes: Uint8Array][] {
  return changedRuns(image, heap, used).map(({ begin, end }) => [begin, heap.slice(begin, end)])
}

/** Like `changedPages`, but returns only where they are. */
export function changedRuns(image: Pick<MemoryImage, 'runs'>, heap: Uint8Array, used = heap.length): Pages[] {
  const isZero = zeroIn(heap)
  const changed: Pages[] = []
  const add = (at: number): void => addPage(changed, at)
  let zero = 0
  for (const { begin, end, bytes } of image.runs) {
    eachOther(zero, begin, isZero, add)
    eachOther(0, end - begin, sameIn(heap.subarray(begin, end), bytes), (at) => add(begin + at))
    zero = end
  }
  eachOther(zero, used, isZero, add)
  return changed
}

interface Pages {
  begin: number
  end: number
}

/** Returns views of the runs of pages that are not zero. */
export function runsOf(memory: Uint8Array): Run[] {
  const runs: Pages[] = []
  eachOther(0, memory.length, zeroIn(memory), (at) => addPage(runs, at))
  return runs.map((run) => ({ ...run, bytes: memory.subarray(run.begin, run.end) }))
}

function addPage(runs: Pages[], at: number): void {
  const last = runs.at(-1)
  if (last?.end === at) last.end += PAGE
  else runs.push({ begin: at, end: at + PAGE })
}

/** Whether the bytes between two offsets are unchanged. */
type IsSame = (from: number, to: number) => boolean

/** How many bytes to compare at once. Most pages are the same. */
const BLOCK = 16 * PAGE

function eachOther(begin: number, end: number, isSame: IsSame, visit: (at: number) => void): void {
  for (let block = begin; block < end; block += BLOCK) {
    const past = Math.min(block + BLOCK, end)
    if (isSame(block, past)) continue
    for (let at = block; at < past; at += PAGE) if (!isSame(at, at + PAGE)) visit(at)
  }
}

/** Node's Buffer compares several times as fast as the loops below, which take four words at a time. */
type Native = Uint8Array & {
  compare(other: Uint8Array, otherFrom: number, otherTo: number, from: number, to: number): number
}
const native = (globalThis as { Buffer?: { from(buffer: ArrayBufferLike, offset: number, length: number): Native } })
  .Buffer

function sameIn(bytes: Uint8Array, others: Uint8Array): IsSame {
  if (native) {
    const own = native.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return (from, to) => own.compare(others, from, to, from, to) === 0
  }
  const [a, b] = [wordsOf(bytes), wordsOf(others)]
  return (from, to) => {
    for (let i = from >> 2, end = to >> 2; i < end; i += 4) {
      if ((a[i]! ^ b[i]!) | (a[i + 1]! ^ b[i + 1]!) | (a[i + 2]! ^ b[i + 2]!) | (a[i + 3]! ^ b[i + 3]!)) return false
    }
    return true
  }
}

function zeroIn(bytes: Uint8Array): IsSame {
  if (native) {
    const own = native.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return (from, to) => own.compare(ZEROS, 0, to - from, from, to) === 0
  }
  const words = wordsOf(bytes)
  return (from, to) => {
    for (let i = from >> 2, end = to >> 2; i < end; i += 4) {
      if (words[i]! | words[i + 1]! | words[i + 2]! | words[i + 3]!) return false
    }
    return true
  }
}

const ZEROS = new Uint8Array(BLOCK)

/** Views bytes as words. Memory is a whole number of pages, and the image's bytes are aligned to four. */
export const wordsOf = (bytes: Uint8Array): Int32Array =>
  new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >> 2)
