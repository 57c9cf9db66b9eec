import * as z from 'zod/mini'
import type { SeedRun } from '../../checks/explore/swarm.ts'
import { getViolationSignature } from '../../checks/explore/violation.ts'
import { injectedSchema } from '../../contract/swarm.ts'
import type { FailedSeed } from '../output/swarm-report.ts'
import { replaySchema } from './messages.ts'
import type { SearchSandbox } from './sandbox.ts'
import { momentAt } from './write-findings.ts'

/** The number of seeds for each kind of failure that get a schedule. */
const MAX_SCHEDULES = 3

/** Records the schedules of `--json` and `--out`. Unlike a finding's trial, they keep all of the scenario's requests. */
export async function recordSchedules(sandbox: SearchSandbox, runs: SeedRun[]): Promise<FailedSeed[]> {
  const kinds = Map.groupBy(runs, ({ broken }) => getViolationSignature(broken[0]!))
  const chosen = new Set([...kinds.values()].flatMap((same) => same.slice(0, MAX_SCHEDULES)))
  const failures: FailedSeed[] = []
  for (const run of runs) {
    const asDrawn = { run, injected: run.injected, shrunk: false, schedule: null, moment: null }
    failures.push(chosen.has(run) ? await recordSchedule(sandbox, run) : asDrawn)
  }
  return failures
}

async function recordSchedule(sandbox: SearchSandbox, run: SeedRun): Promise<FailedSeed> {
  const injected = await sandbox.call({ kind: 'swarm.shrink', run }, z.array(injectedSchema))
  const { schedule, events, broken } = await sandbox.call(
    { kind: 'swarm.replay', seed: run.seed, injected },
    replaySchema,
  )
  return { run, injected, shrunk: true, schedule, moment: momentAt(events, broken[0]?.seq ?? null) }
}
