import type { Clock, Process, ProcessInput, StepResult } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import type { ProcessTree } from './fork/process-tree.ts'
import type { PyodideProcess } from './pyodide-process.ts'

export type PythonProcess = PyodideProcess | ProcessTree

/**
 * A process that starts before all files of the sandbox have arrived. Most programs never read the missing ones. If one
 * does, the process is created again once the files are here and gets all of its inputs again. A process depends only
 * on its inputs (SPEC T1 to T3), so the result is the same.
 */
export class ReplayingProcess implements Process {
  #process: PythonProcess
  readonly #again: () => Promise<PythonProcess>
  readonly #awaiting: () => boolean
  #given: [now: Ns, inputs: ProcessInput[], clock?: Clock][] = []
  #ended = false

  /** `awaiting`: whether files are missing. `again` creates the process a second time, with all files. */
  constructor(process: PythonProcess, awaiting: () => boolean, again: () => Promise<PythonProcess>) {
    this.#process = process
    this.#awaiting = awaiting
    this.#again = again
  }

  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult | Promise<StepResult> {
    if (!this.#awaiting() && !this.#process.missed) {
      this.#given = []
      return this.#process.step(now, inputs, clock)
    }
    this.#given.push([now, inputs, clock])
    const result = this.#process.step(now, inputs, clock)
    return result instanceof Promise ? result.then((known) => this.#looked(known)) : this.#looked(result)
  }

  #looked(result: StepResult): StepResult | Promise<StepResult> {
    return this.#process.missed ? this.#anew() : result
  }

  async #anew(): Promise<StepResult> {
    this.#process.kill()
    let result: StepResult = { outputs: [], deadline: null }
    const process = await this.#again()
    this.#process = process
    if (this.#ended) process.kill()
    else for (const given of this.#given) result = await process.step(...given)
    return result
  }

  /** There are no checkpoints until all files are here. From then on this is an ordinary process. */
  hasCheckpoint(): boolean {
    return !this.#awaiting() && !this.#process.missed && this.#process.hasCheckpoint()
  }

  checkpoint(earlier?: unknown): unknown {
    return this.hasCheckpoint() ? this.#process.checkpoint(earlier) : null
  }

  takesBack(checkpoint: unknown): boolean {
    return this.#process.takesBack(checkpoint)
  }

  restore(checkpoint: unknown): void {
    this.#process.restore(checkpoint)
    this.#given = []
  }

  canSave(): boolean {
    return this.hasCheckpoint() && this.#process.canSave()
  }

  save(): unknown {
    return this.#process.save()
  }

  /** Waits for all files. */
  load(saved: unknown): Promise<void> {
    return this.#process.load(saved)
  }

  leave(): unknown {
    return this.#process.leave()
  }

  kill(): void {
    this.#ended = true
    this.#process.kill()
  }
}
