import { changedRuns, PAGE, wordsOf, type MemoryImage } from './memory-image.ts'

/**
 * The blocks in which a memory differs from an image, by the address of their page. For each run of changed blocks, a
 * page has its index among the memory's words, its number of words, and those words.
 */
export type ChangedBlocks = ReadonlyMap<number, Int32Array>

/** The words of a block. Most changed pages differ from the image only in a few reference counts. */
const BLOCK = 16
const ZEROS = new Int32Array(PAGE >> 2)
const scratch = new Int32Array(ZEROS.length + 2)

/** Pages that are equal to those of `earlier` are the same objects. `used`: as for `writeMemory`. */
export function findChangedBlocks(
  image: Pick<MemoryImage, 'runs'>,
  heap: Uint8Array,
  used: number,
  earlier?: ChangedBlocks,
): ChangedBlocks {
  const words = wordsOf(heap)
  const pages = new Map<number, Int32Array>()
  let next = 0
  for (const { begin, end } of changedRuns(image, heap, used)) {
    for (let page = begin; page < end; page += PAGE) {
      while ((image.runs[next]?.end ?? Infinity) <= page) next++
      const run = image.runs[next]
      const under = run && run.begin <= page ? wordsOf(run.bytes.subarray(page - run.begin)) : ZEROS
      const length = encodePage(words, page >>> 2, under)
      const before = earlier?.get(page)
      pages.set(page, before?.length === length && isInScratch(before) ? before : scratch.slice(0, length))
    }
  }
  return pages
}

/** Writes the changed blocks of the page at the word `start` to `scratch`, and returns how many words that took. */
function encodePage(words: Int32Array, start: number, under: Int32Array): number {
  let length = 0
  for (let from = 0, to = 0; from < ZEROS.length; from = to += BLOCK) {
    while (to < ZEROS.length && isBlockChanged(words, start + to, under, to)) to += BLOCK
    if (to === from) continue
    scratch[length] = start + from
    scratch[length + 1] = to - from
    copy(words, start + from, scratch, length + 2, to - from)
    length += 2 + to - from
  }
  return length
}

function isBlockChanged(a: Int32Array, i: number, b: Int32Array, j: number): boolean {
  for (const end = i + BLOCK; i < end; i += 4, j += 4)
    if ((a[i]! ^ b[j]!) | (a[i + 1]! ^ b[j + 1]!) | (a[i + 2]! ^ b[j + 2]!) | (a[i + 3]! ^ b[j + 3]!)) return true
  return false
}

function isInScratch(page: Int32Array): boolean {
  for (let i = 0; i < page.length; i++) if (page[i] !== scratch[i]) return false
  return true
}

/** Writes the blocks to a memory that has the content of their image. */
export function writeBlocks(pages: ChangedBlocks, heap: Uint8Array): void {
  const words = wordsOf(heap)
  for (const page of pages.values())
    for (let at = 0; at < page.length; at += 2 + page[at + 1]!) copy(page, at + 2, words, page[at]!, page[at + 1]!)
}

/** For a few words, a loop is faster than making a view. */
function copy(source: Int32Array, from: number, target: Int32Array, to: number, count: number): void {
  if (count > 4 * BLOCK) target.set(source.subarray(from, from + count), to)
  else for (let i = 0; i < count; i++) target[to + i] = source[from + i]!
}
