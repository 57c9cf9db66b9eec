import type { SandboxRuntime } from '../../contract/runtime.ts'
import { createProcessRuntime } from './index.ts'

/**
 * [G26] A sandbox whose resident memory exceeds this many megabytes is replaced before its next task. It holds interpreters,
 * caches and garbage from earlier tasks, and WebAssembly memory never shrinks. The limit is lower before a new lesson,
 * which gains nothing from the caches and adds the most.
 */
const MAX_MEGABYTES = 1000
const PERCENT_BEFORE_NEW_LESSON = 70

/** Makes a sandbox, which reports its resident memory in bytes after each task. */
type Make = (onMemory: (bytes: number) => void) => SandboxRuntime

const inProcess: Make = (onMemory) => createProcessRuntime({ onMemory })

interface Worker {
  /** null until a task needs it. */
  runtime: SandboxRuntime | null
  bytes: number
  /** The lesson of its current or last task. */
  lesson: string | null
}

interface Waiting {
  lesson: string
  begin(worker: Worker): void
}

/**
 * Sandboxes that share a list of tasks. Each runs one task at a time. A sandbox has cached what the variants of its
 * last lesson have in common, so two sandboxes share a lesson only if no other has work for them.
 */
export class SandboxPool {
  readonly #make: Make
  readonly #maxBytes: { sameLesson: number; newLesson: number }
  readonly #all: Worker[]
  readonly #idle: Worker[]
  readonly #waiting: Waiting[] = []
  #isDisposed = false

  constructor(count: number, make: Make = inProcess, megabytes = MAX_MEGABYTES) {
    this.#maxBytes = { sameLesson: megabytes * 1e6, newLesson: (megabytes * 1e6 * PERCENT_BEFORE_NEW_LESSON) / 100 }
    this.#make = make
    this.#all = Array.from({ length: count }, () => ({ runtime: null, bytes: 0, lesson: null }))
    this.#idle = [...this.#all]
  }

  get count(): number {
    return this.#all.length
  }

  async run<T>(task: (runtime: SandboxRuntime) => Promise<T>, lesson = ''): Promise<T> {
    const worker = await new Promise<Worker>((begin) => {
      this.#waiting.push({ lesson, begin })
      const idle = this.#idle.pop()
      if (idle) this.#giveWork(idle)
    })
    try {
      if (this.#isDisposed) throw new Error('the sandbox has been disposed of')
      return await task((worker.runtime ??= this.#make((bytes) => (worker.bytes = bytes))))
    } finally {
      this.#giveWork(worker)
    }
  }

  #giveWork(worker: Worker): void {
    const busy = this.#all.filter((other) => other !== worker && !this.#idle.includes(other))
    const free = this.#waiting.filter(({ lesson }) => !busy.some((other) => other.lesson === lesson))
    const next = free.find(({ lesson }) => lesson === worker.lesson) ?? free[0] ?? this.#waiting[0]
    if (!next) {
      this.#idle.push(worker)
      return
    }
    this.#waiting.splice(this.#waiting.indexOf(next), 1)
    if (worker.bytes > this.#maxBytes[next.lesson === worker.lesson ? 'sameLesson' : 'newLesson']) retire(worker)
    worker.lesson = next.lesson
    next.begin(worker)
  }

  dispose(): void {
    this.#isDisposed = true
    this.#all.forEach(retire)
  }
}

function retire(worker: Worker): void {
  worker.runtime?.dispose()
  worker.runtime = null
  worker.bytes = 0
}
