import type { Finding, Scenario } from '../../contract/swarm.ts'
import { tryBugCheck, type RunCheck } from '../generate/try-check.ts'
import type { Swarm } from '../search/swarm.ts'
import { search, type Budget, type Host, type Strategy } from '../search/driver.ts'
import { injectRandomFaults, type RunListener } from '../search/random-strategy.ts'
import type { Subject } from '../search/reproducer.ts'
import { explainCrash } from './crash-finding.ts'
import { locatePrinted, type Project } from './locate.ts'
import { retryFinding } from './retry.ts'
import { aimByRules, RULES } from './strategy.ts'

export interface Deps extends Host {
  swarm: Swarm
  scenario: Scenario
  project: Project
  onRun?: RunListener
  /** If given, each finding's check is tried with this before the finding is told. The page does that on demand. */
  runCheck?: RunCheck
}

/** A search goes on from `firstSeed`. With `seeds`, it injects the random faults of only those. */
export interface Task extends Omit<Budget, 'minRuns'>, Partial<Pick<Budget, 'minRuns'>> {
  firstSeed: number
  seeds?: number[]
}

/** The search of both the page and `faultline swarm`: by the general rules (E30), or by the scenario's own (E2). */
export function findWhatBreaks(task: Task, deps: Deps): Promise<void> {
  const subject = withLines(deps)
  const strategy =
    deps.scenario.general && !task.seeds
      ? aimByRules(subject, deps.project, task.firstSeed)
      : injectRandomFaults(subject, task.seeds ?? countFrom(task.firstSeed), deps.onRun)
  const tried = deps.runCheck ? withTriedChecks(strategy, deps.runCheck) : strategy
  return search(tried, { minRuns: RULES.length, ...task }, deps)
}

const withTriedChecks = (strategy: Strategy, run: RunCheck): Strategy =>
  async function* (known) {
    for await (const outcome of strategy(known)) {
      const { failure } = outcome
      yield {
        ...outcome,
        failure: failure && { ...failure, shrink: async () => tryCheckOf(await failure.shrink(), run) },
      }
    }
  }

async function tryCheckOf(finding: Finding | null, run: RunCheck): Promise<Finding | null> {
  if (!finding?.check) return finding
  const { check, ...rest } = finding
  const noCheck = await tryBugCheck(check, run)
  return noCheck === null ? finding : { ...rest, noCheck }
}

/** Repeats a finding on the present code. */
export async function tryAgain(finding: Finding, deps: Deps): Promise<void> {
  deps.tell(await retryFinding(finding, withLines(deps), deps.project))
}

const withLines = ({ swarm, scenario, project }: Deps): Subject => ({
  swarm,
  scenario,
  locate: (log, events) => locatePrinted(project, log, events),
  explain: (finding, log) =>
    explainCrash(finding, log, { project, scenario, atStart: () => swarm.atStart(finding.seed) }),
})

function* countFrom(first: number): Generator<number> {
  for (let seed = first; ; seed++) yield seed
}
