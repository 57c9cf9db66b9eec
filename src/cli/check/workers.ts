import type { SandboxRuntime } from '../../contract/runtime.ts'

/** Sandboxes that share a list of tasks. Each runs one task at a time. The results come in the order of the tasks. */
export class Workers {
  readonly #runtimes: SandboxRuntime[]
  readonly #idle: SandboxRuntime[]
  readonly #waiting: ((runtime: SandboxRuntime) => void)[] = []
  #onIdle = (): void => {}

  constructor(count: number, make: () => SandboxRuntime) {
    this.#runtimes = Array.from({ length: count }, make)
    this.#idle = [...this.#runtimes]
  }

  async run<T>(task: (runtime: SandboxRuntime) => Promise<T>): Promise<T> {
    const runtime = this.#idle.pop() ?? await new Promise<SandboxRuntime>((resolve) => { this.#waiting.push(resolve) })
    try {
      return await task(runtime)
    } finally {
      const next = this.#waiting.shift()
      if (next) next(runtime)
      else {
        this.#idle.push(runtime)
        this.#onIdle()
      }
    }
  }

  /** Resolves when a sandbox has finished a task and finds no other. Only the latest call is answered. */
  outOfWork(): Promise<void> {
    return new Promise((resolve) => { this.#onIdle = resolve })
  }

  dispose(): void {
    for (const runtime of this.#runtimes) runtime.dispose()
  }
}
