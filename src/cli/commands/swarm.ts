import { availableParallelism } from 'node:os'
import * as z from 'zod/mini'
import { injectedSchema } from '../../contract/swarm.ts'
import { MAX_GATHERED, type Scenario } from '../../checks/explore/scenario.ts'
import { SEEDS_A_BOOT } from '../../checks/explore/swarm.ts'
import { planned } from '../../checks/scenario/scenario-file.ts'
import { plural } from '../../lib/plural.ts'
import type { BrowserName } from '../browser/browser.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, say, sayJson } from '../output/print.ts'
import { nothingSchema, replaySchema } from '../search/messages.ts'
import { resolveScenario } from '../search/scenario-source.ts'
import { SearchSandbox } from '../search/sandbox.ts'
import { runAll } from '../search/seeds.ts'
import { checksFrom } from '../input/checks-folder.ts'
import { readTarget, type Target } from '../search/target.ts'
import { verifyInBrowser, verifyInProcesses } from '../search/verify.ts'
import { momentAt, writeOut } from '../search/write-findings.ts'
import { jsonOf, sayReport, sayWritten, type Failure, type SeedRun, type SwarmReport } from '../output/swarm-report.ts'

export interface SwarmCommand {
  seeds: number[]
  verify?: boolean
  in?: BrowserName
  json?: boolean
  jobs?: number
  request?: string[]
  kubectl?: string[]
  out?: string
  cluster?: boolean
  checks?: string
}

/**
 * The most parallel sandboxes without --jobs, even if the machine has more cores. Each takes a few hundred megabytes.
 */
const MAX_JOBS = 4
/** The number of seeds for each kind of failure whose schedules are shortened. */
const MAX_SHRUNK = 3

/** `faultline swarm DIR`: injects random faults, different for each seed, until something breaks. */
export async function swarmCommand(dir: string, options: SwarmCommand): Promise<number> {
  const started = performance.now()
  const sandboxes: SearchSandbox[] = []
  const release = onInterrupt(() => {
    for (const sandbox of sandboxes) sandbox.dispose()
  })
  try {
    const read = await readTarget(dir, options.cluster)
    const target = { ...read, checks: checksFrom(dir, read, options.checks) }
    const project = { files: target.files, lab: target.lab }
    const jobs = Math.min(
      options.jobs ?? Math.min(MAX_JOBS, availableParallelism()),
      Math.ceil(options.seeds.length / SEEDS_A_BOOT),
    )
    const team = async (scenario: Scenario): Promise<SearchSandbox[]> => {
      const made = Array.from({ length: jobs }, () => new SearchSandbox())
      sandboxes.push(...made)
      await Promise.all(made.map((sandbox) => sandbox.call({ kind: 'swarm.open', project, scenario }, nothingSchema)))
      return made
    }
    const { scenario, source } = await scenarioOf(dir, options, target, sandboxes)
    if (!options.json)
      say(
        dim(
          `${plural(scenario.requests.length, 'request')} in ${scenario.length / 1e9} virtual s (${source}), ${plural(scenario.invariants.length, 'invariant')}, ${plural(options.seeds.length, 'seed')}`,
        ),
      )
    const first = await team(scenario)
    const { json = false } = options
    const runs = await runAll(first, options.seeds, {
      anew: false,
      expected: null,
      schedules: options.in !== undefined,
      json,
    })
    const failures = await shrinkAll(
      first[0]!,
      [...runs.values()].filter((run) => run.broken.length > 0),
    )
    const mismatches =
      options.in !== undefined
        ? await verifyInBrowser(first[0]!, project, runs, options.in, { jobs, json })
        : options.verify
          ? await verifyInProcesses(first[0]!, await team(scenario), runs, json)
          : []
    const report: SwarmReport = {
      seeds: options.seeds.length,
      failures,
      mismatches,
      verified: options.in ?? (options.verify ? 'process' : null),
      requests: scenario.requests.length,
      source,
      wallMs: performance.now() - started,
    }
    const written =
      options.out === undefined
        ? []
        : await writeOut(
            options.out,
            failures.flatMap(({ run, schedule, moment }) =>
              schedule ? [{ name: `seed-${run.seed}`, schedule, moment }] : [],
            ),
            target,
          )
    if (options.json) sayJson(jsonOf(report))
    else {
      sayReport(report, dir, options)
      sayWritten(written, target.lesson ? null : dir, options.cluster)
    }
    return failures.length + mismatches.length === 0 ? OK : FAILED
  } finally {
    release()
    for (const sandbox of sandboxes) sandbox.dispose()
  }
}

/**
 * Returns the requests to send: from --request, or else from swarm.yaml, or else those that the folder's checks send.
 */
async function scenarioOf(
  dir: string,
  options: SwarmCommand,
  target: Target,
  sandboxes: SearchSandbox[],
): Promise<{ scenario: Scenario; source: string }> {
  const { written, source } = await resolveScenario(dir, 'swarm.yaml', options, target, sandboxes)
  const { invariants, length, recovery, crash, anomalies, unhandled, races, kubectl } = written
  const asked = source === "of the folder's checks" ? written.written.slice(0, MAX_GATHERED) : written.written
  const requests = planned(asked, length)
  return { scenario: { requests, invariants, length, recovery, crash, anomalies, unhandled, races, kubectl }, source }
}

async function shrinkAll(sandbox: SearchSandbox, runs: SeedRun[]): Promise<Failure[]> {
  const failures: Failure[] = []
  const counts = new Map<string, number>()
  for (const run of runs.toSorted((a, b) => a.seed - b.seed)) {
    const { rule, subject } = run.broken[0]!
    const before = counts.get(`${rule}: ${subject}`) ?? 0
    counts.set(`${rule}: ${subject}`, before + 1)
    if (before >= MAX_SHRUNK) {
      failures.push({ run, injected: run.injected, shrunk: false, schedule: null, moment: null })
      continue
    }
    const { seed, hash, broken, injected } = run
    const short = await sandbox.call(
      { kind: 'swarm.shrink', run: { seed, hash, broken, injected } },
      z.array(injectedSchema),
    )
    const again = await sandbox.call({ kind: 'swarm.replay', seed, injected: short }, replaySchema)
    const moment = momentAt(again.events, again.broken[0]?.seq ?? null)
    failures.push({ run, injected: short, shrunk: true, schedule: again.schedule, moment })
  }
  return failures
}
