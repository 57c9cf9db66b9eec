import type { BootProgress } from '../../contract/runtime.ts'
import type { OpenChannel } from './channel.ts'
import { Engine } from './engine.ts'

/** How many milliseconds an engine that has never worked is kept for the next lab. */
export const UNUSED_ENGINE_TTL_MS = 20_000

export interface PoolOptions {
  /** Called with a snapshot that an engine made for itself, to be stored for the next start. */
  onSnapshot?: (bytes: Uint8Array) => void
  /** [K44] The bytes that all engines may take together. Without it, each has a budget of its own. */
  budget?: () => number
}

/** An engine that is open or being opened. */
interface Slot {
  engine: Promise<Engine>
  ready: Engine | null
  /** Work has waited for it. */
  isAwaited: boolean
  hurry(): void
}

/** The engines of a runtime. The first one runs the labs. If it is lost, the next one takes its place. */
export class EnginePool {
  readonly #open: OpenChannel
  readonly #options: PoolOptions
  readonly #progressListeners = new Set<(progress: BootProgress) => void>()
  #slots: Slot[] = []
  #unusedTimer: ReturnType<typeof setTimeout> | undefined
  #isDisposed = false

  constructor(open: OpenChannel, options: PoolOptions) {
    this.#open = open
    this.#options = options
  }

  get isDisposed(): boolean {
    return this.#isDisposed
  }

  /** Whether the first engine runs a lab that somebody is watching. */
  get hasLiveRun(): boolean {
    return this.#slots[0]?.ready?.hasLiveRun ?? false
  }

  /** How many engines are open or being opened. */
  get size(): number {
    return this.#slots.length
  }

  isReady(index: number): boolean {
    return Boolean(this.#slots[index]?.ready)
  }

  /** Returns the engine at this index. Opens it, and any before it, if necessary. `isAwaited`: work is waiting for it. */
  engine(index = 0, isAwaited = true): Promise<Engine> {
    if (this.#isDisposed) return Promise.reject(new Error('the sandbox has been shut down'))
    while (this.#slots.length <= index) this.#slots.push(this.#newSlot())
    const slot = this.#slots[index]!
    clearTimeout(this.#unusedTimer)
    slot.isAwaited ||= isAwaited
    if (isAwaited) slot.hurry()
    return slot.engine
  }

  async warm(onProgress?: (progress: BootProgress) => void): Promise<void> {
    if (onProgress) this.#progressListeners.add(onProgress)
    try {
      await this.engine(0, false)
      onProgress?.({ phase: 'ready', loaded: 1, total: 1 })
    } finally {
      if (onProgress) this.#progressListeners.delete(onProgress)
    }
  }

  /**
   * [K31] Ends the engines once they have finished their jobs, because only that returns all of their memory. The first
   * one is kept for a while if it has done nothing yet.
   */
  release(): void {
    clearTimeout(this.#unusedTimer)
    const [first] = this.#slots
    const isUnused = first !== undefined && !first.isAwaited && !first.ready?.hasWorked
    this.#retire(this.#slots.splice(isUnused ? 1 : 0))
    if (isUnused) this.#unusedTimer = setTimeout(() => this.#retire(this.#slots.splice(0)), UNUSED_ENGINE_TTL_MS)
  }

  #retire(slots: Slot[]): void {
    // After the microtasks, in which work that has waited for the engine begins.
    for (const { engine } of slots)
      engine.then(
        (opened) => setTimeout(() => opened.retire()),
        () => {},
      )
  }

  dispose(): void {
    this.#isDisposed = true
    clearTimeout(this.#unusedTimer)
    for (const { engine } of this.#slots.splice(0))
      engine.then(
        (opened) => opened.close(),
        () => {},
      )
  }

  #newSlot(): Slot {
    let hurry = (): void => {}
    const awaited = new Promise<void>((resolve) => (hurry = resolve))
    const hooks = {
      progress: (progress: BootProgress) => this.#progressListeners.forEach((listener) => listener(progress)),
      snapshot: (bytes: Uint8Array) => this.#options.onSnapshot?.(bytes),
      lost: () => this.#forget(slot),
    }
    const slot: Slot = { engine: Engine.open(this.#open, hooks, awaited), ready: null, isAwaited: false, hurry }
    slot.engine.then(
      (engine) => {
        slot.ready = engine
        this.#shareBudget()
      },
      () => this.#forget(slot),
    )
    return slot
  }

  #forget(slot: Slot): void {
    this.#slots = this.#slots.filter((other) => other !== slot)
    this.#shareBudget()
  }

  #shareBudget(): void {
    const { budget } = this.#options
    if (!budget) return
    for (const { ready } of this.#slots) ready?.post({ type: 'budget', runId: '', bytes: budget() / this.size })
  }
}
