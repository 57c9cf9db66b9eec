import type { BootProgress } from '../../contract/runtime.ts'
import type { OpenChannel } from './channel.ts'
import { Engine } from './engine.ts'

/**
 * How many milliseconds a run has the machine to itself before a spare engine is started. The watchdog cannot need one
 * earlier.
 */
export const SPARE_AFTER = 8000

/** An engine that is open or being opened. */
interface Slot {
  engine: Promise<Engine>
  ready: Engine | null
  hurry(): void
}

/** The engines of a runtime. The first one runs the labs. If it is lost, the next one takes its place. */
export class EnginePool {
  readonly #open: OpenChannel
  readonly #onSnapshot: (bytes: Uint8Array) => void
  readonly #progressListeners = new Set<(progress: BootProgress) => void>()
  #slots: Slot[] = []
  #spareTimer: ReturnType<typeof setTimeout> | null = null
  #isDisposed = false

  constructor(open: OpenChannel, onSnapshot: (bytes: Uint8Array) => void = () => {}) {
    this.#open = open
    this.#onSnapshot = onSnapshot
  }

  get isDisposed(): boolean {
    return this.#isDisposed
  }

  /** Whether the first engine runs a lab that somebody is watching. */
  get hasLiveRun(): boolean {
    return this.#slots[0]?.ready?.hasLiveRun ?? false
  }

  isReady(index: number): boolean {
    return Boolean(this.#slots[index]?.ready)
  }

  /** Returns the engine at this index. Opens it, and any before it, if necessary. `isAwaited`: work is waiting for it. */
  engine(index = 0, isAwaited = true): Promise<Engine> {
    if (this.#isDisposed) return Promise.reject(new Error('the sandbox has been disposed of'))
    while (this.#slots.length <= index) this.#slots.push(this.#newSlot())
    const slot = this.#slots[index]!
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

  prepareSpare(): void {
    if (this.#slots.length > 1 || this.#spareTimer !== null) return
    this.#spareTimer = setTimeout(() => {
      this.#spareTimer = null
      // Whoever needs the spare will find out why it cannot be opened.
      this.engine(1, false).catch(() => {})
    }, SPARE_AFTER)
  }

  dispose(): void {
    this.#isDisposed = true
    if (this.#spareTimer !== null) clearTimeout(this.#spareTimer)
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
      snapshot: this.#onSnapshot,
      lost: (engine: Engine) => void (this.#slots = this.#slots.filter(({ ready }) => ready !== engine)),
    }
    const slot: Slot = { engine: Engine.open(this.#open, hooks, awaited), ready: null, hurry }
    slot.engine.then(
      (engine) => (slot.ready = engine),
      () => (this.#slots = this.#slots.filter((other) => other !== slot)),
    )
    return slot
  }
}
