import type { Made, Step } from '../steps.ts'

/** A step, and its place among the others. */
export interface Task {
  /** Called once `needs` are made, so a step's inputs may include their outputs. */
  step: () => Step
  needs?: readonly string[]
  /**
   * Where it runs. By default, it waits for one of the pool's processes, which have a low priority.
   * - `here`: in set-up's own process, for a step that takes no time or only waits for another program.
   * - `alone`: in a new process at once, for a long step that would otherwise end last.
   */
  runs?: 'here' | 'alone'
}

/** Tasks by name. Of those that wait for the pool, the earliest goes first. */
export type Plan = Readonly<Record<string, Task>>

export interface Runner {
  /** How many tasks the pool runs at a time. */
  size: number
  isFresh(step: Step): boolean
  run(name: string, step: Step, made: Made): Promise<void>
}

/** Makes each task of a plan at most once, when it is asked for, and as soon as its needs and the pool allow. */
export class Schedule {
  readonly #plan: Plan
  readonly #runner: Runner
  readonly #started = new Map<string, Promise<void>>()
  /** What lets each waiting task into the pool. */
  readonly #waiting = new Map<string, () => void>()
  #busy = 0
  #failure: { error: unknown } | null = null

  constructor(plan: Plan, runner: Runner) {
    this.#plan = plan
    this.#runner = runner
  }

  /** Makes these tasks and all that they need. After a failure, nothing more starts, and the rest fail with its error. */
  readonly make = async (...names: readonly string[]): Promise<void> => {
    for (const name of names) if (!this.#started.has(name)) this.#started.set(name, this.#make(name))
    await Promise.all(names.map((name) => this.#started.get(name)!))
  }

  /** Waits until nothing runs any more. */
  async settled(): Promise<void> {
    for (const task of this.#started.values()) await task.catch(() => {})
  }

  async #make(name: string): Promise<void> {
    try {
      const task = this.#plan[name]
      if (task === undefined) throw new Error(`the plan has no task ${name}`)
      await this.make(...(task.needs ?? []))
      const step = task.step()
      if (this.#runner.isFresh(step)) return
      await (task.runs === undefined ? this.#runInPool(name, step) : this.#run(name, step))
    } catch (error) {
      throw (this.#failure ??= { error }).error
    }
  }

  async #run(name: string, step: Step): Promise<void> {
    if (this.#failure) throw this.#failure.error
    await this.#runner.run(name, step, this.make)
  }

  async #runInPool(name: string, step: Step): Promise<void> {
    await new Promise<void>((enter) => {
      this.#waiting.set(name, enter)
      this.#admitSoon()
    })
    try {
      await this.#run(name, step)
    } finally {
      this.#busy--
      this.#admitSoon()
    }
  }

  /** Waits a turn, so that all tasks that become ready at one moment compete for the free places. */
  #admitSoon(): void {
    setImmediate(() => {
      for (const name of Object.keys(this.#plan)) {
        const enter = this.#waiting.get(name)
        if (enter === undefined || this.#busy === this.#runner.size) continue
        this.#waiting.delete(name)
        this.#busy++
        enter()
      }
    })
  }
}
