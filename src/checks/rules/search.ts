import type { Finding, Recording, SwarmNews, Trial } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import { storyOf } from '../search/finding-text.ts'
import { reportWithoutFaults, retry, search, type Deps as SearchDeps, type Search } from '../search/search.ts'
import { nameOf, statusOf } from '../explore/sent-requests.ts'
import { TrialRunner, TRIAL_SEED, type Run } from './trial-runner.ts'
import { blocked } from './blocked.ts'
import { clientError } from './client-error.ts'
import { CURES } from './cures.ts'
import { locate, locatePrinted, type Project } from './locate.ts'
import { lostTask } from './lost-task.ts'
import { lostWrite } from './lost-write.ts'
import { noTimeout } from './no-timeout.ts'
import { linkOf } from './plan.ts'
import { race } from './race.ts'
import { randomTrial, recovery } from './recovery.ts'
import type { Aim, RuleViolation, Rule } from './rule.ts'
import { savedCheck } from './saved-check.ts'
import { serverError, serverErrorIn, unhandled } from './server-error.ts'
import { timelineOf } from './timeline.ts'
import { inTurns, linkName, surveyOf } from './survey.ts'
import { twice } from './twice.ts'

export interface Deps extends Omit<SearchDeps, 'locate'> {
  project: Project
}

/** Each rule gets its first trial before any gets its second. */
const RULES = [lostTask, clientError, blocked, recovery, lostWrite, noTimeout, twice, serverError, race, unhandled]
/** A search makes this many trials, however slow the machine is. */
const MIN_RUNS = RULES.length
/** The random trials that follow the aimed ones, in one search. */
const RANDOM_RUNS = 20

export const withLines = (deps: Deps): SearchDeps => ({
  ...deps,
  locate: (log, events) => locatePrinted(deps.project, log, events),
})

/**
 * [E30] Tries the general rules' aims, and then random faults. Both are numbered in one row, which `firstSeed` counts,
 * so that a search can continue where another has stopped. A scenario file has its own rules (E2).
 */
export async function findWhatBreaks(task: Search, deps: Deps, minRuns = MIN_RUNS): Promise<void> {
  const { swarm, scenario, project, tell } = deps
  if (!scenario.general) return search(task, withLines(deps))
  const known = new Set(task.known)
  const baseline = await reportWithoutFaults(TRIAL_SEED, known, withLines(deps))
  if (baseline === null) return
  tell({ kind: 'phase', phase: 'searching' })
  const until = deps.realNow() + task.ms
  const runner = new TrialRunner(swarm, project.lab, scenario)
  const survey = await surveyOf(runner, baseline)
  const aims = inTurns(RULES.map((rule) => rule.aims(survey, runner).map((aim) => ({ rule, ...aim })))).sort(
    (a, b) => Number(b.isSure ?? false) - Number(a.isSure ?? false),
  )
  const last = Math.max(aims.length, task.firstSeed - 1) + RANDOM_RUNS
  let [seed, runs] = [task.firstSeed, 0]
  for (; seed <= last && runs < task.runs && (runs < minRuns || deps.realNow() < until); seed++) {
    const aim: Partial<Aim> & { rule: Rule } = aims[seed - 1] ?? { rule: recovery }
    const { rule } = aim
    if (known.has(`${rule.name}: ${aim.subject}`)) continue
    const drawn = aim.trial ? await aim.trial() : randomTrial(seed - aims.length, survey)
    if (drawn === null && !aim.trial) continue
    const found = drawn && (await simplest(rule, drawn, runner))
    const cause = found ? `${rule.name}: ${aim.subject ?? linkName(linkOf(found.run.trial))}` : null
    runs++
    const faults = (drawn?.faults ?? []).map((fault) => (fault.kind === 'crash' ? 'crash' : fault.command.spec.type))
    tell({ kind: 'ran', seed, faults, cause, rule: rule.name, aimsLeft: Math.max(0, aims.length - seed) })
    if (!found || known.has(cause!)) continue
    known.add(cause!)
    tell({ kind: 'found', finding: await findingOf(cause!, rule, found, runner, project), isShortest: true })
  }
}

/** Repeats a finding on the present code. */
export async function tryAgain(finding: Finding, deps: Deps): Promise<void> {
  const rule = finding.trial.rest === undefined ? undefined : RULES.find(({ name }) => name === finding.rule)
  const { broken } = await deps.swarm.withoutFaults(finding.seed)
  if (!rule || broken.some((one) => one.rule === 'stopped')) return retry(finding, withLines(deps))
  const runner = new TrialRunner(deps.swarm, deps.project.lab, deps.scenario)
  const run = await runner.run(finding.trial)
  const violation = await rule.judge(run, runner)
  const again = violation
    ? await findingOf(finding.cause, rule, { run, violation }, runner, deps.project)
    : await failureWithoutFaults(run, runner, deps.project)
  const outcome = run.sent.find((sent) => sent?.id === finding.request)?.outcome
  const news: SwarmNews = again
    ? { kind: 'failed-again', finding: again }
    : { kind: 'passed', recording: recordingOf(run, outcome ?? run.log.at(-1)!) }
  deps.tell(news)
}

/** A request that an edit has broken never meets the fault, which must not pass for a cure. */
async function failureWithoutFaults({ trial }: Run, runner: TrialRunner, project: Project): Promise<Finding | null> {
  const baseline = { ...trial, faults: [], rest: 0 }
  const { sent } = await runner.run(baseline)
  if (sent.length > 0 && !sent.some(Boolean))
    throw new Error('a request that this run depends on, such as the login, no longer succeeds')
  const failing = sent.findIndex((one) => one && statusOf(one) === 500 && one.of?.step.status !== 500)
  if (failing < 0) return null
  const run = await runner.run({ ...baseline, requests: baseline.requests.slice(0, failing + 1) })
  const last = run.sent[failing]
  if (!last || statusOf(last) !== 500) return null
  const cause = `${serverError.name}: ${nameOf(last)}`
  return findingOf(cause, serverError, { run, violation: serverErrorIn(run) }, runner, project)
}

async function simplest(
  rule: Rule,
  trial: Trial,
  runner: TrialRunner,
): Promise<{ run: Run; violation: RuleViolation } | null> {
  const run = await runner.run(trial)
  // A run that has reached a limit of the lab proves nothing.
  const violation = run.events.some(({ kind }) => kind === 'run.end') ? null : await rule.judge(run, runner)
  if (!violation) return null
  for (const simpler of rule.simpler?.(trial) ?? []) {
    if (JSON.stringify(simpler) === JSON.stringify(trial)) continue
    const found = await simplest(rule, simpler, runner)
    if (found) return found
  }
  return { run, violation }
}

async function findingOf(
  cause: string,
  rule: Rule,
  { run, violation }: { run: Run; violation: RuleViolation },
  runner: TrialRunner,
  project: Project,
): Promise<Finding> {
  const { trial } = run
  const shown = violation.write ?? violation.clue.request ?? violation.request
  const request = violation.request === undefined ? undefined : run.sent[violation.request]?.id
  const name = cause
    .toLowerCase()
    .replaceAll(/https?:\/\/|[^a-z\d]+/g, '_')
    .replaceAll(/_+/g, '_')
    .replace(/_$/, '')
    .slice(0, 60)
  // The story names each request as it was sent.
  const requests = trial.requests.map((planned, i) => ({
    ...planned,
    request: run.sent[i]?.request ?? planned.request,
  }))
  return {
    cause,
    rule: rule.name,
    title: violation.title,
    story: storyOf({ faults: trial.faults, requests }, trial.requests[shown ?? -1]?.at),
    seed: TRIAL_SEED,
    drawn: trial.faults,
    trial,
    ...(request && { request }),
    recording: recordingOf(run, violation.event),
    steps: timelineOf(run, violation),
    ...CURES[violation.cure],
    ...(await locate(project, violation, run, runner)),
    check: { name, text: savedCheck(name, violation, run, runner) },
  }
}

/** What fails to happen shows only in the whole run. A wrong response needs nothing that comes after it. */
function recordingOf({ schedule }: Run, { seq, t, kind }: RuleViolation['event']): Recording {
  const until = kind === 'http.response' ? Math.min(schedule.until, t + SECOND / 2) : schedule.until
  return {
    seed: schedule.seed,
    commands: schedule.commands.filter((command) => command.t <= until),
    until,
    moment: { seq, t },
  }
}
