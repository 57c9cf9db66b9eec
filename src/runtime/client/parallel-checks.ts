import { isSameContent as isSameFile } from '../../contract/files.ts'
import type { CheckRequest, Verdict } from '../../contract/grade.ts'
import type { Lab } from '../../contract/lab.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { CheckListener, Preparation } from '../../contract/runtime.ts'
import { CheckQueue } from './check-queue.ts'
import type { EnginePool } from './engine-pool.ts'
import type { Engine, Job } from './engine.ts'

/** Runs a lesson's checks in several engines at once. A running lab has its engine to itself, if memory allows. */
export class ParallelChecks {
  readonly #pool: EnginePool
  readonly #judges: (lab: Lab) => number
  /** The queue of the latest files, until they change or have had their whole verdict. */
  #queue: CheckQueue | null = null
  /** The queue for which each engine works. */
  readonly #employers = new WeakMap<Engine, { queue: CheckQueue; runId: string }>()
  /** The run ids of each engine's dismissed judges that have not ended yet. */
  readonly #dismissed = new WeakMap<Engine, Set<string>>()
  #lastId = 0

  constructor(pool: EnginePool, judges: (lab: Lab) => number) {
    this.#pool = pool
    this.#judges = judges
  }

  readonly prepare = (request: CheckRequest | null, preparation: Preparation = 'boot'): void => {
    if (request === null || this.#pool.isDisposed) return this.#drop()
    const queue = this.#openQueue(request)
    const judges = this.#judges(request.run.lab)
    // A cluster's pods leave no memory for judges that merely wait. And without an engine of their own, the checks
    // would take the lab's thread while nobody has asked for them.
    if (preparation === 'none' || request.run.lab.cluster || judges === 0) return queue.setIdleJudges(null)
    // One core is left to the editor and the lab.
    queue.setIdleJudges(preparation === 'run' ? Math.max(1, judges - 1) : 0)
    if (!queue.needsJudge) return
    for (const joining of this.#invite(queue, { from: 1, count: judges, isAwaited: false })) joining.catch(() => {})
  }

  readonly check = async (request: CheckRequest, listener: CheckListener, world?: OutsideWorld): Promise<Verdict> => {
    // The handlers of an outside world may remember earlier requests, so its results are not kept, and a single judge
    // runs the checks in pytest's order, apart from earlier failures.
    if (world !== undefined || this.#pool.isDisposed) this.#drop()
    const queue = world
      ? new CheckQueue({ ...request, early: [], late: [], firstSeed: undefined })
      : this.#openQueue(request)
    const findJudges = (): Promise<void> => {
      const judges = this.#judges(request.run.lab)
      // If no other engine is open yet, the lab's own is better than none. Its judge must not stay, though.
      const from = judges > 0 && this.#pool.hasLiveRun && this.#pool.isReady(1) ? 1 : 0
      if (from === 0) queue.setIdleJudges(null)
      const joining = this.#invite(queue, { from, count: world ? 1 : Math.max(1, judges), isAwaited: true }, world)
      return Promise.any(joining).catch((error: AggregateError) => {
        throw error.errors[0]
      })
    }
    const verdict = await queue.wait({ names: request.names, listener, findJudges })
    // Whoever asks again without an edit wants the checks to run again.
    if (queue === this.#queue && (verdict.error !== '' || !request.names)) this.#drop()
    return verdict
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

  /** Lets `count` engines, beginning at `from`, share the checks. Each joins as soon as it is open. */
  #invite(
    queue: CheckQueue,
    { from, count, isAwaited }: { from: number; count: number; isAwaited: boolean },
    world?: OutsideWorld,
  ): Promise<void>[] {
    return Array.from({ length: count }, async (_one, i) => {
      const engine = await this.#pool.engine(from + i, isAwaited)
      if (queue.needsJudge && queue.judgeCount < count && this.#employers.get(engine)?.queue !== queue)
        this.#join(queue, engine, world)
    })
  }

  #join(queue: CheckQueue, engine: Engine, world: OutsideWorld | undefined): void {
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
    const handlers = queue.join({
      start: (request, seed) =>
        engine.post({ type: 'check', runId, request, hasWorld: world !== undefined, shared: { seed } }),
      assign(place) {
        rest(false)
        engine.post({ type: 'next', runId, place })
      },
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

/** Whether two requests have the same results, whichever of them they ask for and in whatever order. */
function isSameWork(one: CheckRequest, other: CheckRequest): boolean {
  const ignored = { names: null, first: null, firstSeed: null, early: null, late: null }
  const describe = ({ run, ...request }: CheckRequest): string =>
    JSON.stringify([
      { ...ignored, ...request, ...ignored },
      { ...run, runId: '', files: Object.keys(run.files) },
    ])
  return (
    describe(one) === describe(other) &&
    Object.entries(one.run.files).every(([path, content]) => isSameFile(content, other.run.files[path]))
  )
}
