import {
  isMeasurable,
  type Clock,
  type Process,
  type ProcessFactory,
  type ProcessInput,
  type ProcessSpec,
  type StepResult,
} from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import { historyKey, specKey, estimateStepBytes } from './history-key.ts'
import { MemoryBudget, type Cache } from './memory-budget.ts'

/** The inputs of a process in one step. */
type Given = [now: Ns, inputs: ProcessInput[], clock?: Clock]

/** The state of a process after a certain history of inputs. */
interface Moment {
  /** The step that led here. null: the program has not begun, or this moment is not in the cache. */
  step: { before: Moment; given: Given; result: StepResult } | null
  /** Known next moments, by the inputs of the step, and also by the entropy if the step depended on it. */
  next: Map<string, Moment>
  /** A checkpoint of an interpreter at this moment; null if there is none. */
  image: unknown
  /** Worlds will start from here repeatedly, so the next interpreter that gets here saves a checkpoint. */
  wanted: boolean
  /** Stands for the files that a process leaves if it ends here. */
  left?: number
}

/**
 * The files that the processes of one world have left, by their numbers. An interpreter is asked for them only if the
 * next process has to run.
 */
type LeftBehind = Map<number, () => Promise<unknown>>

/** A running interpreter, and its position in the history. */
interface Interpreter {
  process: Process
  at: Moment
}

/** Everything that is known about processes with one spec. */
interface Life {
  key: string
  birth: Moment
  weight: number
}

/** The usual size in bytes of a checkpoint that another thread keeps. */
const IMAGE = 8 * 1024 * 1024

const sizeOf = (image: unknown): number =>
  isMeasurable(image) ? [...image.parts()].reduce((sum, { byteLength }) => sum + byteLength, 0) : IMAGE

const newMoment = (step: Moment['step']): Moment => ({ step, next: new Map(), image: null, wanted: false })

/**
 * Caches the results of process steps. A process depends only on its spec and its inputs (SPEC T1 to T3), so one with
 * the same spec and inputs as before need not run. Most services are the same in all variants of a lesson, and after
 * most edits. An interpreter is created, or restored to the right state, only when a process gets new inputs.
 */
export class StepCache implements Cache {
  readonly #budget: MemoryBudget
  readonly #lives = new Map<string, Life>()
  /** The processes that have an interpreter. */
  readonly awake = new Set<CachedProcess>()
  #weight = 0
  #lastLeft = 0
  /** The entry for which room is being made. */
  #growing: Life | null = null

  constructor(budget = new MemoryBudget()) {
    this.#budget = budget
    budget.add(this, 'steps')
  }

  get bytes(): number {
    return this.#weight
  }

  /** Drops the entry that was used least recently. */
  dropOne(): boolean {
    for (const old of this.#lives.values()) {
      if (old === this.#growing) continue
      this.#weight -= old.weight
      return this.#lives.delete(old.key)
    }
    return false
  }

  /** `limits`: everything else on which the factory's processes depend. */
  wrap(factory: ProcessFactory, limits: string): { create(spec: ProcessSpec): Process } {
    const leftBehind: LeftBehind = new Map()
    const make = async (spec: ProcessSpec): Promise<Process> =>
      factory.create(spec.left === undefined ? spec : { ...spec, left: await leftBehind.get(spec.left as number)!() })
    return {
      create: (spec) =>
        new CachedProcess(
          this,
          this.#lifeOf(`${limits} ${specKey(spec)}`),
          String(spec.entropy),
          () => make(spec),
          leftBehind,
        ),
    }
  }

  /** Returns the interpreters of idle processes to their pool. Each gets another one when it has new inputs. */
  hibernate(): void {
    for (const process of this.awake) process.hibernate()
  }

  /** Equal numbers mean equal files, so the process that finds them can be cached, too. */
  leftAt(moment: Moment): number {
    return (moment.left ??= ++this.#lastLeft)
  }

  /** Adds the moment after a step that an interpreter has run. */
  add(life: Life, before: Moment, key: string, given: Given, result: StepResult): Moment {
    const weight = estimateStepBytes(key, result)
    if (!this.#makeRoom(life, weight)) return newMoment(null)
    this.#count(life, weight)
    const moment = newMoment({ before, given, result })
    before.next.set(key, moment)
    return moment
  }

  /** The process needs its checkpoint, so one that does not fit is kept too. It then leaves no room for further steps. */
  addImage(life: Life, moment: Moment, image: unknown): void {
    const weight = sizeOf(image)
    moment.image = image
    this.#makeRoom(life, weight)
    this.#count(life, weight)
  }

  #lifeOf(key: string): Life {
    const life = this.#lives.get(key) ?? { key, birth: newMoment(null), weight: 0 }
    // Moves the entry to the end of the map, where the most recently used one is.
    this.#lives.delete(key)
    this.#lives.set(key, life)
    return life
  }

  /** The entry was dropped while its process was still running. Nobody will use it again. */
  #isDropped(life: Life): boolean {
    return this.#lives.get(life.key) !== life
  }

  #makeRoom(life: Life, weight: number): boolean {
    if (this.#isDropped(life)) return false
    this.#growing = life
    const fits = this.#budget.makeRoom('steps', weight)
    this.#growing = null
    return fits
  }

  #count(life: Life, weight: number): void {
    if (this.#isDropped(life)) return
    life.weight += weight
    this.#weight += weight
  }
}

class CachedProcess implements Process {
  readonly #cache: StepCache
  readonly #life: Life
  readonly #entropy: string
  readonly #make: () => Promise<Process>
  readonly #leftBehind: LeftBehind
  #at: Moment
  /** The interpreter and its position in the history; null until one is needed. */
  #real: Interpreter | null = null
  /** Its interpreter is in the middle of a step, or of catching up. */
  #isBusy = false

  constructor(cache: StepCache, life: Life, entropy: string, make: () => Promise<Process>, leftBehind: LeftBehind) {
    this.#cache = cache
    this.#life = life
    this.#entropy = entropy
    this.#make = make
    this.#leftBehind = leftBehind
    this.#at = life.birth
  }

  step(...given: Given): StepResult | Promise<StepResult> {
    const key = historyKey(...given)
    const known = this.#at.next.get(key) ?? this.#at.next.get(this.#byChance(key))
    if (known) {
      this.#at = known
      return known.step!.result
    }
    const result =
      this.#real?.at === this.#at
        ? this.#stepReally(this.#real, key, given)
        : this.#catchUp().then((real) => this.#stepReally(real, key, given))
    if (!(result instanceof Promise)) return result
    this.#isBusy = true
    return result.finally(() => (this.#isBusy = false))
  }

  /** Gives up the interpreter, provided that the cache has every step that led to its state. */
  hibernate(): void {
    let from = this.#at
    while (from.image === null && from.step !== null) from = from.step.before
    if (!this.#isBusy && (from.image !== null || from === this.#life.birth)) this.kill()
  }

  #byChance(key: string): string {
    return `${this.#entropy} ${key}`
  }

  #stepReally(real: Interpreter, key: string, given: Given): StepResult | Promise<StepResult> {
    const done = (result: StepResult): StepResult => {
      this.#at = real.at = this.#cache.add(
        this.#life,
        this.#at,
        result.leavesNothingToChance ? key : this.#byChance(key),
        given,
        result,
      )
      return result
    }
    const result = real.process.step(...given)
    return result instanceof Promise ? result.then(done) : done(result)
  }

  /**
   * Brings an interpreter to the state of the process. It starts from its current position, from the last checkpoint on
   * the way, or from the beginning.
   */
  async #catchUp(): Promise<Interpreter> {
    const missed: Moment[] = []
    let from = this.#at
    for (; from !== this.#real?.at && from.image === null && from.step !== null; from = from.step.before)
      missed.push(from)
    const real = this.#real?.at === from ? this.#real : await this.#putTo(from)
    for (const moment of missed.reverse()) {
      await real.process.step(...moment.step!.given)
      real.at = moment
      if (moment.wanted) this.#leaveImage(real)
    }
    return real
  }

  async #putTo(moment: Moment): Promise<Interpreter> {
    // An interpreter can go back only with a checkpoint.
    if (moment.image === null || this.#real?.process.takesBack?.(moment.image) === false) this.kill()
    this.#real ??= { process: await this.#make(), at: this.#life.birth }
    this.#cache.awake.add(this)
    if (moment.image !== null) this.#real.process.restore(moment.image)
    this.#real.at = moment
    return this.#real
  }

  #leaveImage({ process, at }: Interpreter): boolean {
    const image = process.checkpoint()
    at.wanted = false
    if (image !== null) this.#cache.addImage(this.#life, at, image)
    return image !== null
  }

  /** A moment in the cache serves as the checkpoint. */
  checkpoint(): Moment | null {
    if (this.#at.image !== null) return this.#at
    if (this.#real?.at === this.#at) return this.#leaveImage(this.#real) ? this.#at : null
    this.#at.wanted = true
    return this.#at
  }

  restore(checkpoint: unknown): void {
    this.#at = checkpoint as Moment
  }

  leave(): number {
    const [at, left] = [this.#at, this.#cache.leftAt(this.#at)]
    let files = this.#real?.at === at ? Promise.resolve(this.#real.process.leave?.()) : null
    if (files !== null || !this.#leftBehind.has(left)) this.#leftBehind.set(left, () => (files ??= this.#filesAt(at)))
    return left
  }

  async #filesAt(moment: Moment): Promise<unknown> {
    const again = new CachedProcess(this.#cache, this.#life, this.#entropy, this.#make, this.#leftBehind)
    again.#isBusy = true
    again.restore(moment)
    try {
      return (await again.#catchUp()).process.leave?.()
    } finally {
      again.kill()
    }
  }

  kill(): void {
    this.#real?.process.kill()
    this.#real = null
    this.#cache.awake.delete(this)
  }
}
