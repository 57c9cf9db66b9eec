import type * as z from 'zod/mini'
import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { firstDifference, type Difference } from '../../checks/search/compare-logs.ts'
import type { BrowserName } from '../browser/browser.ts'
import type { BrowserReplayRequest } from '../browser/page.ts'
import { Progress } from '../output/search-progress.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { nothingSchema, replaySchema, verifiedSchema } from './messages.ts'
import type { SearchSandbox } from './sandbox.ts'
import { shareSeeds, type DrawnRun } from './seeds.ts'

type Runs = Map<number, DrawnRun>

/** Where each seed is run again. */
export type Verified = 'process' | BrowserName

export interface Mismatch {
  seed: number
  hashes: [string, string]
  difference: Difference | null
}

/**
 * Runs each seed again in new processes, in reverse order and on separately booted labs. This exposes true randomness,
 * and also state that leaks from one run to the next or out of a checkpoint.
 */
export async function verifyInProcesses(
  first: SearchSandbox,
  team: SearchSandbox[],
  runs: Runs,
  json: boolean,
): Promise<Mismatch[]> {
  const expected = Object.fromEntries([...runs].map(([seed, run]) => [seed, run.hash]))
  const again: z.infer<typeof verifiedSchema>[] = []
  const progress = new Progress(json, () => `${again.length} of ${runs.size} seeds rerun`)
  const tell = (run: (typeof again)[number]): void => {
    again.push(run)
    progress.tick()
  }
  await shareSeeds(team, backwards(runs), (sandbox, seeds) =>
    sandbox.call({ kind: 'swarm.verify', seeds, expected }, nothingSchema, { schema: verifiedSchema, tell }),
  )
  progress.clear()
  const different = again.filter(({ seed, hash }) => hash !== expected[seed]).sort((a, b) => a.seed - b.seed)
  return Promise.all(different.map(({ seed, hash, events }) => mismatch(first, runs.get(seed)!, hash, events ?? [])))
}

/** Replays each seed by its schedule, from the lab's start, in the page's own sandbox in a browser. */
export async function verifyInBrowser(
  first: SearchSandbox,
  { files, lab }: { files: Files; lab: Lab },
  runs: Runs,
  name: BrowserName,
  { jobs, json }: { jobs: number; json: boolean },
): Promise<Mismatch[]> {
  const { BrowserSandboxes } = await import('../browser/browser.ts')
  const browser = await BrowserSandboxes.open(name, jobs)
  try {
    let done = 0
    const mismatches: Promise<Mismatch>[] = []
    const progress = new Progress(json, () => `${done} of ${runs.size} seeds rerun in ${name}`)
    const plays = backwards(runs).map((seed): [number, BrowserReplayRequest] => {
      const { hash, again } = runs.get(seed)!
      const { schedule, count } = again!
      return [
        seed,
        {
          request: { ...runRequest(files, lab, schedule.seed), commands: schedule.commands },
          until: schedule.until,
          count,
          hash,
        },
      ]
    })
    await browser.playAll(plays, (seed, { hash, events }) => {
      done++
      progress.tick()
      if (events !== null) mismatches.push(mismatch(first, runs.get(seed)!, hash, events))
    })
    progress.clear()
    return (await Promise.all(mismatches)).sort((a, b) => a.seed - b.seed)
  } finally {
    await browser.close()
  }
}

/** Finds where two runs diverge. Replays the first one, because its log was not kept. */
async function mismatch(
  first: SearchSandbox,
  { seed, hash, injected }: DrawnRun,
  other: string,
  events: LabEvent[],
): Promise<Mismatch> {
  const before = await first.call({ kind: 'swarm.replay', seed, faults: injected }, replaySchema)
  return { seed, hashes: [hash, other], difference: firstDifference(before, events) }
}

const backwards = (runs: Runs): number[] => [...runs.keys()].sort((a, b) => b - a)
