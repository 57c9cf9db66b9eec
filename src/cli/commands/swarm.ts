import { availableParallelism } from 'node:os'
import path from 'node:path'
import * as z from 'zod/mini'
import { findingSchema, injectedSchema, type Finding } from '../../contract/swarm.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { signatureOf } from '../../checks/explore/violation.ts'
import { nsToMs, SECOND } from '../../lib/time.ts'
import { jsonOfFindings, type Report, type Reported } from '../findings/report.ts'
import { endedBy } from '../findings/deadline.ts'
import { sayVerdict, searchByRules, TOO_SHORT } from '../findings/search.ts'
import { saveFinding, writeReports, type Outputs } from '../findings/write.ts'
import type { Scenario } from '../../checks/explore/scenario.ts'
import { SEEDS_A_BOOT } from '../../checks/explore/swarm.ts'
import { plural } from '../../lib/plural.ts'
import type { BrowserName } from '../browser/browser.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, say, sayJson, seconds } from '../output/print.ts'
import { sayReach } from '../output/reach.ts'
import { planSwarm } from '../search/plan-swarm.ts'
import { nothingSchema, replaySchema } from '../search/messages.ts'
import { resolveScenario, setUpOf, type ScenarioOptions } from '../search/scenario-source.ts'
import { SearchSandbox } from '../search/sandbox.ts'
import { runAll } from '../search/seeds.ts'
import { checksFrom } from '../input/checks-folder.ts'
import { readTarget } from '../search/target.ts'
import { verifyInBrowser, verifyInProcesses } from '../search/verify.ts'
import { momentAt, writeOut } from '../search/write-findings.ts'
import { jsonOf, sayReport, sayWritten, type Failure, type SeedRun, type SwarmReport } from '../output/swarm-report.ts'

export interface SwarmCommand extends ScenarioOptions, Outputs {
  seeds: number[]
  /** Whether `--seeds` was given. */
  hasSeeds?: boolean
  /** In ns. */
  time?: number
  verify?: boolean
  in?: BrowserName
  json?: boolean
  jobs?: number
  checks?: string
}

/**
 * The most parallel sandboxes without --jobs, even if the machine has more cores. Each takes a few hundred megabytes.
 */
const MAX_JOBS = 4
/** With the start of an ordinary lab, this makes about two minutes. */
const DEFAULT_TIME = 90 * SECOND
/** The number of seeds for each kind of failure whose schedules are shortened. */
const MAX_SHRUNK = 3

/** `faultline swarm DIR`: aims faults by the general rules, or injects random ones, different for each seed. */
export async function swarmCommand(dir: string, options: SwarmCommand): Promise<number> {
  const started = performance.now()
  const sandboxes: SearchSandbox[] = []
  const release = onInterrupt(() => {
    for (const sandbox of sandboxes) sandbox.dispose()
  })
  try {
    const read = await readTarget(dir, options)
    // Fetching packages does not count: it happens only once.
    const until = performance.now() + (options.time === undefined ? Infinity : nsToMs(options.time))
    const withChecks = { ...read, checks: checksFrom(dir, read, options.checks) }
    const { target, ...asked } = await resolveScenario(dir, 'swarm.yaml', options, withChecks, sandboxes)
    const isSeeded =
      options.hasSeeds || options.verify || options.in !== undefined || asked.written.kubectl !== undefined
    const general = asked.written.general === true && !isSeeded && target.lesson === null
    if (options.time !== undefined && !general)
      throw new UsageError(
        '--time limits a search by the general rules, but this one runs seeds. Limit it with --seeds.',
      )
    const project = { files: target.files, lab: target.lab }
    const jobs = Math.min(
      options.jobs ?? Math.min(MAX_JOBS, availableParallelism()),
      Math.ceil(options.seeds.length / SEEDS_A_BOOT),
    )
    const team = async (scenario: Scenario, size = jobs): Promise<SearchSandbox[]> => {
      const made = Array.from({ length: size }, () => new SearchSandbox())
      sandboxes.push(...made)
      await Promise.all(made.map((sandbox) => sandbox.call({ kind: 'swarm.open', project, scenario }, nothingSchema)))
      return made
    }
    const leader = new SearchSandbox()
    sandboxes.push(leader)
    const where = { dir, project, seed: options.seeds[0]! }
    const plan = await endedBy(until, planSwarm(leader, where, { ...asked.written, general }, asked.source))
    if (plan === null) throw new UsageError(TOO_SHORT)
    const { scenario, source, reach, notes } = plan.value
    if (!options.json) sayReach(reach, project, notes)
    // If no request succeeds, every seed fails in the same way.
    const isHopeless = reach.length > 0 && !reach.some(({ result }) => result === 'reached')
    const { json = false } = options
    const before = setUpOf(options, asked.written)
    const save = (finding: Finding, name: string) => saveFinding(finding, name, dir, before, options)
    const finish = async (
      found: Pick<Report, 'findings' | 'runs' | 'tried' | 'left' | 'problems'>,
    ): Promise<Report> => {
      const report = { ...found, project: path.basename(path.resolve(dir)), reach, wallMs: performance.now() - started }
      await writeReports(report, options)
      return report
    }
    if (general && !isHopeless) {
      const ms = options.time === undefined ? nsToMs(DEFAULT_TIME) : Math.max(0, until - performance.now())
      if (!json) say(dim(`Aiming faults at the requests ${source}, for up to ${seconds(ms)}`))
      const report = await finish(await searchByRules(leader, { ms, json }, save))
      if (json) sayJson(jsonOfFindings(report))
      else sayVerdict(report, options, before)
      return report.findings.length + report.problems.length === 0 ? OK : FAILED
    }
    const seeds = isHopeless ? options.seeds.slice(0, 1) : options.seeds
    if (!options.json)
      say(
        dim(
          `${plural(scenario.requests.length, 'request')} in ${scenario.length / 1e9} virtual s (${source}), ${plural(scenario.invariants.length, 'invariant')}, ${plural(seeds.length, 'seed')}`,
        ),
      )
    const first = [leader, ...(await team(scenario, isHopeless ? 0 : jobs - 1))]
    const runs = await runAll(first, seeds, {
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
      seeds: seeds.length,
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
    if (options.html !== undefined || options.junit !== undefined) {
      const problems = mismatches.map(({ seed }) => `Seed ${seed} gives a different log when it is run again`)
      await finish({
        findings: await describeAll(leader, failures, save),
        runs: seeds.length,
        tried: null,
        left: 0,
        problems,
      })
    }
    if (options.json) sayJson({ ...jsonOf(report), endpoints: reach })
    else {
      sayReport(report, dir, options)
      sayWritten(written, target.lesson ? null : dir, options.cluster, before)
    }
    return failures.length + mismatches.length === 0 ? OK : FAILED
  } finally {
    release()
    for (const sandbox of sandboxes) sandbox.dispose()
  }
}

/** One finding for each way of failing, from its first seed. */
async function describeAll(
  sandbox: SearchSandbox,
  failures: Failure[],
  save: (finding: Finding, name: string) => Promise<Reported>,
): Promise<Reported[]> {
  const findings: Reported[] = []
  for (const [first] of Map.groupBy(failures, ({ run }) => signatureOf(run.broken[0]!)).values()) {
    const { run, injected } = first!
    const finding = await sandbox.call({ kind: 'swarm.describe', seed: run.seed, injected }, findingSchema)
    findings.push(await save(finding, `finding-${run.seed}`))
  }
  return findings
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
