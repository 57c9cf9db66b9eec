import type { Files } from '../../contract/files.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { Scenario, SwarmNews, SwarmRequest } from '../../contract/swarm.ts'
import { retry, search } from '../../checks/explore/hunt/search.ts'
import { gatherTraffic, type Traffic } from '../../checks/explore/hunt/gather-traffic.ts'
import { DEFAULT_SCENARIO, spread } from '../../checks/explore/scenario.ts'
import { Swarm, worldSeedOf, type SwarmDeps } from '../../checks/explore/swarm.ts'
import type { CheckDeps } from '../../checks/grade/run-checks.ts'
import { startAll } from '../../checks/grade/wait-until-ready.ts'
import { recordChecks } from './record-checks.ts'
import { searchesOf, type SearchDeps } from './searches.ts'

interface Deps extends SearchDeps, Pick<CheckDeps, 'judge' | 'learnerTests'> {
  isCancelled(): boolean
  tell(news: SwarmNews): void
}

type Booted = Awaited<ReturnType<SwarmDeps['boot']>>

/** Does a task of "Find what breaks" (SPEC PG19, PG20). Resolves early if it is cancelled. */
export async function runSwarm({ run, task }: SwarmRequest, given: Deps): Promise<void> {
  const deps = cancellable(given)
  /** A lab that has started, and that the swarm has not taken over yet. */
  let spare: Booted | null = null
  let swarm: Swarm | null = null
  const boot = async (seed: number): Promise<Booted> => {
    const booted = spare ?? (await bootLab({ ...run, seed }, deps))
    spare = null
    return booted
  }
  const open = (scenario: Scenario) => ({
    ...deps,
    scenario,
    swarm: (swarm = new Swarm({ lab: run.lab, scenario, boot })),
  })
  try {
    if (task.kind === 'retry') return await retry(task.finding, open(task.scenario))

    const written = task.scenario ?? DEFAULT_SCENARIO
    const isWritten = written.requests.length > 0
    const checked = await check(run, isWritten ? {} : task.checks, deps)
    deps.tell({ kind: 'phase', phase: 'starting' })
    let traffic: Traffic = { requests: [], sources: isWritten ? ['file'] : [], notes: [] }
    if (!isWritten) {
      spare = await boot(worldSeedOf(task.firstSeed))
      const { world, problem } = spare
      if (problem === null) {
        const ready = world.checkpoint()
        traffic = await gatherTraffic(world, run.lab, { sent: task.sent, checks: checked.requests })
        if (ready !== null) await world.restore(ready)
        else {
          world.dispose()
          spare = null
        }
      }
    }
    const requests = isWritten ? written.requests : spread(traffic.requests, written.length)
    const scenario = { ...written, requests, unhandled: written.unhandled ?? true }
    const notes = [...checked.notes, ...traffic.notes]
    deps.tell({ kind: 'planned', plan: { scenario, sources: traffic.sources, failedChecks: checked.failed, notes } })
    await search(task, open(scenario))
  } catch (error) {
    if (!deps.isCancelled()) throw error
  } finally {
    spare?.world.dispose()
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
    { ...deps, searches: searchesOf(deps) },
  )
  const failed = verdict.results.filter(({ outcome }) => outcome === 'failed' || outcome === 'error')
  const notes =
    verdict.error === ''
      ? []
      : ['Your checks could not run, so the search went ahead without them. Press Check to see why.']
  return { requests, failed: [...new Set(failed.map(({ title }) => title))], notes }
}
