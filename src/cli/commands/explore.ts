import { availableParallelism } from 'node:os'
import { kubectlLine } from '../../contract/kubectl.ts'
import { pointOfNoReturnSchema } from '../../contract/point-of-no-return.ts'
import { getFailureSignature, type ExploreResult, type FailingBranch } from '../../checks/explore/explore.ts'
import { numberRequest, formatRequestLine, type PlainRequest, type Scenario } from '../../checks/scenario/scenario.ts'
import { plural } from '../../lib/plural.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import {
  sumCoverage,
  toExploreJson,
  printCoverage,
  printCrashLines,
  printFailingBranch,
  type ExploreReport,
} from '../output/explore-report.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, printLine, printJson } from '../output/print.ts'
import { listSetUpRequests } from '../../checks/scenario/set-up-requests.ts'
import { printReach } from '../output/reach.ts'
import { Progress } from '../output/search-progress.ts'
import { crashSchema, exploredSchema, foundSchema, runsSchema } from '../search/messages.ts'
import {
  noRequests,
  OF_CHECKS,
  resolveScenario,
  listSetUpSteps,
  type ScenarioOptions,
} from '../search/scenario-source.ts'
import { SearchSandbox } from '../search/sandbox.ts'
import { readTarget, type Target } from '../search/target.ts'
import { writeOut } from '../search/write-findings.ts'
import { printWrittenFiles } from '../output/written-files.ts'
import { printPointOfNoReturn } from '../output/points-of-no-return.ts'
import { lockOutput } from '../../node/output/lock.ts'

export interface ExploreCommand extends ScenarioOptions {
  /** Virtual ns. */
  within: number
  restart: number
  crashes: number
  reorders: number
  most: number
  seed: number
  first?: boolean
  bisect?: boolean
  json?: boolean
  jobs?: number
  out?: string
}

const MAX_JOBS = 4
/** The number of requests to take from a folder's checks. They are all sent at the same time. */
const MAX_FROM_CHECKS = 3
/** The number of schedules to print for each finding; --json and --out contain all of them. */
const MAX_SHOWN = 3
/** Repeating this many process steps costs about as much as one more checkpoint of a lab. */
const MARK_AFTER = 120

/** `faultline explore DIR`: tries every crash point and every order of messages, from one moment on. */
export async function exploreCommand(dir: string, options: ExploreCommand): Promise<number> {
  using _lock = options.out === undefined ? null : lockOutput(options.out)
  const started = performance.now()
  const sandboxes: SearchSandbox[] = []
  const release = onInterrupt(() => {
    for (const sandbox of sandboxes) sandbox.dispose()
  })
  try {
    const read = await readTarget(dir, options)
    const { written, source, target } = await resolveScenario(dir, 'explore.yaml', options, read, sandboxes)
    if (source === null) throw noRequests(dir, 'explore.yaml')
    const asked = source === OF_CHECKS ? written.written.slice(0, MAX_FROM_CHECKS) : written.written
    const requests = asked
      .map(({ request, at }, i) => ({ at: at ?? 0, request: numberRequest(request, i + 1) }))
      .sort((a, b) => a.at - b.at)
    const late = requests.find(({ at }) => at > options.within)
    if (late)
      throw new UsageError(
        `${formatRequestLine(late.request)} would be sent at ${late.at / 1e9} s, after the search has ended: send it earlier, or set --within to more than ${options.within / 1e9}s`,
      )
    const { invariants, length, recovery, crash, races, kubectl } = written
    const after = kubectl?.find(({ at }) => at > options.within)
    if (after)
      throw new UsageError(
        `${kubectlLine(after.args)} would run at ${after.at / 1e9} s, after the search has ended: run it earlier, or increase --within`,
      )
    const setup = listSetUpRequests(written)
    const scenario: Scenario = { requests, invariants, length, recovery, crash, races, kubectl }
    if (!options.json)
      printLine(
        dim(
          `${plural(requests.length, 'request')} (${source}), ${plural(invariants.length, 'invariant')}; exploring ${options.within / 1e9} virtual s; at most ${plural(options.crashes, 'crash').replace('crashs', 'crashes')}, ${plural(options.reorders, 'reordering')} per branch`,
        ),
      )
    const found = await exploreAll(target, scenario, setup, options, sandboxes)
    const problem = found.find((explored) => explored.problem !== null)?.problem
    if (problem) throw new UsageError(`the lab of ${dir} could not be explored: ${problem}`)
    const report: ExploreReport = {
      coverage: sumCoverage(found.map((explored) => explored.coverage)),
      failing: failingOf(found),
      from: found[0]!.base.from,
      within: options.within,
      wallMs: performance.now() - started,
      pointsOfNoReturn: new Map(),
      crashes: new Map(),
    }
    await locateCrashes(target, report, sandboxes[0]!, options.json ?? false)
    const branches = report.failing.map(({ schedule }, i) => ({ name: `branch-${i + 1}`, schedule }))
    const files = options.out === undefined ? [] : await writeOut(options.out, branches, target)
    if (!options.json) {
      printCoverage(report, options.most)
      printWrittenFiles(files, target.lesson ? null : dir, options.cluster, listSetUpSteps(options, written))
    }
    if (options.bisect) await bisectFindings(target, scenario, report, sandboxes[0]!, options.json ?? false)
    if (options.json) printJson(toExploreJson(report))
    return report.failing.length === 0 ? OK : FAILED
  } finally {
    release()
    for (const sandbox of sandboxes) sandbox.dispose()
  }
}

/** Divides the first deviations between the sandboxes. Each explores all that follows from its share. */
async function exploreAll(
  { files, lab }: Target,
  scenario: Scenario,
  setup: PlainRequest[],
  options: ExploreCommand,
  sandboxes: SearchSandbox[],
): Promise<ExploreResult[]> {
  // Only a single sandbox visits the branches in order, so only there is the first failing branch it finds the first of
  // all.
  const of = options.first ? 1 : (options.jobs ?? Math.min(MAX_JOBS, availableParallelism()))
  const shown = new Map<string, number>()
  const show = (failing: FailingBranch): void => {
    const finding = getFailureSignature(failing)
    shown.set(finding, (shown.get(finding) ?? 0) + 1)
    if (!options.json && shown.get(finding)! <= MAX_SHOWN) printFailingBranch(failing)
  }
  let branches = 0
  const progress = new Progress(options.json ?? false, () => `${branches} branches`)
  const { within, restart: restartEvery, crashes, reorders, first = false, seed } = options
  const explored = await Promise.all(
    Array.from({ length: of }, (_, part) => {
      const sandbox = new SearchSandbox()
      sandboxes.push(sandbox)
      const bounds = {
        within,
        restartEvery,
        crashes,
        reorders,
        first,
        most: Math.ceil(options.most / of),
        markAfter: MARK_AFTER,
        part,
        of,
      }
      return sandbox.call({ kind: 'explore', project: { files, lab }, scenario, setup, seed, bounds }, exploredSchema, {
        schema: foundSchema,
        // Every sandbox runs the undisturbed branch, but only the first reports it.
        tell: (failing) => {
          if (failing === null) {
            branches++
            progress.tick()
          } else if (Array.isArray(failing)) {
            if (part === 0 && !options.json) printReach(failing, { files, lab })
          } else if (part === 0 || failing.deviations.length > 0) {
            progress.clear()
            show(failing)
          }
        },
      })
    }),
  )
  progress.clear()
  return explored
}

/** [E45] Names the lines of the crash in each finding's first branch. */
async function locateCrashes(
  { files, lab }: Target,
  report: ExploreReport,
  sandbox: SearchSandbox,
  isQuiet: boolean,
): Promise<void> {
  for (const [first] of Map.groupBy(report.failing, getFailureSignature).values()) {
    if (!first?.deviations.some(({ kind }) => kind === 'crash')) continue
    const crash = await sandbox.call({ kind: 'crash', project: { files, lab }, schedule: first.schedule }, crashSchema)
    if (crash === null) continue
    report.crashes.set(first, crash)
    if (!isQuiet) printCrashLines(first, crash)
  }
}

/**
 * Finds the point of no return in each branch that is shown. A finding may have several, because it may have several
 * causes.
 */
async function bisectFindings(
  { files, lab }: Target,
  scenario: Scenario,
  report: ExploreReport,
  sandbox: SearchSandbox,
  isQuiet: boolean,
): Promise<void> {
  const shown = [...Map.groupBy(report.failing, getFailureSignature).values()].flatMap((branches) =>
    branches.slice(0, MAX_SHOWN),
  )
  const progress = new Progress(isQuiet, () => 'Looking for the point of no return')
  for (const failing of shown) {
    const found = await sandbox.call(
      { kind: 'bisect', project: { files, lab }, scenario, schedule: failing.schedule },
      pointOfNoReturnSchema,
      { schema: runsSchema, tell: () => progress.tick() },
    )
    progress.clear()
    report.pointsOfNoReturn.set(failing, found)
    if (!isQuiet) printPointOfNoReturn(failing.deviations.map(({ words }) => words).join(', '), found)
  }
}

function failingOf(found: ExploreResult[]): FailingBranch[] {
  const all = found.flatMap(({ failing }, part) =>
    failing.filter((failing) => part === 0 || failing.deviations.length > 0),
  )
  return all.sort(
    (a, b) =>
      a.deviations.length - b.deviations.length || a.deviations.at(-1)!.position - b.deviations.at(-1)!.position,
  )
}
