import type { Clock, FileViews, Process, ProcessInput, StepResult } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import type { ArchivePieces } from './archive-pieces.ts'
import type { ProcessOptions, PyodideProcess } from './pyodide-process.ts'

type Call = ProcessOptions['call']
type Create = (call: Call) => PyodideProcess | Promise<PyodideProcess>

/** After so many steps, all pieces are fetched, so that the inputs need not be kept any longer. */
const LONG_HISTORY = 3000

/**
 * A process that starts before all pieces of the sandbox's archives have arrived. If it reads a missing one, it is
 * created again once that is here, and gets all of its inputs again. A process depends only on its inputs (SPEC T1 to
 * T3), so the result is the same.
 */
export class ReplayingProcess implements Process {
  readonly #pieces: ArchivePieces
  readonly #create: Create
  readonly #call: Call
  #process!: PyodideProcess
  /** The checkpoint that was restored last, and the inputs since then. */
  #origin: unknown = null
  #given: [now: Ns, inputs: ProcessInput[], clock?: Clock][] = []
  /** The answers that a judge has had since then, and how many of them the present interpreter has had. */
  #answers: string[] = []
  #answered = 0
  #isKilled = false

  private constructor(pieces: ArchivePieces, create: Create, call: Call) {
    this.#pieces = pieces
    this.#create = create
    this.#call = call && ((request) => this.#answer(request, call))
  }

  /** `call`: the function that the process gets by way of `create`. */
  static async create(pieces: ArchivePieces, create: Create, call: Call): Promise<ReplayingProcess> {
    const process = new ReplayingProcess(pieces, create, call)
    await process.#begin()
    return process
  }

  /** Setting a process up can already read a missing piece, as for an older version of Python. */
  async #begin(): Promise<void> {
    for (;;) {
      const { misses } = this.#pieces
      try {
        this.#process = await this.#create(this.#call)
        if (!this.#process.missed) return
        this.#process.kill()
      } catch (error) {
        if (this.#pieces.misses === misses) throw error
      }
      await this.#pieces.waitForMissed()
    }
  }

  async #answer(request: string, call: NonNullable<Call>): Promise<string> {
    const index = this.#answered++
    if (index < this.#answers.length) return this.#answers[index]!
    const answer = await call(request)
    if (!this.#pieces.isComplete) this.#answers.push(answer)
    return answer
  }

  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult | Promise<StepResult> {
    if (this.#pieces.isComplete) {
      this.#forget(null)
      return this.#process.step(now, inputs, clock)
    }
    if (this.#given.push([now, inputs, clock]) % LONG_HISTORY === 0) this.#pieces.fetchAll().catch(() => {})
    const result = this.#process.step(now, inputs, clock)
    const validate = (known: StepResult): StepResult | Promise<StepResult> =>
      this.#process.missed ? this.#replay(known) : known
    return result instanceof Promise ? result.then(validate) : validate(result)
  }

  async #replay(invalid: StepResult): Promise<StepResult> {
    let result = invalid
    while (this.#process.missed && !this.#isKilled) {
      this.#process.kill()
      await this.#pieces.waitForMissed()
      await this.#begin()
      if (this.#isKilled) this.#process.kill()
      else if (this.#origin !== null) this.#process.restore(this.#origin)
      this.#answered = 0
      for (const given of this.#given) if (!this.#process.missed) result = await this.#process.step(...given)
    }
    return result
  }

  #forget(origin: unknown): void {
    this.#origin = origin
    this.#given = []
    this.#answers = []
    this.#answered = 0
  }

  hasCheckpoint(): boolean {
    return !this.#process.missed && this.#process.hasCheckpoint()
  }

  checkpoint(earlier?: unknown): unknown {
    return this.hasCheckpoint() ? this.#process.checkpoint(earlier) : null
  }

  takesBack(checkpoint: unknown): boolean {
    return this.#process.takesBack(checkpoint)
  }

  restore(checkpoint: unknown): void {
    this.#process.restore(checkpoint)
    this.#forget(checkpoint)
  }

  canSave(): boolean {
    return this.hasCheckpoint() && this.#process.canSave()
  }

  save(): unknown {
    return this.#process.save()
  }

  /** Waits for all pieces, because nothing could be replayed from a loaded state. */
  async load(saved: unknown): Promise<void> {
    await this.#pieces.fetchAll()
    return this.#process.load(saved)
  }

  leave(): unknown {
    return this.#process.leave()
  }

  files(): FileViews {
    return this.#process.files()
  }

  kill(): void {
    this.#isKilled = true
    this.#process.kill()
  }
}
