import { availableParallelism } from 'node:os'
import path from 'node:path'
import { isHopeless } from '../../contract/reach.ts'
import type { Finding } from '../../contract/swarm.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { WrittenScenario } from '../../checks/scenario/scenario-file.ts'
import { nsToMs, SECOND } from '../../lib/time.ts'
import { printFinding, printVerdict } from '../findings/print.ts'
import { hasPassed, toSwarmJson, type ReportedFinding, type SearchResult } from '../findings/report.ts'
import { awaitUntilDeadline } from '../findings/deadline.ts'
import { searchByRules, TOO_SHORT } from '../findings/search.ts'
import { saveFinding, writeReports, type Outputs } from '../findings/write.ts'
import { SEEDS_PER_BOOT } from '../../checks/search/swarm.ts'
import { plural } from '../../lib/plural.ts'
import type { BrowserName } from '../browser/browser.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, printLine, printJson, seconds } from '../output/print.ts'
import { printReach } from '../output/reach.ts'
import { planSwarm } from '../search/plan-swarm.ts'
import { nothingSchema, type Project } from '../search/messages.ts'
import { resolveScenario, listSetUpSteps, type ScenarioOptions } from '../search/scenario-source.ts'
import { SearchSandbox } from '../search/sandbox.ts'
import { searchSeeds } from '../search/seeds.ts'
import { selectCheckFiles } from '../input/checks-folder.ts'
import { readTarget } from '../search/target.ts'
import { verifyInBrowser, verifyInProcesses } from '../search/verify.ts'
import { lockOutput } from '../../node/output/lock.ts'
import { assertReplaceableFile } from '../../node/output/named-file.ts'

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
  assertReplaceableFile('--html', options.html)
  assertReplaceableFile('--junit', options.junit)
  using _lock = options.out === undefined ? null : lockOutput(options.out)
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
    const leader = new SearchSandbox()
    sandboxes.push(leader)
    const where = { dir, project, seed: options.seeds[0]! }
    const plan = await awaitUntilDeadline(until, planSwarm(leader, where, { ...asked.written, general }, asked.source))
    if (plan === null) throw new UsageError(TOO_SHORT)
    const { scenario, source, reach, notes } = plan.value
    const { json = false } = options
    if (!json) printReach(reach, project, notes)
    const searched = { dir, target, before: listSetUpSteps(options, asked.written) }
    const names = new Set<string>()
    const save = (finding: Finding, wanted: string) => {
      const name = names.has(wanted) ? `${wanted}_${names.size + 1}` : wanted
      names.add(name)
      return saveFinding(finding, name, searched, leader, options)
    }
    const open = async (count: number): Promise<SearchSandbox[]> => {
      const made = Array.from({ length: count }, () => new SearchSandbox())
      sandboxes.push(...made)
      await Promise.all(made.map((sandbox) => sandbox.call({ kind: 'swarm.open', project, scenario }, nothingSchema)))
      return made
    }

    let result: SearchResult
    if (general && !isHopeless(reach)) {
      const ms = options.time === undefined ? nsToMs(DEFAULT_TIME) : Math.max(0, until - performance.now())
      if (!json) printLine(dim(`Injecting targeted faults into the requests ${source}, for up to ${seconds(ms)}`))
      result = await searchByRules(leader, { ms, json }, save)
    } else {
      const seeds = isHopeless(reach) ? options.seeds.slice(0, 1) : options.seeds
      if (!json)
        printLine(
          dim(
            `${plural(scenario.requests.length, 'request')} in ${scenario.length / 1e9} virtual s (${source}), ${plural(scenario.invariants.length, 'invariant')}, ${plural(seeds.length, 'seed')}`,
          ),
        )
      result = await searchBySeeds({ leader, open, project }, { ...options, seeds }, save)
    }

    const report = { ...result, project: path.basename(path.resolve(dir)), reach, wallMs: performance.now() - started }
    writeReports(report, options)
    if (json) printJson(toSwarmJson(report))
    else printVerdict(report, searched, options)
    return hasPassed(report) ? OK : FAILED
  } finally {
    release()
    for (const sandbox of sandboxes) sandbox.dispose()
  }
}

interface Team {
  /** The sandbox whose swarm is open already. */
  leader: SearchSandbox
  /** Opens the same swarm in further sandboxes. */
  open(count: number): Promise<SearchSandbox[]>
  project: Project
}

/** [E1] [E4] Injects each seed's random faults, prints the findings, and runs the seeds again if it is asked to. */
async function searchBySeeds(
  { leader, open, project }: Team,
  { seeds, json = false, ...options }: SwarmCommand,
  save: (finding: Finding, name: string) => Promise<ReportedFinding>,
): Promise<SearchResult> {
  const jobs = Math.min(
    options.jobs ?? Math.min(MAX_JOBS, availableParallelism()),
    Math.ceil(seeds.length / SEEDS_PER_BOOT),
  )
  const team = [leader, ...(await open(jobs - 1))]
  const { drawn, ...found } = await searchSeeds(team, seeds, { schedules: options.in !== undefined, json })
  const findings: ReportedFinding[] = []
  for (const finding of found.findings) findings.push(await save(finding, `seed-${finding.seed}`))
  if (!json) findings.forEach(printFinding)
  const mismatches = options.in
    ? await verifyInBrowser(leader, project, drawn, options.in, { jobs, json })
    : options.verify
      ? await verifyInProcesses(leader, await open(jobs), drawn, json)
      : []
  const verified = options.in ?? (options.verify ? 'process' : null)
  return { ...found, findings, runs: seeds.length, tried: null, left: 0, verified, mismatches }
}

/** Without `--strategy`, the general rules apply unless an option, the scenario or a lesson calls for seeds. */
function usesRules(options: SwarmCommand, scenario: WrittenScenario, isLesson: boolean): boolean {
  const needsSeeds = options.hasSeeds || options.verify || options.in || scenario.kubectl !== undefined || isLesson
  if (options.strategy === 'rules' && needsSeeds)
    throw new UsageError(
      '--strategy rules cannot be used with a lesson, or with --seeds, --verify, --in or kubectl commands. Use --strategy random.',
    )
  const general = options.strategy ? options.strategy === 'rules' : scenario.general === true && !needsSeeds
  if (options.time !== undefined && !general)
    throw new UsageError('--time only applies to --strategy rules. Limit a random search with --seeds.')
  return general
}
