import { writeMemory } from '../../process/memory-image.ts'

/**
 * The memory of a server. All of its processes live in a single WebAssembly memory, so what they share exists once.
 * What a fork copies (the program's variables, the heap until then, and the stack) has the same addresses in each
 * process: the process whose turn it is has its own there, and those of the others are put aside, as Unix did before
 * there were memory management units.
 */
export interface Process {
  /** Where its stack ends now. */
  stackPointer(): number
}

/** What a process has at addresses that others use too. */
export interface PrivateMemory {
  parts: Uint8Array[]
  stack: Uint8Array
}

/** Where malloc gets memory. Each process takes it from places of its own. */
interface Heap {
  places: Range[]
  next: number
  end: number
  knowsGaps: boolean
}
type Range = [from: number, to: number]

/** The whole memory while nobody runs, without what its processes have put aside. */
export interface MemoryImage {
  size: number
  parts: { at: number; bytes: Uint8Array }[]
  own: Range[]
  free: Range[]
  top: number
}
/** What a process has in the memory. */
export interface ProcessMemory {
  own: PrivateMemory
  heap: Heap
}

const PAGE = 65536
/** A block that is empty is not saved. */
const BLOCK = 4096
/** How much a heap grows by at least, and how much the memory does. */
const STEP = 4 * PAGE,
  GROWTH = 16
/** 2 GiB. */
const MAX_PAGES = 32_768
/** The initial memory of the program (postgres-program.ts). */
const FIRST_PAGES = 320
/** A memory never shrinks, so a larger one than this is not reused. */
const MAX_REUSED_PAGES = 1024

/** [J11] The memory of the last server that ended. Checks start many servers, whose garbage would pile up. */
let spare: WeakRef<WebAssembly.Memory> | null = null

/**
 * The program's variables: what lies below is constant. The stack lies between them and the heap.
 * tools/sandbox/postgres-program.ts has the version to which they belong.
 */
const VARIABLES: Range = [2621440, 3042224]
const STACK_END = 11430832

function isZero(words: Int32Array, from: number, to: number): boolean {
  for (let i = from; i < to; i++) if (words[i] !== 0) return false
  return true
}

export class ServerMemory {
  /** Whether the machine has refused memory that the server may have. */
  wasRefused = false
  readonly memory: WebAssembly.Memory
  /** Where each process has its own. */
  #own: Range[] = []
  readonly #heaps = new Map<Process, Heap>()
  readonly #aside = new Map<Process, PrivateMemory>()
  #running: Process | null = null
  /** Free places between the heaps, in order, and the end of the last heap. */
  #free: Range[] = []
  #top = STACK_END
  #bytes = new Uint8Array(0)

  constructor() {
    const used = spare?.deref()
    spare = null
    this.memory = used ?? new WebAssembly.Memory({ initial: FIRST_PAGES, maximum: MAX_PAGES })
    if (used) this.clear()
  }

  /** Forgets all processes, and zeroes the memory. */
  clear(): void {
    this.#forgetProcesses()
    writeMemory({ runs: [] }, this.bytes)
  }

  /** Offers the memory to the next server. No process of this one may run again. */
  recycle(): void {
    if (this.bytes.length <= MAX_REUSED_PAGES * PAGE) spare = new WeakRef(this.memory)
  }

  #forgetProcesses(): void {
    this.#heaps.clear()
    this.#aside.clear()
    this.#running = null
  }

  /** A view ends when the memory grows. */
  get bytes(): Uint8Array {
    return this.#bytes.buffer === this.memory.buffer ? this.#bytes : (this.#bytes = new Uint8Array(this.memory.buffer))
  }

  // -- turns
  // -------------------------------------------------------------------------------------------------------------

  /** Gives the turn to a process; null: to nobody. */
  run(process: Process | null): void {
    const before = this.#running
    if (before === process) return
    if (before && this.#heaps.has(before)) this.#putAside(before)
    this.#running = process
    const own = process && this.#aside.get(process)
    if (!own) return
    this.#own.forEach(([from], i) => this.bytes.set(own.parts[i]!, from))
    this.bytes.set(own.stack, STACK_END - own.stack.length)
  }

  #putAside(process: Process): void {
    const { bytes } = this,
      stack = bytes.slice(process.stackPointer(), STACK_END),
      known = this.#aside.get(process)
    if (known) {
      this.#own.forEach(([from, to], i) => known.parts[i]!.set(bytes.subarray(from, to)))
      known.stack = stack
    } else this.#aside.set(process, { parts: this.#own.map(([from, to]) => bytes.slice(from, to)), stack })
  }

  /** Reads a variable (int32) of a process, whose turn it need not be. */
  read(process: Process, at: number): number {
    const own = this.#running === process ? undefined : this.#aside.get(process),
      i = own ? this.#own.findIndex(([from, to]) => at >= from && at < to) : -1
    const part = i < 0 ? this.bytes : own!.parts[i]!,
      place = i < 0 ? at : at - this.#own[i]![0]
    return part[place]! | (part[place + 1]! << 8) | (part[place + 2]! << 16) | (part[place + 3]! << 24)
  }

  // -- processes
  // ---------------------------------------------------------------------------------------------------------

  /** The process from which the others are forked. */
  begin(process: Process): void {
    this.#heaps.set(process, { places: [], next: STACK_END, end: Infinity, knowsGaps: false })
    this.#running = process
  }

  /**
   * Ends the first process. Its memory becomes that of each process from now on, besides the `shared` parts. Returns
   * the state from which they begin.
   */
  finish(process: Process, shared: Range[]): PrivateMemory {
    const { next } = this.#heaps.get(process)!
    this.#top = Math.ceil(next / PAGE) * PAGE
    const inOrder = shared.toSorted(([a], [b]) => a - b),
      gaps = [STACK_END, ...inOrder.map(([, to]) => to)].map((from, i): Range => [from, inOrder[i]?.[0] ?? next])
    this.#own = [VARIABLES, ...gaps.filter(([from, to]) => to > from)]
    this.#putAside(process)
    const own = this.#aside.get(process)!
    this.end(process)
    return own
  }

  /** Adds a process. `heap`: if it is not a new one. */
  add(
    process: Process,
    { own, heap = { places: [], next: 0, end: 0, knowsGaps: false } }: { own: PrivateMemory; heap?: Heap },
  ): void {
    this.#heaps.set(process, { ...heap, places: [...heap.places] })
    this.#aside.set(process, { parts: own.parts.map((part) => part.slice()), stack: own.stack })
  }

  /** Frees the memory of a process that has ended. */
  end(process: Process): void {
    for (const place of this.#heaps.get(process)?.places ?? []) this.#release(place)
    this.#heaps.delete(process)
    this.#aside.delete(process)
    if (this.#running === process) this.#running = null
  }

  // -- heaps
  // -------------------------------------------------------------------------------------------------------------

  /** sbrk(): more memory for the heap of a process. Returns its address, or -1. */
  extend(process: Process, size: number): number {
    const heap = this.#heaps.get(process)!
    if (size < 0) return -1
    if (size > 0 && heap.next + size > heap.end) {
      // One refusal, and malloc no longer expects that each part begins where the last one ends.
      if (!heap.knowsGaps) {
        heap.knowsGaps = true
        return -1
      }
      const place = this.#allocate(Math.max(STEP, Math.ceil(size / PAGE) * PAGE))
      if (!place) return -1
      heap.places.push(place)
      ;[heap.next, heap.end] = place
    }
    const at = heap.next
    heap.next += size
    return this.#grow(heap.next) ? at : -1
  }

  #allocate(size: number): Range | null {
    const i = this.#free.findIndex(([from, to]) => to - from >= size)
    if (i < 0) {
      const from = this.#top
      if (!this.#grow(from + size)) return null
      this.#top += size
      return [from, this.#top]
    }
    const [from, to] = this.#free[i]!
    this.#free.splice(i, 1, ...(to - from > size ? [[from + size, to] as Range] : []))
    return [from, from + size]
  }

  #release(place: Range): void {
    this.bytes.fill(0, ...place)
    const free: Range[] = []
    for (const [from, to] of [...this.#free, place].sort(([a], [b]) => a - b)) {
      const last = free.at(-1)
      if (last?.[1] === from) free.splice(-1, 1, [last[0], to])
      else free.push([from, to])
    }
    this.#free = free
  }

  #grow(end: number): boolean {
    const missing = Math.ceil((end - this.memory.buffer.byteLength) / PAGE)
    if (missing <= 0) return true
    try {
      this.memory.grow(Math.max(missing, GROWTH))
    } catch {
      this.wasRefused ||= this.memory.buffer.byteLength / PAGE + Math.max(missing, GROWTH) <= MAX_PAGES
      return false
    }
    return true
  }

  // -- copies
  // ------------------------------------------------------------------------------------------------------------

  shareOf(process: Process): ProcessMemory {
    this.run(null)
    const { parts, stack } = this.#aside.get(process)!,
      heap = this.#heaps.get(process)!
    return { own: { parts: parts.map((part) => part.slice()), stack }, heap: { ...heap, places: [...heap.places] } }
  }

  /** `isView`: the result refers to the live memory, and is valid only until a process runs. */
  image(isView = false): MemoryImage {
    this.run(null)
    const { bytes } = this,
      words = new Int32Array(bytes.buffer),
      parts: MemoryImage['parts'] = []
    let start = -1
    for (let at = Math.floor(STACK_END / BLOCK) * BLOCK; at <= bytes.length; at += BLOCK) {
      const isFull = at < bytes.length && !isZero(words, at / 4, (at + BLOCK) / 4)
      if (isFull === start >= 0) continue
      if (!isFull) parts.push({ at: start, bytes: isView ? bytes.subarray(start, at) : bytes.slice(start, at) })
      start = isFull ? at : -1
    }
    return { size: bytes.length / PAGE, parts, own: this.#own, free: [...this.#free], top: this.#top }
  }

  /** Makes this memory as large as the one of an image. */
  growTo({ size }: MemoryImage): void {
    this.#grow(size * PAGE)
  }

  /** Makes this memory the same as the one of an image. Its processes have to be added again. */
  restore(image: MemoryImage): void {
    // The pages of a new memory are empty, and take no room until they are written.
    if (this.#heaps.size > 0) this.#clearBetween(image.parts)
    this.#forgetProcesses()
    for (const { at, bytes } of image.parts) this.bytes.set(bytes, at)
    this.#own = image.own
    this.#free = [...image.free]
    this.#top = image.top
  }

  #clearBetween(parts: MemoryImage['parts']): void {
    let from = STACK_END
    for (const { at, bytes } of parts) {
      this.bytes.fill(0, from, at)
      from = Math.max(STACK_END, at + bytes.length)
    }
    this.bytes.fill(0, from)
  }
}
