import type { LabEvent } from '../../contract/events.ts'
import type { CheckResult } from '../../contract/grade.ts'
import type { BisectRequest, PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import { Steering } from '../../checks/bisect/counterfactuals.ts'
import { findPointOfNoReturn, type Bounds, type FailedRun } from '../../checks/bisect/point-of-no-return.ts'
import { runChecks, type CheckDeps } from '../../checks/grade/run-checks.ts'
import type { World } from '../../kernel/index.ts'
import { Deferred } from './deferred.ts'

interface BisectDeps extends Omit<CheckDeps, 'createWorld' | 'shared'> {
  createWorld(...given: Parameters<CheckDeps['createWorld']>): World
  /** Wraps a world so that the engine stays responsive. */
  wrap(world: World): World
}

/**
 * Searches for the point of no return of a failed check. One judge runs the check repeatedly, as it would run several
 * checks, each time in a world restored to its start. Unchanged parts of a run cost little, because the results of the
 * processes are cached.
 */
export async function bisectCheck(
  { request, id, seed }: BisectRequest,
  deps: BisectDeps,
  bounds: Bounds,
): Promise<PointOfNoReturn> {
  const check = new RepeatedCheck(new Steering(bounds.isOver))
  const { createWorld, wrap, ...rest } = deps
  const judged = runChecks(
    { ...request, first: [] },
    {
      ...rest,
      isSteered: true,
      createWorld: (run, onEvents) => wrap(check.steering.attach(createWorld(run, onEvents))),
      shared: { seed, next: () => check.next() },
    },
    {
      collected: (_count, planned = []) => check.choose(planned.findIndex((one) => one.id === id && one.seed === seed)),
      result: (result) => check.take(result),
      log: (_id, _seed, events) => {
        check.events = events
      },
    },
  )
  const broken = check.broken.promise
  const ended = judged.then(({ error }) => {
    throw new Error(error || 'the check ended before the search finished')
  })
  try {
    return await Promise.race([findPointOfNoReturn(check, bounds), ended, broken])
  } finally {
    check.end()
    await judged.catch(() => {})
  }
}

/** Connects the judge, which asks for its next check, with the search, which wants another run. */
class RepeatedCheck implements FailedRun {
  readonly steering: Steering
  events: readonly LabEvent[] = []
  /** Rejects if the check cannot even run once as it did. */
  readonly broken = new Deferred<never>()
  #isFirst = true
  #place = -1
  #isOver = false
  #judge: ((place: number | null) => void) | null = null
  #search: ((passes: boolean) => void) | null = null

  constructor(steering: Steering) {
    this.steering = steering
  }

  log(): readonly LabEvent[] {
    return this.events
  }

  choose(place: number): void {
    this.#place = place
  }

  play(): Promise<boolean> {
    return new Promise((resolve) => {
      this.#search = resolve
      this.#meet()
    })
  }

  next(): Promise<number | null> {
    return new Promise((resolve) => {
      this.#judge = resolve
      this.#meet()
    })
  }

  take({ outcome, message }: CheckResult): void {
    if (outcome === 'error' && this.#isFirst) this.broken.reject(new Error(message))
    this.#isFirst = false
    const told = this.#search
    this.#search = null
    // The log of a failed check arrives right after its result.
    queueMicrotask(() => told?.(outcome === 'passed'))
  }

  end(): void {
    this.#isOver = true
    this.#meet()
  }

  #meet(): void {
    const judge = this.#judge
    if (judge === null || (this.#search === null && !this.#isOver)) return
    this.#judge = null
    // If the check was not collected, it cannot run.
    judge(this.#isOver || this.#place < 0 ? null : this.#place)
  }
}
