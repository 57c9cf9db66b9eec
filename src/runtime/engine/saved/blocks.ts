import { hashWords } from '../../../lib/hash-words.ts'
import { decode, encode, type Extent } from './plain-data.ts'

/** A page of an interpreter's memory. */
const BLOCK = 4096
/** The most bytes in a part. The address of a block is its part's number times this, plus its offset. */
const PART = 1024 * 1024

/** Where parts go. */
export interface PartSink {
  nextId(): number
  send(id: number, bytes: Uint8Array): void
}

interface Block {
  address: number
  length: number
  /** The bits of its hash that do not fit into the key. */
  check: number
  isUsed: boolean
}

const partOf = (address: number): number => Math.floor(address / PART)

/**
 * Writes successive states of one process. It cuts their bytes into blocks, and sends only those that it has not sent
 * before. It remembers hashes, never the bytes.
 */
export class BlockWriter {
  readonly #sink: PartSink
  readonly #blocks = new Map<number, Block>()
  /** The length of each part to which a block refers. */
  readonly #lengths = new Map<number, number>()
  #open: { id: number; bytes: Uint8Array; length: number } | null = null

  constructor(sink: PartSink) {
    this.#sink = sink
  }

  /** Writes plain data. Returns where `readValue` finds it, and all the parts that it needs. */
  write(value: unknown): { extent: Extent; parts: number[] } {
    const extent = this.#store(new TextEncoder().encode(encode(value, (bytes) => this.#store(bytes))))
    this.#close()
    return { extent, parts: this.#sweep() }
  }

  #store(bytes: Uint8Array): Extent {
    const extent = [bytes.length]
    for (let at = 0; at < bytes.length; at += BLOCK) extent.push(this.#addressOf(bytes.subarray(at, at + BLOCK)))
    return extent
  }

  #addressOf(bytes: Uint8Array): number {
    const [low, high] = hashWords(toInt32Words(bytes), [bytes.length, 0])
    const [key, check] = [low * 2 ** 21 + (high >>> 11), high & 0x7ff]
    let block = this.#blocks.get(key)
    if (block?.check !== check || block.length !== bytes.length) {
      if (block?.isUsed) throw new Error('two blocks have the same hash')
      block = { address: this.#append(bytes), length: bytes.length, check, isUsed: true }
      this.#blocks.set(key, block)
    }
    block.isUsed = true
    return block.address
  }

  #append(bytes: Uint8Array): number {
    if (this.#open !== null && this.#open.length + bytes.length > PART) this.#close()
    const open = (this.#open ??= { id: this.#sink.nextId(), bytes: new Uint8Array(PART), length: 0 })
    const address = open.id * PART + open.length
    open.bytes.set(bytes, open.length)
    open.length += bytes.length
    return address
  }

  #close(): void {
    if (this.#open === null) return
    const { id, bytes, length } = this.#open
    this.#open = null
    this.#lengths.set(id, length)
    this.#sink.send(id, length === PART ? bytes : bytes.slice(0, length))
  }

  /**
   * Returns the parts in use, and forgets the blocks that are not. It also forgets those in parts that are more than
   * half obsolete: the next state writes them again, so storage stays within three times the size of a state.
   */
  #sweep(): number[] {
    const used = new Map<number, number>()
    for (const { address, length, isUsed } of this.#blocks.values())
      if (isUsed) used.set(partOf(address), (used.get(partOf(address)) ?? 0) + length)
    for (const [id, length] of this.#lengths) if (2 * (used.get(id) ?? 0) < length) this.#lengths.delete(id)
    for (const [key, block] of this.#blocks) {
      if (!block.isUsed || !this.#lengths.has(partOf(block.address))) this.#blocks.delete(key)
      block.isUsed = false
    }
    return [...used.keys()]
  }
}

/** Views bytes as words. Those that are not aligned are copied, and padded with zeros. */
export function toInt32Words(bytes: Uint8Array): Int32Array {
  if ((bytes.byteOffset | bytes.length) % 4 === 0)
    return new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length / 4)
  const words = new Int32Array(Math.ceil(bytes.length / 4))
  new Uint8Array(words.buffer).set(bytes)
  return words
}

export type ReadPart = (id: number) => Promise<Uint8Array>

/** Reads what a BlockWriter has written, one part at a time. */
export async function readValue(extent: Extent, read: ReadPart): Promise<unknown> {
  const wanted = new Map<number, { into: Uint8Array; at: number; from: number }[]>()
  const reserve = ([length = 0, ...addresses]: Extent): ArrayBuffer => {
    const into = new Uint8Array(length)
    for (const [i, address] of addresses.entries()) {
      const blocks = wanted.get(partOf(address)) ?? []
      blocks.push({ into, at: i * BLOCK, from: address % PART })
      wanted.set(partOf(address), blocks)
    }
    return into.buffer
  }
  const fill = async (): Promise<void> => {
    for (const [id, blocks] of wanted) {
      const part = await read(id)
      for (const { into, at, from } of blocks) {
        const end = from + Math.min(BLOCK, into.length - at)
        if (end > part.length) throw new Error(`part ${id} is too short`)
        into.set(part.subarray(from, end), at)
      }
    }
    wanted.clear()
  }
  const text = reserve(extent)
  await fill()
  const value = decode(new TextDecoder().decode(text), reserve)
  await fill()
  return value
}
