import type { CheckRequest, PlannedCheck, Verdict } from '../../contract/grade.ts'
import type { LocateRequest } from '../../contract/location.ts'
import { isMachineFailure } from '../../contract/machine-failure.ts'
import type { CheckListener, SpareEngine } from '../../contract/runtime.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Outcome, Run } from './goal.ts'

type Changed = Record<string, string>

/** Generated traffic takes about as long as this many checks. */
const TRAFFIC = 4

let lastId = 0

const keyOf = ({ id, seed }: Run): string => `${id}@${seed}`

/** Runs checks on changed files, and each only once. */
export class Runner {
  readonly #options: LocateRequest
  readonly #memory: NonNullable<LocateRequest['memory']>

  constructor(options: LocateRequest) {
    this.#options = options
    this.#memory = options.memory ?? new Map()
  }

  /** The handlers of an outside world may remember earlier requests, so they serve one engine at a time. */
  async engines(): Promise<SpareEngine[]> {
    this.#options.signal?.throwIfAborted()
    return (await this.#options.engines()).slice(0, this.#options.world ? 1 : undefined)
  }

  hasPassed(changed: Changed, run: Run): boolean {
    return this.#knownOf(changed).get(keyOf(run)) === true
  }

  /** Returns the first of these checks that does not pass, if any. */
  async findFailure(
    engine: SpareEngine,
    changed: Changed,
    plan: readonly Run[],
    stop?: AbortSignal,
  ): Promise<Run | undefined> {
    const known = this.#knownOf(changed)
    const failed = plan.find((run) => known.get(keyOf(run)) === false)
    const untried = plan.filter((run) => !known.has(keyOf(run)))
    if (failed || untried.length === 0) return failed
    const { results } = await this.#check(engine, changed, { plan: untried, untilFailed: true }, stop)
    if (stop?.aborted) return undefined
    // A check without a result has hung, or ended its judge.
    const failure = untried.find((run) => !results.some((one) => keyOf(one) === keyOf(run) && one.outcome === 'passed'))
    for (const run of untried) {
      known.set(keyOf(run), run !== failure)
      if (run === failure) break
    }
    return failure
  }

  /** The same in all engines at once. */
  async findAnyFailure(changed: Changed, plan: readonly Run[]): Promise<Run | undefined> {
    const engines = await this.engines()
    const shares = share(
      plan.filter((run) => !this.hasPassed(changed, run)),
      engines.length,
    )
    const found = new AbortController()
    const failures = engines.map(async (engine, i) => {
      const failure = await this.findFailure(engine, changed, shares[i]!, found.signal)
      if (failure) found.abort()
      return failure
    })
    return (await Promise.all(failures)).find((one) => one !== undefined)
  }

  /** Runs the checks that have no outcome yet on the learner's own files, each on one seed. */
  async runRemaining(outcomes: readonly Outcome[], seed: number): Promise<Outcome[]> {
    const engines = await this.engines()
    let planned: PlannedCheck[] = []
    await this.#check(engines[0]!, {}, { plan: [] }, undefined, (_count, all = []) => (planned = all))
    const missing = planned.filter(({ id }) => !outcomes.some((one) => one.id === id))
    const plan = [...Map.groupBy(missing, ({ id }) => id).values()].map(
      (runs) => runs.find((one) => one.seed === seed) ?? runs[0]!,
    )
    const verdicts = share(plan, engines.length).map((own, i) => this.#check(engines[i]!, {}, { plan: own }))
    return (await Promise.all(verdicts)).flatMap(({ results }) => results)
  }

  #knownOf(changed: Changed): Map<string, boolean> {
    const key = JSON.stringify(Object.entries(changed).sort())
    if (!this.#memory.has(key)) this.#memory.set(key, new Map())
    return this.#memory.get(key)!
  }

  async #check(
    engine: SpareEngine,
    changed: Changed,
    selection: Pick<CheckRequest, 'plan' | 'untilFailed'>,
    stop?: AbortSignal,
    collected: CheckListener['collected'] = () => {},
  ): Promise<Pick<Verdict, 'results'>> {
    const { request: asked, world, signal } = this.#options
    const { names: _names, explain: _explain, run, ...rest } = asked
    const request = {
      ...rest,
      ...selection,
      run: { ...run, runId: `locate-${++lastId}`, files: { ...run.files, ...changed } },
    }
    const listener = {
      signal: AbortSignal.any([signal, stop].filter((one) => one !== undefined)),
      collected,
      result() {},
      log() {},
    }
    const verdict = await engine
      .check(request, listener, world)
      .catch((error: unknown) => ({ results: [], error: getErrorMessage(error) }))
    signal?.throwIfAborted()
    // That says nothing about the change.
    if (isMachineFailure(verdict.error)) throw new Error(verdict.error)
    return verdict
  }
}

/** Divides checks into shares of about the same cost. Each keeps their order, except that a seed's checks stay together. */
function share(plan: readonly Run[], count: number): Run[][] {
  const shares = Array.from({ length: count }, () => ({ cost: 0, runs: [] as Run[] }))
  for (const run of plan.toSorted((a, b) => Number(b.isGenerated ?? false) - Number(a.isGenerated ?? false))) {
    const least = shares.reduce((best, one) => (one.cost < best.cost ? one : best))
    least.cost += run.isGenerated ? TRAFFIC : 1
    least.runs.push(run)
  }
  return shares.map(({ runs }) =>
    [
      ...Map.groupBy(
        plan.filter((run) => runs.includes(run)),
        ({ seed }) => seed,
      ).values(),
    ].flat(),
  )
}
