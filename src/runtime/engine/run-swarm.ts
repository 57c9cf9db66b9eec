import { isFailure } from '../../contract/check-outcome.ts'
import type { Files } from '../../contract/files.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { Scenario, SwarmNews, SwarmRequest } from '../../contract/swarm.ts'
import type { Traffic } from '../../checks/search/discover/gather-traffic.ts'
import { Planner } from '../../checks/search/discover/planner.ts'
import { DEFAULT_SCENARIO } from '../../checks/scenario/scenario.ts'
import { Swarm, toWorldSeed, type SwarmDeps } from '../../checks/search/swarm.ts'
import { createCauseFinder } from '../../checks/grade/cause/printed-cause.ts'
import type { CheckDeps } from '../../checks/grade/run-checks.ts'
import { startAll } from '../../checks/grade/wait-until-ready.ts'
import { findWhatBreaks, tryAgain } from '../../checks/rules/search.ts'
import { recordChecks } from './record-checks.ts'
import { createSearches, type SearchDeps } from './searches.ts'

interface Deps extends SearchDeps, Pick<CheckDeps, 'judge' | 'learnerTests'> {
  isCancelled(): boolean
  tell(news: SwarmNews): void
}

type Booted = Awaited<ReturnType<SwarmDeps['boot']>>

/** Does a task of "Find what breaks" (SPEC PG19, PG20). Resolves early if it is cancelled. */
export async function runSwarm({ run, task }: SwarmRequest, given: Deps): Promise<void> {
  const deps = cancellable(given)
  const causeIn = createCauseFinder(run)
  const planner = new Planner({ ...run, causeIn }, (seed) => bootLab({ ...run, seed }, deps))
  let swarm: Swarm | null = null
  const open = (scenario: Scenario) => ({
    ...deps,
    scenario,
    project: run,
    swarm: (swarm = new Swarm({ lab: run.lab, scenario, causeIn, boot: planner.boot })),
  })
  try {
    if (task.kind === 'retry') return await tryAgain(task.finding, open(task.scenario))

    const written = task.scenario ?? { ...DEFAULT_SCENARIO, general: true }
    const isWritten = written.requests.length > 0
    const checked = await check(run, isWritten ? {} : task.checks, deps)
    deps.tell({ kind: 'phase', phase: 'starting' })
    const traffic: Traffic = isWritten
      ? { scenario: written, sources: ['file'], notes: [], reach: [] }
      : await planner.plan(toWorldSeed(task.firstSeed), written, { sent: task.sent, checks: checked.requests })
    const { scenario } = traffic
    const opened = open(scenario)
    const reach = [...(await opened.swarm.withoutFaults(task.firstSeed)).reach, ...traffic.reach]
    const notes = [...checked.notes, ...traffic.notes]
    deps.tell({
      kind: 'planned',
      plan: { scenario, sources: traffic.sources, reach, failedChecks: checked.failed, notes },
    })
    await findWhatBreaks(task, opened)
  } catch (error) {
    if (!deps.isCancelled()) throw error
  } finally {
    planner.dispose()
    ;(swarm as Swarm | null)?.dispose()
  }
}

/** Makes every world throw as soon as time should pass in it after the task was cancelled. */
function cancellable(deps: Deps): Deps {
  return {
    ...deps,
    createWorld(...given) {
      const world = deps.createWorld(...given)
      const runUntil = world.runUntil.bind(world)
      world.runUntil = (...until) => {
        if (deps.isCancelled()) throw new Error('the search was cancelled')
        return runUntil(...until)
      }
      return world
    },
  }
}

async function bootLab(run: RunRequest, deps: Deps): Promise<Booted> {
  const world = deps.createWorld({ ...run, commands: [] }, () => {})
  try {
    await world.boot()
    return { world, problem: (await startAll(world, run.lab))?.problem ?? null }
  } catch (error) {
    world.dispose()
    throw error
  }
}

/** Runs the project's checks once. Returns their requests and the titles of those that fail. */
async function check(run: RunRequest, checks: Files, deps: Deps) {
  if (Object.keys(checks).length === 0) return { requests: [], failed: [], notes: [] }
  deps.tell({ kind: 'phase', phase: 'checking' })
  const { verdict, requests } = await recordChecks(
    { run, checks, seeds: [run.seed] },
    { ...deps, searches: createSearches(deps) },
  )
  const failed = verdict.results.filter(isFailure)
  const notes =
    verdict.error === ''
      ? []
      : ['Your checks could not run, so the search went ahead without them. Press Check to see why.']
  return { requests, failed: [...new Set(failed.map(({ title }) => title))], notes }
}
