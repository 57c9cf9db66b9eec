import type { Inference } from '../contract/inference.ts'
import { AbandonedStacks } from './abandoned-stacks.ts'
import type { ArchivePieces } from './archive-pieces.ts'
import { createInference } from './inference/inference.ts'
import { DATABASE_FILE, SERVICE_FILE, type OptionalFiles, type SandboxImage } from './image.ts'
import { captureFiles, restoreFiles } from './filesystem.ts'
import { createInstance, type Instance } from './instance.ts'
import type { EntryPoints, Machine } from './machine.ts'
import { readSnapshot, type MemoryImage } from './memory-image.ts'
import { isOversized } from './memory-limit.ts'
import {
  fingerprint,
  makeExtension,
  applyExtension,
  readExtension,
  type SnapshotExtension,
} from './snapshot-extension.ts'
import { SavedMemory } from './saved-memory.ts'
import { DATABASE_MODULES, EXTRA_MODULES, SERVICE_MODULES, type Preloaded } from './preloaded.ts'
import { MemoryBudget } from './memory-budget.ts'
import { Packs } from './packs.ts'
import { preload } from './make-snapshot.ts'

const ENTRY_NAMES = [
  'prime_proxy_table',
  'attach',
  'launch',
  'on_connected',
  'on_connect_failed',
  'on_accepted',
  'on_data',
  'on_eof',
  'on_reset',
  'on_drained',
  'on_resolved',
  'on_signal',
  'on_eval',
  'on_call_errors',
  'on_switches',
  'on_observe',
  'on_breakpoints',
  'begin',
  'next_segment',
  'run',
  'deadline',
  'collect',
  'work_address',
  'inbox_address',
  'zone_address',
] as const

/** The bytes of an engine's compiled code, archives and JavaScript objects. */
const ENGINE_BYTES = 80e6

/** An interpreter's memory ends with about this many bytes that are never written, and so cost nothing. */
const UNWRITTEN_BYTES = 20e6

const sizeOf = ({ module }: Instance): number => module.HEAPU8.length - UNWRITTEN_BYTES

export interface PoolOptions {
  /** The folder (Node) or URL prefix from which the interpreter's loader reads; see instance.ts. */
  base: string
  /** Called again and again while an interpreter works, even if it does not return for seconds. */
  onWork?: () => void
  /** Frees the memory of discarded interpreters, in a host that may otherwise keep it for minutes. */
  collectGarbage?: () => void
  /** Lets the thread finish its pending work. Without it, a collection misses interpreters that had waiting threads. */
  turn?: () => Promise<void>
}

interface Waiting {
  resolve(machine: Machine): void
  reject(error: unknown): void
}

/**
 * A pool of interpreters. They take about 100 ms to make and 5 ms to reset, by a copy of their memory. So ended
 * processes return theirs, and the next start takes one. All new instances are identical bit for bit, so a single
 * baseline serves them all.
 */
export class MachinePool {
  private readonly image: SandboxImage
  private readonly options: PoolOptions
  /** A lab is waiting for its first interpreters, so work that only later ones need is postponed. */
  inHurry = false
  /** The snapshot from which all machines were restored. */
  readonly snapshot: MemoryImage | null
  /** The runtime of models, for all processes. */
  readonly inference: Inference
  readonly budget = new MemoryBudget()
  private readonly idle: Machine[] = []
  /** Idle machines whose memory has grown, for a larger image (preloaded.ts) or while a program ran, by its bytes. */
  private readonly grown = new Map<number, Machine[]>()
  /** Starts that wait for a machine, in order. */
  private readonly waiting: Waiting[] = []
  private baseline: SavedMemory | null = null
  /**
   * The larger images for programs that need more (preloaded.ts). Each is loaded or made for the first such program.
   */
  private readonly larger = new Map<Preloaded, SnapshotExtension>()
  private readonly finding = new Map<Preloaded, Promise<SnapshotExtension>>()
  private making = 0
  private begun = 0
  /** Whether a machine has been discarded since the last garbage collection. */
  private hasGarbage = false
  private lastMade: Promise<void> = Promise.resolve()

  constructor(image: SandboxImage, options: PoolOptions) {
    this.image = image
    this.options = options
    this.snapshot = image.snapshot && readSnapshot(image.snapshot)
    this.inference = createInference(image.optional)
    this.budget.take(ENGINE_BYTES + (image.snapshot?.length ?? 0))
  }

  get optional(): OptionalFiles {
    return this.image.optional
  }

  /** Whether the budget is short although every machine is in use. */
  get isCrowded(): boolean {
    return this.budget.isShort && [this.idle, ...this.grown.values()].every(({ length }) => length === 0)
  }

  get pieces(): ArchivePieces | null {
    return this.image.pieces
  }

  /**
   * Makes machines ahead of time until `count` are idle, or `most` have been made in all. A start meanwhile takes the
   * first one that is ready.
   */
  async prepare(count: number, most = Infinity): Promise<void> {
    while (this.idle.length < count && this.begun < most) await this.makeOne()
  }

  /** Takes a machine with this memory. Synchronous if a machine is idle and the image has been used before. */
  takeWith(memory: Preloaded): Machine | Promise<Machine> {
    const larger = this.larger.get(memory)
    if (larger) return this.takeExtended(larger)
    const first = this.snapshot
    if (!first) return this.take()
    if (memory === 'first') {
      const grown = this.takeGrown(first.size)
      return grown ? this.cleared(grown) : this.take()
    }
    return Promise.resolve(this.next()).then(async (made) => {
      try {
        return enlarge(made, await this.findLarger(memory, this.cleared(made), first))
      } catch (error) {
        this.discard(made)
        throw error
      }
    })
  }

  /** Synchronous if a machine is idle. */
  takeExtended(extension: SnapshotExtension): Machine | Promise<Machine> {
    const machine = this.takeGrown(extension.image.size) ?? this.next()
    return machine instanceof Promise ? machine.then((made) => enlarge(made, extension)) : enlarge(machine, extension)
  }

  private async findLarger(memory: Preloaded, machine: Machine, first: MemoryImage): Promise<SnapshotExtension> {
    const finding =
      this.finding.get(memory) ??
      (memory === 'database' ? this.findDatabase(machine, first) : this.findOverFirst(memory, machine, first))
    this.finding.set(memory, finding)
    // A download that has failed is tried again for the next program.
    finding.catch(() => this.finding.delete(memory))
    const larger = await finding
    if (!this.larger.has(memory)) this.budget.take(larger.ownBytes)
    this.larger.set(memory, larger)
    return larger
  }

  /** Returns the shipped extension if it fits, otherwise one that this machine makes. */
  private async findOverFirst(memory: Preloaded, machine: Machine, first: MemoryImage): Promise<SnapshotExtension> {
    const base = fingerprint(machine.instance, first)
    const isService = memory === 'service'
    const shipped = await (isService ? this.image.optional.bytes(SERVICE_FILE).catch(() => null) : this.image.more)
    const found = shipped && readExtension(shipped, base, first)
    if (found) return found
    // Making it imports modules from the archives.
    await this.image.pieces?.fetchAll()
    return readExtension(
      makeExtension(machine.instance, first, isService ? SERVICE_MODULES : EXTRA_MODULES, base),
      base,
      first,
    )!
  }

  /**
   * Like `findOverFirst`. The pages extend those for programs that need more. They are fetched for the first program that
   * has a database.
   */
  private async findDatabase(machine: Machine, first: MemoryImage): Promise<SnapshotExtension> {
    const base = fingerprint(machine.instance, first)
    const shipped = this.image.more && this.image.optional.bytes(DATABASE_FILE).catch(() => null)
    const more = await this.findLarger('more', machine, first)
    const pages = await shipped
    const found = pages && readExtension(pages, base, more.image)
    if (found) return found
    enlarge(machine, more)
    await this.image.pieces?.fetchAll()
    return readExtension(makeExtension(machine.instance, more.image, DATABASE_MODULES, base), base, more.image)!
  }

  /** Takes a machine in its initial state, synchronously if one is idle. */
  take(): Machine | Promise<Machine> {
    const clean = this.idle.findLastIndex(({ isUsed }) => !isUsed)
    const machine = clean < 0 ? this.next() : this.idle.splice(clean, 1)[0]!
    return machine instanceof Promise ? machine.then((made) => this.cleared(made)) : this.cleared(machine)
  }

  /** Resets one idle machine ahead of time, so that no start has to wait for that. Returns false if none needs it. */
  resetOne(): boolean {
    const used = this.idle.findLast(({ isUsed }) => isUsed)
    if (used) this.cleared(used)
    return used !== undefined
  }

  /** Discards all unused machines but `count` of the first size. */
  trim(count: number): void {
    const surplus = [...this.idle.splice(count), ...[...this.grown.values()].flat()]
    this.grown.clear()
    for (const machine of surplus) this.discard(machine)
  }

  /** [K44] Discards unused machines until the budget has room for further bytes, or none is left, and frees them. */
  makeRoom(bytes: number): Promise<void> {
    for (const unused of [...this.grown.values(), this.idle])
      while (unused.length > 0 && this.budget.used + bytes > this.budget.limit) this.discard(unused.shift()!)
    return this.freeDiscarded()
  }

  /** Gives up a machine for good. */
  discard(machine: Machine): void {
    machine.abandoned.unwind()
    this.budget.release(sizeOf(machine.instance))
    this.hasGarbage = true
  }

  /** Frees the discarded machines, once the abandoned stacks that keep them alive have ended. */
  async freeDiscarded(): Promise<void> {
    if (!this.hasGarbage) return
    await this.options.turn?.()
    this.collect()
  }

  /** Collects the thread's garbage now. */
  collect(): void {
    this.hasGarbage = false
    this.options.collectGarbage?.()
  }

  /** Resets a machine's memory to the baseline. */
  private cleared(machine: Machine): Machine {
    if (machine.isUsed) this.baseline!.putBack(machine.instance)
    machine.isUsed = false
    machine.memory = this.snapshot
    machine.imported = undefined
    return machine
  }

  /** Takes a machine that may still have the memory of its last program. */
  private next(): Machine | Promise<Machine> {
    const machine = this.idle.pop()
    if (machine) return machine
    return new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject })
      if (this.making < this.waiting.length) void this.makeOne().catch(() => {})
    })
  }

  /**
   * Returns a machine to the pool. Its memory is not reset yet: somebody may be waiting for the next program, which may
   * also need a larger image.
   */
  give(machine: Machine): void {
    machine.isUsed = true
    if (this.baseline!.isOutgrownBy(machine.instance)) {
      this.keepGrown(machine)
      return
    }
    restoreFiles(machine.instance.module.FS, machine.files)
    this.offer(machine)
  }

  /** [P90] Keeps a machine whose memory has grown, unless it has grown far. */
  private keepGrown(machine: Machine): void {
    const { instance, memory, files } = machine
    const bytes = instance.module.HEAPU8.length
    if (!memory || isOversized(bytes, memory.size)) {
      this.discard(machine)
      return
    }
    restoreFiles(instance.module.FS, files)
    this.grown.set(bytes, [...(this.grown.get(bytes) ?? []), machine])
  }

  /** Takes the grown machine that is nearest to this size, unless one of the first size is idle and nearer. */
  private takeGrown(size: number): Machine | undefined {
    const kept = [...this.grown].flatMap(([bytes, { length }]) =>
      length > 0 && !isOversized(bytes, size) ? bytes : [],
    )
    if (this.idle.length > 0) kept.push(this.snapshot!.size)
    const [nearest = 0] = kept.sort((a, b) => Math.abs(a - size) - Math.abs(b - size))
    return this.grown.get(nearest)?.pop()
  }

  private offer(machine: Machine): void {
    const first = this.waiting.shift()
    if (first) first.resolve(machine)
    else this.idle.push(machine)
  }

  /**
   * Makes a machine. Only one at a time is made until it waits for the memory, because WebAssembly's entry points are
   * replaced meanwhile.
   */
  private makeOne(): Promise<void> {
    this.making++
    this.begun++
    let onWaiting!: () => void
    const waits = new Promise<void>((resolve) => {
      onWaiting = resolve
    })
    const made = this.lastMade
      .then(() => this.make(onWaiting))
      .then(
        (machine) => {
          this.making--
          this.offer(machine)
        },
        (error: unknown) => {
          this.making--
          this.waiting.shift()?.reject(error)
          throw error
        },
      )
    this.lastMade = Promise.race([made.catch(() => {}), waits])
    return made
  }

  private async make(onWaiting: () => void): Promise<Machine> {
    const { image } = this
    await this.makeRoom(this.snapshot?.size ?? 0)
    const instance = await createInstance(image, { ...this.options, snapshot: this.snapshot, onWaiting })
    if (!this.snapshot) preload(instance)
    const entry = entryPoints(instance)
    // When Python passes a value to JavaScript for the first time, Pyodide reserves a place in a table outside the
    // memory. Doing this now makes it the same place in every interpreter.
    entry.prime_proxy_table((_kind: string, _number: number, bytes: { destroy(): void }) => bytes.destroy())
    // Saved last, so that the baseline includes the proxies of the entry points.
    this.baseline ??= new SavedMemory(instance, this.snapshot)
    const files = captureFiles(instance.module.FS)
    this.budget.take(sizeOf(instance))
    instance.heap.onGrowth = (bytes) => this.budget.take(bytes)
    const abandoned = new AbandonedStacks(instance.module)
    return { instance, entry, packs: new Packs(instance), abandoned, files, memory: this.snapshot, isUsed: false }
  }
}

function entryPoints(instance: Instance): EntryPoints {
  const module = instance.py.runPython('import faultline.program.entry_points as p; p') as { [name: string]: unknown }
  const entry = Object.fromEntries(ENTRY_NAMES.map((name) => [name, module[name]]))
  return entry as unknown as EntryPoints
}

function enlarge(machine: Machine, larger: SnapshotExtension): Machine {
  // Linking a pack writes to the memory, so it comes first.
  if (larger.imported) machine.packs.restore(larger.imported.packs)
  applyExtension(machine.instance, larger)
  machine.imported = larger.imported
  machine.memory = larger.image
  machine.isUsed = false
  return machine
}
