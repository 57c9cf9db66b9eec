import type {
  Clock,
  FileViews,
  Process,
  ProcessInput,
  ProcessOutput,
  ProcessSpec,
  StepResult,
} from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'
import type { PyodideProcess } from '../pyodide-process.ts'
import { notify, ProcessTable, SIGKILL, systemCalls, type ProcessEntry } from './process-table.ts'
import type { SystemCalls } from './system-calls.ts'
import { isSetting } from '../settings.ts'

/** Whether a program has a package whose workers fork: Celery's billiard, or RQ. */
export const mayFork = ({ packages = {} }: ProcessSpec): boolean =>
  Object.keys(packages).some((name) => /^(billiard|rq)-\d/.test(name))

type Make = (calls: SystemCalls) => PyodideProcess | Promise<PyodideProcess>

/** What the processes have done so far in a step. */
interface Step {
  now: Ns
  clock: Clock | undefined
  outputs: ProcessOutput[]
  ticks: number
  chargedTicks: number
  wrote?: true
}

/**
 * A program and the children that it has forked, as one process of the kernel (decision 18). Each child is an
 * interpreter that starts with a copy of its parent's memory. They take turns until none has anything left to do.
 */
export class ProcessTree implements Process {
  readonly #make: Make
  readonly #calls = systemCalls(() => this.#table)
  #table = new ProcessTable()
  #first!: PyodideProcess
  /** The interpreters of children that have ended. RQ forks for each job, and a new interpreter takes far longer. */
  #spare: PyodideProcess[] = []

  private constructor(make: Make) {
    this.#make = make
  }

  static async create(make: Make): Promise<ProcessTree> {
    const tree = new ProcessTree(make)
    tree.#table.first.interpreter = tree.#first = await make(tree.#calls)
    return tree
  }

  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult | Promise<StepResult> {
    const step: Step = { now, clock, outputs: [], ticks: 0, chargedTicks: 0 }
    const table = this.#table
    if (table.isUsed) {
      for (const input of inputs) {
        const receivers = isSetting(input) ? table.members : table.sockets.receiversOf(input)
        for (const member of receivers) member.inputs.push(input)
      }
      return this.#takeTurns(step)
    }
    const goOn = (result: StepResult): StepResult | Promise<StepResult> => {
      if (!table.isUsed) return result
      this.#take(table.first, result, step)
      return this.#takeTurns(step)
    }
    const result = this.#first.step(now, inputs, clock)
    return result instanceof Promise ? result.then(goOn) : goOn(result)
  }

  async #takeTurns(step: Step): Promise<StepResult> {
    const table = this.#table
    const isDue = ({ inputs, deadline, interpreter }: ProcessEntry): boolean =>
      interpreter !== null && (inputs.length > 0 || (deadline !== null && deadline <= step.now))
    while (table.first.status === null) {
      const members = [...table.members]
      const ended = members.find(({ status, interpreter }) => status !== null && interpreter !== null)
      const unborn = members.find(({ status, interpreter }) => status === null && interpreter === null)
      const due = members.find(isDue)
      if (ended) this.#bury(ended, step)
      else if (unborn) await this.#start(unborn, step)
      else if (due) await this.#run(due, step)
      else break
    }
    const deadlines = [...table.members].flatMap(({ deadline }) => deadline ?? [])
    const isOver = table.first.status !== null || deadlines.length === 0
    const { outputs, ticks, chargedTicks, wrote } = step
    return {
      outputs,
      deadline: isOver ? null : Math.min(...deadlines),
      ticks,
      chargedTicks,
      ...(wrote ? { wrote } : {}),
    }
  }

  async #run(member: ProcessEntry, step: Step): Promise<void> {
    this.#table.current = member
    this.#take(member, await member.interpreter!.step(step.now, member.inputs.splice(0), step.clock), step)
  }

  #take(member: ProcessEntry, { outputs, deadline, ticks = 0, chargedTicks = 0, wrote }: StepResult, step: Step): void {
    const { first, sockets, warnings } = this.#table
    for (const text of warnings.splice(0)) step.outputs.push({ kind: 'stderr', text })
    member.deadline = deadline
    step.ticks += ticks
    step.chargedTicks += chargedTicks
    // The files are those of the first interpreter, which therefore notices what its children write.
    const files = member === first ? { outputs: [], wrote } : this.#first.changesOfOthers()
    step.outputs.push(...files.outputs)
    if (files.wrote) step.wrote = true
    for (const output of outputs) {
      if (output.kind === 'exit') member.status ??= output.cause === 'limit' ? SIGKILL : output.code << 8
      if (output.kind === 'exit' ? member === first : sockets.passes(member, output)) step.outputs.push(output)
    }
  }

  /** Copies the parent, and runs the child until it waits for something. Only then does the parent continue. */
  async #start(child: ProcessEntry, step: Step): Promise<void> {
    const table = this.#table
    const parent = child.parent!
    const interpreter = await this.#copyOf(parent)
    if (interpreter === null) {
      table.members.delete(child)
      return notify(parent, `forked ${child.pid} 0`)
    }
    child.interpreter = interpreter
    table.pipes.inherit(parent, child)
    notify(child, `child ${child.pid}`)
    notify(parent, `forked ${child.pid} 1`)
    await this.#run(child, step)
  }

  /** Returns null if the parent cannot be copied, or ends before there is an interpreter. */
  async #copyOf(parent: ProcessEntry): Promise<PyodideProcess | null> {
    for (;;) {
      const interpreter = this.#spare.pop() ?? (await this.#make(this.#calls))
      const outcome = parent.status === null ? interpreter.becomeCopyOf(parent.interpreter!) : null
      if (outcome === 'copied') return interpreter
      interpreter.kill()
      if (outcome !== 'unfit') return null
    }
  }

  #bury(member: ProcessEntry, step: Step): void {
    const { locks, pipes, sockets } = this.#table
    this.#spare.push(member.interpreter!)
    Object.assign(member, { interpreter: null, deadline: null, inputs: [] })
    pipes.closeAll(member)
    locks.releaseAll(member)
    step.outputs.push(...sockets.closeAll(member))
    notify(member.parent!, 'wake')
  }

  #killChildren(): void {
    const { members, first } = this.#table
    for (const member of members) {
      member.status ??= SIGKILL
      if (member !== first) member.interpreter?.kill()
    }
    for (const spare of this.#spare.splice(0)) spare.kill()
  }

  /** A worker always has parked stacks, so nothing is lost by having no checkpoints of children. */
  hasCheckpoint(): boolean {
    return !this.#table.isUsed && this.#first.hasCheckpoint()
  }

  checkpoint(earlier?: unknown): unknown {
    return this.hasCheckpoint() ? this.#first.checkpoint(earlier) : null
  }

  takesBack(checkpoint: unknown): boolean {
    return this.#first.takesBack(checkpoint)
  }

  restore(checkpoint: unknown): void {
    this.#killChildren()
    this.#table = new ProcessTable()
    this.#table.first.interpreter = this.#first
    this.#first.restore(checkpoint)
  }

  canSave(): boolean {
    return this.hasCheckpoint() && this.#first.canSave()
  }

  save(): unknown {
    return this.#first.save()
  }

  load(saved: unknown): Promise<void> {
    return this.#first.load(saved)
  }

  leave(): unknown {
    return this.#first.leave()
  }

  files(): FileViews {
    return this.#first.files()
  }

  kill(): void {
    this.#killChildren()
    this.#first.kill()
  }
}
