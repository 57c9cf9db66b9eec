import type { LabEvent } from '../../contract/events.ts'
import type { ProcessFactory } from '../../contract/process.ts'
import type { RunRequest } from '../../contract/run.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import type { WorldCommand } from '../../contract/commands.ts'
import { DEFAULT_RESTART, explore } from '../../checks/explore/explore.ts'
import { Histories } from '../../checks/explore/process-hashes.ts'
import { drawSchedule, type Targets } from '../../checks/search/random-faults.ts'
import { toScheduleCommands, describeInjection } from '../../checks/scenario/schedule.ts'
import { findFaultTargets } from '../../checks/search/swarm.ts'
import { FreshWorlds } from '../../checks/grade/fresh-worlds.ts'
import { overrideMembers } from '../../checks/grade/override-members.ts'
import { NotFound, Unfinished, type SearchedWorld, type Search, type Searches } from '../../checks/grade/search-port.ts'
import { startAll } from '../../checks/grade/wait-until-ready.ts'
import type { GradeWorld } from '../../checks/grade/advance-time.ts'
import type { World } from '../../kernel/index.ts'
import { Deferred } from './deferred.ts'

export interface SearchDeps {
  createWorld(
    run: RunRequest,
    onEvents: (event: LabEvent) => void,
    wrap?: (factory: ProcessFactory) => ProcessFactory,
  ): World
  realNow(): number
  /** Lets the thread handle messages. */
  turn(): Promise<void>
}

/** A checkpoint within a branch saves steps of others, but costs as much as this many. */
const MARK_AFTER = 120
const ns = (seconds: number): Ns => Math.round(seconds * SECOND)

export const createSearches = (deps: SearchDeps): Searches => ({
  everyOrder(run, plan, onEvent) {
    const histories = new Histories()
    const boot = async () => {
      const world = deps.createWorld({ ...run, seed: plan.seed, commands: [] }, onEvent, (factory) =>
        histories.wrap(factory),
      )
      await world.boot()
      return { world, problem: (await startAll(world, run.lab))?.problem ?? null }
    }
    const requests = plan.requests.map((request) => ({ at: 0, request }))
    const scenario = { requests, invariants: [], length: 0, recovery: ns(plan.recovery), crash: plan.crash }
    const bounds = {
      within: ns(plan.within),
      crashes: plan.crashes,
      reorders: plan.reorders,
      most: plan.most,
      restartEvery: DEFAULT_RESTART,
      first: true,
      markAfter: MARK_AFTER,
      part: 0,
      of: 1,
    }
    return pulled(async (look) => {
      const { problem, coverage } = await explore(
        {
          lab: run.lab,
          scenario,
          setup: plan.setup,
          histories,
          boot,
          realNow: deps.realNow,
          look: (world, deviations) => look({ world, words: deviations.map(({ words }) => words).join(', and ') }),
        },
        bounds,
        () => {},
        () => deps.turn(),
      )
      if (problem !== null) throw new NotFound(problem)
      if (coverage.left > 0)
        throw new Unfinished(`the lab reached its limit of ${coverage.run} orders of events before trying them all`)
    })
  },

  randomFaults(run, plan, onEvent) {
    const worlds = new FreshWorlds(run, deps)
    const length = ns(plan.seconds)
    let targets: Targets | null = null
    let last: { world: World; seq: number } | null = null
    let number = 0
    return {
      async next() {
        if (number > plan.runs) return null
        if (last && !targets) targets = findFaultTargets(last.world, last.seq, run.lab, plan.crash)
        const { world: fresh, notStarted } = await worlds.fresh(plan.seed)
        if (notStarted) throw new NotFound(notStarted.problem)
        worlds.onEvent = onEvent
        const world = fresh as World
        last = { world, seq: world.log.events.length }
        const faults = targets ? drawSchedule(plan.seed * 1000 + number, targets, length) : []
        number++
        return {
          world: withCommands(world, toScheduleCommands(faults, length)),
          words: faults.map(describeInjection).join(', '),
        }
      },
      async close() {
        worlds.dispose()
      },
    }
  },
})

/** Turns a search that calls back for each world into one whose next world is asked for. */
function pulled(run: (look: (found: SearchedWorld) => Promise<boolean>) => Promise<void>): Search {
  let taken = new Deferred<SearchedWorld | null>()
  let goOn: ((more: boolean) => void) | null = null
  let running: Promise<void> | null = null
  const look = (found: SearchedWorld): Promise<boolean> =>
    new Promise((resolve) => {
      goOn = resolve
      taken.resolve(found)
    })
  return {
    next() {
      taken = new Deferred()
      if (running === null)
        running = run(look).then(
          () => taken.resolve(null),
          (error: unknown) => taken.reject(error),
        )
      else goOn?.(true)
      return taken.promise
    },
    async close() {
      goOn?.(false)
      await running
    },
  }
}

/** A world to which commands are applied as its time passes. `at` counts from now. */
function withCommands(world: World, commands: { at: Ns; command: WorldCommand }[]): GradeWorld {
  const from = world.now
  const left = [...commands]
  const due = (): Ns => (left[0] ? from + left[0].at : Infinity)
  return overrideMembers<GradeWorld>(world, {
    nextTime: () => {
      const next = Math.min(world.nextTime() ?? Infinity, due())
      return next === Infinity ? null : next
    },
    runUntil: async (t, budget) => {
      while (due() <= t) {
        const why = await world.runUntil(due(), budget)
        if (world.ended || world.now < due() || why === 'budget') return why
        world.apply(left.shift()!.command)
      }
      return world.runUntil(t, budget)
    },
  })
}
