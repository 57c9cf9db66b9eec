import { isSameContent as isSameFile } from '../../contract/files.ts'
import type { CheckRequest, Verdict } from '../../contract/grade.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { CheckListener, Preparation } from '../../contract/runtime.ts'
import type { LabWithFiles } from '../memory-plan.ts'
import { CheckQueue } from './check-queue.ts'
import type { EnginePool } from './engine-pool.ts'
import type { Engine, Job } from './engine.ts'
import { LabDemand } from './lab-demand.ts'

/** [G3] What a device's memory and cores allow. */
export interface JudgeLimits {
  /** How many engines may share the checks of a lab, in addition to the first one, which runs the visible lab. */
  judges: (lab: LabWithFiles, neededBytes?: number) => number
  /** Those engines are started only for a lab whose checks have proved to take this long. By default, they start at once. */
  slowChecksMs?: number
  /**
   * Whether the first of so many engines may have a judge too. It has one on request if there are no others or, by
   * default, while none is open.
   */
  canLabEngineJudge?: (lab: LabWithFiles, isRunning: boolean, engines: number) => boolean
}

/** Runs a lesson's checks in several engines at once. */
export class ParallelChecks {
  readonly #pool: EnginePool
  readonly #limits: JudgeLimits
  /** The queue of the latest files, until they change or have had their whole verdict. */
  #queue: CheckQueue | null = null
  /** The queue for which each engine works. */
  readonly #employers = new WeakMap<Engine, { queue: CheckQueue; runId: string }>()
  /** The run ids of each engine's dismissed judges that have not ended yet. */
  readonly #dismissed = new WeakMap<Engine, Set<string>>()
  #lastId = 0
  #demand = new LabDemand()

  constructor(pool: EnginePool, limits: JudgeLimits) {
    this.#pool = pool
    this.#limits = limits
  }

  readonly prepare = (request: CheckRequest | null, preparation: Preparation = 'boot', world?: OutsideWorld): void => {
    if (request === null || this.#pool.isDisposed) return this.#drop()
    const queue = this.#openQueue(request)
    const further = this.#listFurtherEngines(request, world)
    const engines = further.length === 0 && this.#canLabEngineJudge(request) ? [0] : further
    if (preparation === 'none' || engines.length === 0) return queue.setIdleJudges(null)
    queue.setIdleJudges(preparation === 'run' ? engines.length : 0)
    if (!queue.needsJudge) return
    for (const index of engines) this.#invite(queue, index, { isAwaited: false, world }).catch(() => {})
  }

  readonly check = async (request: CheckRequest, listener: CheckListener, world?: OutsideWorld): Promise<Verdict> => {
    if (this.#pool.isDisposed) this.#drop()
    const queue = this.#openQueue(request)
    const findJudges = async (): Promise<void> => {
      if (world && queue.judgeCount > 0) return
      const further = this.#listFurtherEngines(request, world)
      const invite = (index: number): Promise<void> => this.#invite(queue, index, { isAwaited: true, world })
      // While no other engine is open, the lab's own stands in if the device allows it.
      const standsIn = further.length === 0 || (!this.#pool.isReady(1) && this.#canLabEngineJudge(request, true))
      await Promise.any((standsIn ? [0, ...further] : further).map(invite)).catch((error: AggregateError) => {
        if (standsIn) throw error.errors[0]
        return invite(0)
      })
    }
    // The lab's engine helps only after the first result, which its start would delay on a computer with few cores.
    let mayBorrow = world === undefined
    const result: CheckListener['result'] = (one) => {
      listener.result(one)
      if (mayBorrow && this.#canLabEngineJudge(request)) void this.#callForHelp(queue, [0])
      mayBorrow = false
      // The Check may have turned out to be slow.
      if (this.#pool.size === 1 && !world) void this.#callForHelp(queue, this.#listFurtherEngines(request, world))
    }
    const verdict = await queue.wait({ names: request.names, listener: { ...listener, result }, findJudges })
    // Whoever asks again without an edit wants the checks to run again.
    if (queue === this.#queue && (verdict.error !== '' || !request.names)) this.#drop()
    return verdict
  }

  /** [K44] How many engines besides the first may work for this lab: those that are open, or that fit its measured need. */
  countFurtherEngines(lab: LabWithFiles): number {
    return Math.max(this.#limits.judges(lab, this.#demand.neededBytes), this.#countOpenEngines(lab))
  }

  /** The engines that would share a Check. The lab's own is left to a running lab, unless somebody waits or there is no other. */
  listSpareEngines(run: CheckRequest['run'], isAwaited: boolean): number[] {
    const further = listEngines(this.countFurtherEngines(run))
    return further.length === 0 || ((isAwaited || !this.#pool.hasLiveRun) && this.#canLabEngineJudge({ run }))
      ? [...further, 0]
      : further
  }

  /** A lab that starts in the first engine gets the memory of a judge that nobody waits for, unless both fit. */
  makeRoomForRun(): void {
    const queue = this.#queue
    if (!queue || this.#pool.size > 1) return
    if (this.#demand.isCrowded || !this.#limits.canLabEngineJudge?.(queue.request.run, true, 1))
      queue.setIdleJudges(null)
  }

  /** [K45] The running lab has had to lend its interpreters, so from now on only checks that somebody waits for join it. */
  leaveLabAlone(): void {
    this.#demand.isCrowded = true
    if (this.#pool.size === 1) this.#queue?.setIdleJudges(null)
  }

  /** The next checks are those of another lab. */
  forgetLab(): void {
    this.#demand = new LabDemand()
  }

  /** The further engines that are open already, as far as the lab's estimate allows them. */
  #countOpenEngines(lab: LabWithFiles): number {
    return Math.min(this.#limits.judges(lab), Math.max(this.#pool.size - 1, 0))
  }

  /** The handlers of an outside world may remember earlier requests, so they serve one judge at a time. */
  #listFurtherEngines({ run }: Pick<CheckRequest, 'run'>, world: OutsideWorld | undefined): number[] {
    const isSlow = this.#demand.totalMs >= (this.#limits.slowChecksMs ?? 0)
    const further = isSlow ? this.countFurtherEngines(run) : this.#countOpenEngines(run)
    return listEngines(Math.min(further, world ? 1 : Infinity))
  }

  #canLabEngineJudge({ run }: Pick<CheckRequest, 'run'>, byDefault = false): boolean {
    if (this.#demand.isCrowded && this.#pool.hasLiveRun) return false
    return this.#limits.canLabEngineJudge?.(run, this.#pool.hasLiveRun, this.#pool.size || 1) ?? byDefault
  }

  #openQueue(request: CheckRequest): CheckQueue {
    if (this.#queue && !isSameWork(this.#queue.request, request)) this.#drop()
    this.#queue ??= new CheckQueue(request)
    this.#queue.reorder(request)
    return this.#queue
  }

  /** If somebody is waiting for the queue, it runs on until they have their verdict. */
  #drop(): void {
    this.#queue?.setIdleJudges(null)
    this.#queue = null
  }

  /** Invites these engines in the middle of a Check, if enough of it is left. */
  async #callForHelp(queue: CheckQueue, engines: number[]): Promise<void> {
    // The results that were already known are told first.
    await Promise.resolve()
    if (!queue.isWorthHelping) return
    for (const index of engines) this.#invite(queue, index, { isAwaited: true, world: undefined }).catch(() => {})
  }

  /** Lets an engine share the checks as soon as it is open. */
  async #invite(
    queue: CheckQueue,
    index: number,
    { isAwaited, world }: { isAwaited: boolean; world: OutsideWorld | undefined },
  ): Promise<void> {
    const engine = await this.#pool.engine(index, isAwaited)
    if (!queue.needsJudge || this.#employers.get(engine)?.queue === queue || (world && queue.judgeCount > 0)) return
    this.#join(queue, engine, world, index === 0 && this.#listFurtherEngines(queue.request, world).length > 0)
  }

  #join(queue: CheckQueue, engine: Engine, world: OutsideWorld | undefined, sharesLabEngine: boolean): void {
    // The id is new each time, because a dismissed judge may still be ending in the same engine.
    const runId = `check-${++this.#lastId}`
    this.#employers.set(engine, { queue, runId })
    const dismissed = this.#dismissed.get(engine) ?? new Set()
    this.#dismissed.set(engine, dismissed)
    const leave = (): void => {
      if (this.#employers.get(engine)?.runId === runId) this.#employers.delete(engine)
    }
    const rest = (isResting: boolean): void => {
      job.isResting = isResting
      engine.updateWatchdog()
    }
    const demand = this.#demand
    let assignedAt = 0
    const handlers = queue.join({
      start: (request, seed) =>
        engine.post({ type: 'check', runId, request, hasWorld: world !== undefined, shared: { seed } }),
      assign(place) {
        rest(false)
        assignedAt = performance.now()
        engine.post({ type: 'next', runId, place })
      },
      sharesLabEngine,
      isBehindAnother: () => dismissed.size > 0,
      dismiss: () => {
        dismissed.add(runId)
        leave()
        rest(false)
        engine.post({ type: 'cancel', runId })
      },
    })
    const job: Job = {
      world,
      message: (message) => {
        if (message.type === 'collected') demand.checkCount = message.count
        if (message.type === 'result') demand.addCheck(performance.now() - assignedAt)
        if (message.type === 'next') demand.addNeed(message.neededBytes ?? 0)
        if (message.type === 'next' && !dismissed.has(runId)) rest(true)
        if (message.type === 'verdict' || message.type === 'failed') {
          leave()
          dismissed.delete(runId)
          engine.end(runId)
        }
        handlers.message(message)
      },
      failed: handlers.failed,
    }
    engine.begin(runId, job)
  }
}

const listEngines = (further: number): number[] => Array.from({ length: further }, (_one, i) => i + 1)

/** Whether two requests have the same results, whichever of them they ask for and in whatever order. */
function isSameWork(one: CheckRequest, other: CheckRequest): boolean {
  const ignored = { names: null, first: null, firstSeed: null, early: null, late: null }
  const describe = ({ run, ...request }: CheckRequest): string =>
    JSON.stringify([
      { ...ignored, ...request, ...ignored },
      { ...run, runId: '', files: Object.keys(run.files), lab: { ...run.lab, packages: null } },
      // A package's name identifies its content, which may have many megabytes.
      Object.keys(run.lab.packages ?? {}),
    ])
  return (
    describe(one) === describe(other) &&
    Object.entries(one.run.files).every(([path, content]) => isSameFile(content, other.run.files[path]))
  )
}
