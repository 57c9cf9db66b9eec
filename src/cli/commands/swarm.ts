import { availableParallelism } from 'node:os'
import path from 'node:path'
import type { Finding } from '../../contract/swarm.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { WrittenScenario } from '../../checks/scenario/scenario-file.ts'
import { nsToMs, SECOND } from '../../lib/time.ts'
import { jsonOfFindings, type Report } from '../findings/report.ts'
import { awaitUntilDeadline } from '../findings/deadline.ts'
import { printSearchVerdict, searchByRules, TOO_SHORT } from '../findings/search.ts'
import { saveFinding, writeReports, type Outputs } from '../findings/write.ts'
import type { Scenario } from '../../checks/explore/scenario.ts'
import { SEEDS_PER_BOOT } from '../../checks/explore/swarm.ts'
import { plural } from '../../lib/plural.ts'
import type { BrowserName } from '../browser/browser.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, printLine, printJson, seconds } from '../output/print.ts'
import { printReach } from '../output/reach.ts'
import { planSwarm } from '../search/plan-swarm.ts'
import { nothingSchema } from '../search/messages.ts'
import { resolveScenario, listSetUpSteps, type ScenarioOptions } from '../search/scenario-source.ts'
import { SearchSandbox } from '../search/sandbox.ts'
import { recordSchedules } from '../search/seed-schedules.ts'
import { searchSeeds } from '../search/seeds.ts'
import { selectCheckFiles } from '../input/checks-folder.ts'
import { readTarget } from '../search/target.ts'
import { verifyInBrowser, verifyInProcesses } from '../search/verify.ts'
import { writeOut } from '../search/write-findings.ts'
import { toSwarmJson, printSwarmReport, printWrittenFiles, type SwarmReport } from '../output/swarm-report.ts'

export interface SwarmCommand extends ScenarioOptions, Outputs {
  strategy?: 'rules' | 'random'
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
    const withChecks = { ...read, checks: selectCheckFiles(dir, read, options.checks) }
    const { target, ...asked } = await resolveScenario(dir, 'swarm.yaml', options, withChecks, sandboxes)
    const general = usesRules(options, asked.written, target.lesson !== null)
    const project = { files: target.files, lab: target.lab }
    const jobs = Math.min(
      options.jobs ?? Math.min(MAX_JOBS, availableParallelism()),
      Math.ceil(options.seeds.length / SEEDS_PER_BOOT),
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
    const plan = await awaitUntilDeadline(until, planSwarm(leader, where, { ...asked.written, general }, asked.source))
    if (plan === null) throw new UsageError(TOO_SHORT)
    const { scenario, source, reach, notes } = plan.value
    if (!options.json) printReach(reach, project, notes)
    // If no request succeeds, every seed fails in the same way.
    const isHopeless = reach.length > 0 && !reach.some(({ result }) => result === 'reached')
    const { json = false } = options
    const before = listSetUpSteps(options, asked.written)
    const names = new Set<string>()
    const save = (finding: Finding, wanted: string) => {
      const name = names.has(wanted) ? `${wanted}_${names.size + 1}` : wanted
      names.add(name)
      return saveFinding(finding, name, dir, before, options)
    }
    const finish = async (
      found: Pick<Report, 'findings' | 'runs' | 'tried' | 'left' | 'problems'>,
    ): Promise<Report> => {
      const report = { ...found, project: path.basename(path.resolve(dir)), reach, wallMs: performance.now() - started }
      await writeReports(report, options)
      return report
    }
    if (general && !isHopeless) {
      const ms = options.time === undefined ? nsToMs(DEFAULT_TIME) : Math.max(0, until - performance.now())
      if (!json) printLine(dim(`Aiming faults at the requests ${source}, for up to ${seconds(ms)}`))
      const report = await finish(await searchByRules(leader, { ms, json }, save))
      if (json) printJson(jsonOfFindings(report))
      else printSearchVerdict(report, options, before)
      return report.findings.length + report.problems.length === 0 ? OK : FAILED
    }
    const seeds = isHopeless ? options.seeds.slice(0, 1) : options.seeds
    if (!options.json)
      printLine(
        dim(
          `${plural(scenario.requests.length, 'request')} in ${scenario.length / 1e9} virtual s (${source}), ${plural(scenario.invariants.length, 'invariant')}, ${plural(seeds.length, 'seed')}`,
        ),
      )
    const first = [leader, ...(await team(scenario, isHopeless ? 0 : jobs - 1))]
    const { runs, failing, findings } = await searchSeeds(first, seeds, { schedules: options.in !== undefined, json })
    const failures = await recordSchedules(leader, failing)
    const mismatches =
      options.in !== undefined
        ? await verifyInBrowser(leader, project, runs, options.in, { jobs, json })
        : options.verify
          ? await verifyInProcesses(leader, await team(scenario), runs, json)
          : []
    const report: SwarmReport = {
      seeds: seeds.length,
      failures,
      findings,
      mismatches,
      verified: options.in ?? (options.verify ? 'process' : null),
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
      const saved = await Promise.all(findings.map((finding) => save(finding, `finding-${finding.seed}`)))
      await finish({ findings: saved, runs: seeds.length, tried: null, left: 0, problems })
    }
    if (options.json) printJson({ ...toSwarmJson(report), endpoints: reach })
    else {
      printSwarmReport(report, dir, options)
      printWrittenFiles(written, target.lesson ? null : dir, options.cluster, before)
    }
    return failures.length + mismatches.length === 0 ? OK : FAILED
  } finally {
    release()
    for (const sandbox of sandboxes) sandbox.dispose()
  }
}

/** Without `--strategy`, the general rules apply unless an option, the scenario or a lesson calls for seeds. */
function usesRules(options: SwarmCommand, scenario: WrittenScenario, isLesson: boolean): boolean {
  const needsSeeds = options.hasSeeds || options.verify || options.in || scenario.kubectl !== undefined || isLesson
  if (options.strategy === 'rules' && needsSeeds)
    throw new UsageError(
      '--strategy rules cannot search a lesson, nor be used with --seeds, --verify, --in or kubectl commands. Use --strategy random.',
    )
  const general = options.strategy ? options.strategy === 'rules' : scenario.general === true && !needsSeeds
  if (options.time !== undefined && !general)
    throw new UsageError('--time limits a search by the general rules, but this one runs seeds. Limit it with --seeds.')
  return general
}
