import { isSameContent as isSameFile } from '../../contract/files.ts'
import type { CheckRequest, Verdict } from '../../contract/grade.ts'
import type { CheckListener } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { EnginePool } from './engine-pool.ts'
import type { Engine, Job } from './engine.ts'
import { SharedCheck, type Judge } from './shared-check.ts'
import type { Lab } from '../../contract/lab.ts'

/** Runs a lesson's checks in several engines at once. A running lab has its engine to itself, if memory allows. */
export class ParallelChecks {
  readonly #pool: EnginePool
  readonly #judges: (lab: Lab) => number
  /** Checks that were started ahead of time and are ready to run. */
  #prepared: SharedCheck | null = null
  #lastId = 0

  constructor(pool: EnginePool, judges: (lab: Lab) => number) {
    this.#pool = pool
    this.#judges = judges
  }

  /** Starts what a check needs, and keeps it until the next call. */
  readonly prepare = (request: CheckRequest | null): void => {
    this.#takePrepared()?.cancel()
    // A cluster's pods leave no memory for judges that merely wait.
    if (request === null || this.#pool.isDisposed || request.run.lab.cluster) return
    const judges = this.#judges(request.run.lab)
    // Without an engine of their own, the checks would take the lab's thread while nobody has asked for them.
    if (judges === 0) return
    this.#prepared = new SharedCheck(`check-${++this.#lastId}`, request, { hasWorld: false, isAwaited: false })
    for (const joining of this.#invite(this.#prepared, 1, judges)) joining.catch(() => {})
  }

  readonly check = async (request: CheckRequest, listener: CheckListener, world?: OutsideWorld): Promise<Verdict> => {
    const ready = this.#pool.isDisposed ? null : this.#takePrepared()
    if (ready?.hasJudges && isSameRequest(ready.request, request)) return ready.go(listener)
    ready?.cancel()
    const shared = new SharedCheck(`check-${++this.#lastId}`, request, {
      hasWorld: world !== undefined,
      isAwaited: true,
    })
    // If no other engine is open yet, the lab's own is better than none.
    const judges = this.#judges(request.run.lab)
    const from = judges > 0 && this.#pool.hasLiveRun && this.#pool.isReady(1) ? 1 : 0
    // The handlers of an outside world may remember earlier requests, so a single judge runs the checks in pytest's
    // order.
    const joining = this.#invite(shared, from, world === undefined ? Math.max(1, judges) : 1, world)
    await Promise.any(joining).catch((error: AggregateError) => {
      throw error.errors[0]
    })
    return shared.go(listener)
  }

  #takePrepared(): SharedCheck | null {
    const prepared = this.#prepared
    this.#prepared = null
    return prepared
  }

  /** Lets `count` engines, beginning at `from`, share the checks. Each joins as soon as it is open. */
  #invite(shared: SharedCheck, from: number, count: number, world?: OutsideWorld): Promise<void>[] {
    return Array.from({ length: count }, async (_one, i) =>
      join(shared, await this.#pool.engine(from + i, shared.isAwaited), world),
    )
  }
}

function join(shared: SharedCheck, engine: Engine, world: OutsideWorld | undefined): void {
  if (!shared.isWorthJoining) return
  const judge: Judge = {
    post: engine.post,
    rest(isResting) {
      job.isResting = isResting
      engine.updateWatchdog()
    },
    done: () => engine.end(shared.id),
  }
  const job: Job = { world, ...shared.join(judge) }
  engine.begin(shared.id, job)
}

/** Compares requests without their run id. */
function isSameRequest(one: CheckRequest, other: CheckRequest): boolean {
  const rest = (request: CheckRequest): string =>
    JSON.stringify({ ...request, run: { ...request.run, runId: '', files: Object.keys(request.run.files) } })
  return (
    rest(one) === rest(other) &&
    Object.entries(one.run.files).every(([path, content]) => isSameFile(content, other.run.files[path]))
  )
}
