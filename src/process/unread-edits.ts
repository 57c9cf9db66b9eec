import type { Clock, Process, ProcessFactory, ProcessInput, ProcessSpec, StepResult } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import { specKey } from './history-key.ts'
import { listSources } from './program-sources.ts'

type Sources = Record<string, string>

/** The Python files with which a program has run, and those of them that it has opened or looked at. */
interface Version {
  /** The rest of its spec. */
  key: string
  sources: Sources
  read: Set<string>
}

/** The inputs of a process, as a list from the latest step back. */
type History = { given: [now: Ns, inputs: ProcessInput[], clock?: Clock]; before: History } | null

/** How a process is run. */
interface Plan {
  /** The spec that was asked for, and the one that is used. */
  own: ProcessSpec
  used: ProcessSpec
  /** The files in which the two differ, with their own text. */
  edits: Sources
  /** Where the files that it reads are noted. */
  read: Set<string>
  /** The process that has left it its files, if those lack the edits. */
  before?: Position
}

/** The history is kept only while there are edits. */
interface Position {
  plan: Plan
  history: History
}

/** How many versions are remembered, of all programs together. */
const KEPT = 48

const keyOf = (spec: ProcessSpec): string => specKey({ ...spec, files: {}, left: undefined })
const planAsItIs = (own: ProcessSpec): Plan => ({ own, used: own, edits: {}, read: new Set() })
const hasEdits = ({ edits }: Plan): boolean => Object.keys(edits).length > 0

/**
 * [G150] Keeps a program's cached steps valid after edits to files that it never reads. Services often share a folder,
 * so an edit of one would otherwise run all of them again. Such a program gets the earlier text of those files. If it
 * reads one after all, that step is discarded, and a process with the right files gets all inputs again.
 */
export class UnreadEdits {
  readonly #describeStart: (spec: ProcessSpec) => string | null
  /** The most recently used is first. */
  #versions: Version[] = []

  /**
   * `describeStart`: whatever the host concludes from a program's files before it runs; null if the program's steps do
   * not tell which files they read.
   */
  constructor(describeStart: (spec: ProcessSpec) => string | null) {
    this.#describeStart = describeStart
  }

  /** `cached`: creates the processes of one world. */
  wrap(cached: CachedFactory): ProcessFactory {
    const ended = new Map<unknown, Ended>()
    return {
      create: (spec) => {
        const plan = spec.left === undefined ? this.#plan(spec) : planRestart(spec, ended.get(spec.left))
        return new PlannedProcess(cached, plan, ended)
      },
    }
  }

  #plan(own: ProcessSpec): Plan {
    const start = this.#describeStart(own)
    if (start === null) return planAsItIs(own)
    const sources = Object.fromEntries(listSources({ files: own.files }))
    const key = `${keyOf(own)} ${JSON.stringify(Object.keys(sources))}`
    const planWith = ({ sources: earlier, read }: Version): Plan => ({
      own,
      used: { ...own, files: { ...own.files, ...earlier } },
      edits: Object.fromEntries(Object.entries(sources).filter(([path, text]) => text !== earlier[path])),
      read,
    })
    const fits = (version: Version): boolean => {
      if (version.key !== key) return false
      const plan = planWith(version)
      if (!hasEdits(plan)) return true
      const isUnread = version.read.size > 0 && Object.keys(plan.edits).every((path) => !version.read.has(path))
      return isUnread && this.#describeStart(plan.used) === start
    }
    const version = this.#versions.find(fits) ?? { key, sources, read: new Set<string>() }
    this.#versions = [version, ...this.#versions.filter((other) => other !== version)].slice(0, KEPT)
    return planWith(version)
  }
}

interface CachedFactory {
  create(spec: ProcessSpec): Process
}

/** A process that has ended, and what stands for its files in the cache. */
type Ended = Position & { left: unknown }

function planRestart(own: ProcessSpec, ended: Ended | undefined): Plan {
  if (!ended) return planAsItIs(own)
  const { edits, read } = ended.plan
  return { own, used: { ...own, left: ended.left }, edits, read, ...(hasEdits(ended.plan) && { before: ended }) }
}

class PlannedProcess implements Process {
  readonly #cached: CachedFactory
  readonly #ended: Map<unknown, Ended>
  #plan: Plan
  #history: History = null
  #process: Process
  #isKilled = false

  constructor(cached: CachedFactory, plan: Plan, ended: Map<unknown, Ended>) {
    this.#cached = cached
    this.#ended = ended
    this.#plan = plan
    this.#process = cached.create(plan.used)
  }

  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult | Promise<StepResult> {
    const { own, edits, read, before } = this.#plan
    const isFirst = this.#history === null
    if (hasEdits(this.#plan)) this.#history = { given: [now, inputs, clock], before: this.#history }
    // Another command may start differently because of the edits.
    if (isFirst && before && keyOf(before.plan.own) !== keyOf(own)) return this.#takeEdits()
    const validate = (result: StepResult): StepResult | Promise<StepResult> => {
      for (const path of result.read ?? []) read.add(path)
      return result.read?.some((path) => Object.hasOwn(edits, path)) ? this.#takeEdits() : result
    }
    const result = this.#process.step(now, inputs, clock)
    return result instanceof Promise ? result.then(validate) : validate(result)
  }

  async #takeEdits(): Promise<StepResult> {
    const result = await this.#replay({ plan: this.#plan, history: this.#history })
    this.#history = null
    return result
  }

  /** Goes to a position with the right files, and returns the result of its last step. */
  async #replay({ plan: { own, before }, history }: Position): Promise<StepResult> {
    if (before) await this.#replay(before)
    this.#follow(planAsItIs(before ? { ...own, left: this.#process.leave!() } : own))
    const steps: NonNullable<History>[] = []
    for (let step = history; step; step = step.before) steps.push(step)
    let result: StepResult = { outputs: [], deadline: null }
    for (const { given } of steps.reverse()) if (!this.#isKilled) result = await this.#process.step(...given)
    return result
  }

  #follow(plan: Plan): void {
    this.#process.kill()
    this.#plan = plan
    this.#process = this.#cached.create(plan.used)
  }

  checkpoint(): (Position & { image: unknown }) | null {
    const image = this.#process.checkpoint()
    return image === null ? null : { plan: this.#plan, history: this.#history, image }
  }

  restore(checkpoint: unknown): void {
    const { plan, history, image } = checkpoint as Position & { image: unknown }
    if (plan !== this.#plan) this.#follow(plan)
    this.#history = history
    this.#process.restore(image)
  }

  /** As in the cache, equal values mean equal files. */
  leave(): unknown {
    const left = this.#process.leave!()
    const own = hasEdits(this.#plan) ? JSON.stringify([left, this.#plan.edits]) : left
    this.#ended.set(own, { plan: this.#plan, history: this.#history, left })
    return own
  }

  kill(): void {
    this.#isKilled = true
    this.#process.kill()
  }
}
