import { LIMITS } from '../contract/limits.ts'
import type { AbandonedStacks } from './abandoned-stacks.ts'
import { argon2, argon2Message, type Argon2Call } from './argon2.ts'
import type { EmscriptenModule, PyCallable, LazyArchive, SandboxImage } from './image.ts'
import { keyDerivation } from './key-derivation.ts'
import type { ProcessModels } from './models.ts'
import type { LoopName } from './int32-loops.ts'
import type { Packs } from './packs.ts'
import type { CpuMeter } from './cpu-time.ts'
import type { PythonStack, StackPart } from './python-stack.ts'
import { toMachineFailure } from '../contract/machine-failure.ts'

/** The parts of Pyodide's module for stack switching (JSPI), as of version 314.0.7. */
interface StackModule extends Pick<EmscriptenModule, '_sbrk'> {
  jspiSupported: boolean
  enterTask(): void
  promisingApply(
    callable: number,
    args: unknown[],
    count: number,
    names: string[],
    namesCount: number,
    error: number,
  ): Promise<unknown>
  PyProxy_getPtr(proxy: unknown): number
  _malloc(size: number): number
  StackState: new () => { stop: number; restore(): number }
}

/** How many ticks a program may use between two turns, and why its memory is exhausted, or ''. */
export interface Budget {
  ticks(): number
  memory(): string
  /** Called when the program begins to import a module. */
  imports(): void
}

/** Functions of python/faultline/core/strands.py: one returns the stack to run next, the other runs on a new stack. */
interface StrandEntries {
  next_segment: PyCallable
  run: PyCallable
}

/**
 * The WebAssembly stacks of one interpreter. Each strand of the program (strands.py) runs on one, and is suspended when
 * it parks. A stack that never parks runs to its end synchronously within `drive`. Only resuming one needs a promise.
 */
export class Stacks {
  /** The interface to Python, as `machine.host`. */
  readonly host: Readonly<Record<string, unknown> & { switches: boolean }>
  readonly #module: StackModule
  readonly #entries: StrandEntries
  readonly #run: number
  readonly #error: number
  readonly #onSegment: () => void
  readonly #memory: PythonStack
  /** The number of the latest stack. Python's memory holds it too. */
  last = 0
  /** The running stack (0: none), and those that have reported their end. */
  #current = 0
  readonly #over = new Set<number>()
  /** The parts of Python's own stack that belong to running and parked stacks. */
  readonly #parts = new Map<number, StackPart>()
  /** Functions that resume the parked stacks. */
  readonly #parked = new Map<number, () => void>()
  #gate: Promise<unknown> | null = null
  /** Set if a file that the program waited for could not be fetched. */
  failedDownload: Error | null = null
  /** How the current segment has ended; null while it runs. */
  #outcome: 'parked' | 'ended' | null = null
  #settle: ((error?: unknown) => void) | null = null

  /** `ask`: sends the judge's requests to the world. `onSegment`: called before each segment of Python code. */
  constructor(
    module: EmscriptenModule,
    memory: PythonStack,
    entries: StrandEntries,
    ask: ((request: string) => Promise<string>) | null,
    processor: CpuMeter,
    budget: Budget,
    onSegment: () => void,
    image: Pick<SandboxImage, 'rare' | 'fetchRare'>,
    models: ProcessModels,
    packs: Packs,
    processes: object | undefined,
  ) {
    this.#module = module as unknown as StackModule
    this.#entries = entries
    this.#onSegment = onSegment
    this.#run = this.#module.PyProxy_getPtr(entries.run)
    this.#error = this.#module._malloc(4)
    this.#memory = memory
    memory.bound()
    const gate = () => this.#gate
    const download = (done: Promise<unknown>): void => {
      done.catch((error: unknown) => (this.failedDownload ??= toMachineFailure(error)))
      this.#gate = done.finally(onSegment)
    }
    this.host = Object.freeze({
      switches: this.#module.jspiSupported,
      can_ask: ask !== null,
      park: (stack: number) => this.#park(stack),
      over: () => this.#end('ended'),
      ask: (request: string) => {
        this.#gate = ask!(request).finally(onSegment)
      },
      get gate() {
        return gate()
      },
      spins: () => processor.interrupted,
      not_now: () => {
        processor.interrupted = false
      },
      charge: () => processor.charge(),
      spin_on: () => processor.spinOn(),
      take_clock_reads: () => {
        const reads = processor.stepReads
        processor.stepReads = 0
        return reads
      },
      processor_time: () => processor.total,
      threads: LIMITS.threads,
      budget: budget.ticks,
      memory_full: budget.memory,
      keys: keyDerivation,
      argon2: (...given: Argon2Call) => argon2(image.rare['rare.zip']!, ...given),
      argon2_message: argon2Message,
      // [L1] Waiting is counted work. So a stack that can wait does so even for an archive that is here, or a program's
      // processor time would depend on what had been fetched before.
      has_rare: (archive: LazyArchive) => !this.#canSuspend && image.rare[archive] !== null,
      fetch_rare: (archive: LazyArchive) => {
        download(image.rare[archive] === null ? image.fetchRare(archive) : Promise.resolve())
      },
      processes,
      models: models.host,
      fetch_models: () => {
        download(models.ready())
      },
      fetch_pack: (name: string) => {
        download(packs.fetch(name))
      },
      install_pack: (name: string) => packs.install(name),
      watch_loop: (name: LoopName, place: number, report: number) => packs.watch({ name, place, report }),
      importing: (begins: boolean) => {
        if (begins) budget.imports()
        return this.#parts.get(this.#current)?.widen(begins) ?? false
      },
      heap_end: () => this.#module._sbrk(0),
    })
  }

  get #canSuspend(): boolean {
    return this.#module.jspiSupported && this.#current !== 0
  }

  /** The number of parked stacks. While there are any, the interpreter's memory is not its whole state. */
  get parked(): number {
    return this.#parked.size
  }

  /** Gives up the parked stacks without calling into the interpreter. */
  abandon(abandoned: AbandonedStacks): void {
    abandoned.add(this.#parked.values())
    this.#parked.clear()
    this.#parts.clear()
    this.#over.clear()
    this.#settle = null
  }

  /** Drops the parked stacks. They can never continue, because the memory is about to be restored. */
  forget(abandoned: AbandonedStacks): void {
    if (this.#parked.size === 0) return
    this.abandon(abandoned)
    // Pyodide tracks which parts of the C stack belong to suspended stacks. An entry that ends above all others evicts
    // them.
    const all = new this.#module.StackState()
    all.stop = Number.MAX_SAFE_INTEGER
    all.restore()
  }

  /** Runs all strands that are ready at this instant. Returns a promise if a parked one is resumed. */
  drive(): void | Promise<void> {
    for (;;) {
      this.#onSegment()
      this.#current = 0
      this.#memory.bound()
      const next = this.#entries.next_segment() as number
      if (next === 0) return
      const pending = next < 0 ? this.#start() : this.#resume(next)
      if (pending) return pending.then(() => this.drive())
    }
  }

  #start(): void | Promise<void> {
    const stack = (this.#current = ++this.last)
    this.#outcome = null
    const module = this.#module
    if (module.jspiSupported) module.enterTask()
    const part = this.#memory.part()
    this.#parts.set(stack, part)
    part.use()
    if (!module.jspiSupported) {
      this.#entries.run(stack)
      return
    }
    module.promisingApply(this.#run, [stack], 1, [], 0, this.#error).then(
      () => {
        if (!this.#over.delete(stack)) this.#settle?.(new Error('a strand has ended without a word'))
      },
      (error: unknown) => this.#settle?.(error),
    )
    // The strand has run as far as it can. If there is no outcome yet, it waits for an answer of the host, or it has
    // trapped.
    if (this.#outcome === null) return this.#segment(() => {})
  }

  #resume(stack: number): Promise<void> {
    const go = this.#parked.get(stack)!
    this.#parked.delete(stack)
    this.#current = stack
    this.#outcome = null
    this.#parts.get(stack)!.use()
    return this.#segment(go)
  }

  /** Runs a segment with `begin`. Resolves when it has parked or ended, and rejects if the interpreter has failed. */
  #segment(begin: () => void): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#settle = (error) => {
        this.#settle = null
        if (error === undefined) resolve()
        else reject(error as Error)
      }
      begin()
    })
  }

  #park(stack: number): void {
    this.#gate = new Promise<void>((resolve) => {
      this.#parked.set(stack, resolve)
    })
    this.#end('parked')
  }

  #end(outcome: 'parked' | 'ended'): void {
    this.#outcome = outcome
    if (outcome === 'ended') {
      this.#over.add(this.#current)
      this.#parts.delete(this.#current)
    }
    const settle = this.#settle
    // This code is called from within Python, so it has to wait until Python has left the stack or is suspended.
    if (settle) queueMicrotask(() => settle())
  }
}
