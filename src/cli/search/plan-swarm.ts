import { MAX_GATHERED, type PlainRequest, type Scenario } from '../../checks/scenario/scenario.ts'
import { scheduleRequests, type WrittenScenario } from '../../checks/scenario/scenario-file.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Reach } from '../../contract/workload.ts'
import { nothingSchema, plannedSchema, reachListSchema, type Project } from './messages.ts'
import type { SearchSandbox } from './sandbox.ts'
import { noRequests, OF_CHECKS } from './scenario-source.ts'

const SOURCES: Record<string, string> = {
  checks: "the folder's checks",
  openapi: "the services' OpenAPI descriptions",
  source: "the routes in the services' code",
  root: "the services' root addresses",
}

export interface PlannedSwarm {
  scenario: Scenario
  source: string
  /** What each endpoint gets without faults. */
  reach: Reach[]
  notes: string[]
}

/**
 * Opens a swarm in `sandbox`, and runs it without faults in the world of `seed`. `source` is that of the written
 * requests; without any, the services are asked for theirs. The general rules also add those to the requests of checks,
 * or else saving one finding as a check would narrow every later search to it.
 */
export async function planSwarm(
  sandbox: SearchSandbox,
  { dir, project, seed }: { dir: string; project: Project; seed: number },
  { written, before: _before, ...rest }: WrittenScenario,
  source: string | null,
): Promise<PlannedSwarm> {
  const asked = source === OF_CHECKS ? written.slice(0, MAX_GATHERED) : written
  const checks = written.map(({ request }) => request)
  const plan =
    source === null || (source === OF_CHECKS && rest.general)
      ? await findRequests(sandbox, dir, project, rest, seed, checks)
      : { scenario: { ...rest, requests: scheduleRequests(asked, rest.length) }, source, reach: [], notes: [] }
  await sandbox.call({ kind: 'swarm.open', project, scenario: plan.scenario }, nothingSchema)
  const reach = await sandbox.call({ kind: 'swarm.reach', seed }, reachListSchema)
  return { ...plan, reach: [...reach, ...plan.reach] }
}

async function findRequests(
  sandbox: SearchSandbox,
  dir: string,
  project: Project,
  given: Scenario,
  seed: number,
  checks: PlainRequest[],
): Promise<PlannedSwarm> {
  const { problem, sources, ...plan } = await sandbox.call(
    { kind: 'swarm.plan', project, scenario: given, seed, checks },
    plannedSchema,
  )
  if (problem !== null) throw new UsageError(`the lab of ${dir} could not be searched: ${problem}`)
  if (plan.scenario.requests.length === 0) throw noRequests(dir, 'swarm.yaml')
  return { ...plan, source: `of ${sources.map((source) => SOURCES[source]).join(' and ')}` }
}
