import type * as z from 'zod/mini'
import { NOTHING_SUCCEEDS } from '../../checks/scenario/reach.ts'
import type { Injected, Schedule } from '../../checks/scenario/schedule.ts'
import { toWorldSeed, type SeedRun } from '../../checks/search/swarm.ts'
import { nameCause } from '../../checks/scenario/violation.ts'
import type { Finding } from '../../contract/swarm.ts'
import { Progress } from '../output/search-progress.ts'
import { nothingSchema, seedNewsSchema } from './messages.ts'
import type { SearchSandbox } from './sandbox.ts'

type SeedNews = z.infer<typeof seedNewsSchema>
export type DrawnRun = SeedRun & Pick<Extract<SeedNews, { kind: 'run' }>, 'again'>

export interface FailedRun {
  seed: number
  /** Named as in a finding. */
  causes: string[]
  faults: Injected[]
  schedule: Schedule
}

/** Gives the sandboxes one block of seeds at a time, in order. Seeds of one block share a boot. */
export async function shareSeeds(
  team: SearchSandbox[],
  seeds: number[],
  work: (sandbox: SearchSandbox, block: number[]) => Promise<unknown>,
): Promise<void> {
  const blocks = Map.groupBy(seeds, toWorldSeed).values()
  await Promise.all(
    team.map(async (sandbox) => {
      for (const block of blocks) await work(sandbox, block)
    }),
  )
}

/**
 * Searches all seeds. Returns each seed's drawn run, the first failing run of each seed that has one, and the findings.
 * A cause's finding is that of its lowest seed, so it does not depend on the number of sandboxes.
 */
export async function searchSeeds(
  team: SearchSandbox[],
  seeds: number[],
  { schedules, json }: { schedules: boolean; json: boolean },
): Promise<{ drawn: Map<number, DrawnRun>; findings: Finding[]; failures: FailedRun[]; problems: string[] }> {
  const drawn = new Map<number, DrawnRun>()
  const failing = new Map<number, DrawnRun>()
  const findings = new Map<string, Finding>()
  const progress = new Progress(json, () => `${drawn.size} of ${seeds.length} seeds, ${failing.size} failing`)
  const tell = (news: SeedNews): void => {
    if (news.kind === 'found' && news.finding.cause !== NOTHING_SUCCEEDS) {
      const { finding } = news
      if (finding.seed <= (findings.get(finding.cause)?.seed ?? Infinity)) findings.set(finding.cause, finding)
    } else if (news.kind === 'run') {
      const { run, isDrawn, again } = news
      if (isDrawn) drawn.set(run.seed, { ...run, again })
      if (run.broken.length > 0 && !failing.has(run.seed)) failing.set(run.seed, { ...run, again })
      progress.tick()
    }
  }
  const ascending = seeds.toSorted((a, b) => a - b)
  await shareSeeds(team, ascending, (sandbox, block) =>
    sandbox.call({ kind: 'swarm.seeds', seeds: block, known: [...findings.keys()], schedules }, nothingSchema, {
      schema: seedNewsSchema,
      tell,
    }),
  )
  progress.clear()
  const failed = sortBySeed(failing.values())
  // Reports show these as errors: a failure that did not happen again, and a lab in which no request succeeds.
  const unexplained = failed.filter(({ broken }) => !broken.some((violation) => findings.has(nameCause(violation))))
  return {
    drawn,
    findings: sortBySeed(findings.values()),
    failures: failed.map(({ seed, broken, injected, again }) => ({
      seed,
      causes: [...new Set(broken.map(nameCause))],
      faults: injected,
      schedule: again!.schedule,
    })),
    problems: [...new Set(unexplained.map(({ broken }) => broken[0]!.message))],
  }
}

const sortBySeed = <T extends { seed: number }>(all: Iterable<T>): T[] => [...all].sort((a, b) => a.seed - b.seed)
