import type { Finding, Recording } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import { narrateTrial } from '../search/finding-text.ts'
import { explainCrash } from './crash-finding.ts'
import { FIX_ADVICE } from './fix-advice.ts'
import { locate, type Project } from './locate.ts'
import type { Rule, RuleViolation } from './rule.ts'
import { formatTrialTimeline } from './timeline.ts'
import { checkTrial, nameCheck } from './trial-check.ts'
import { TRIAL_SEED, type Run, type TrialRunner } from './trial-runner.ts'

/** [E40] Turns the violation of a rule into a finding, with its line of code, its fix and its check. */
export async function describeViolation(
  cause: string,
  rule: Rule,
  { run, violation }: { run: Run; violation: RuleViolation },
  runner: TrialRunner,
  project: Project,
): Promise<Finding> {
  const { trial } = run
  const shown = violation.write ?? violation.clue.request ?? violation.request
  const request = violation.request === undefined ? undefined : run.sent[violation.request]?.id
  // The story names each request as it was sent.
  const requests = trial.requests.map((planned, i) => ({
    ...planned,
    request: run.sent[i]?.request ?? planned.request,
  }))
  const write = run.sent[violation.write ?? -1]
  const finding = {
    cause,
    rule: rule.name,
    title: violation.title,
    story: narrateTrial({ faults: trial.faults, requests }, trial.requests[shown ?? -1]?.at),
    seed: TRIAL_SEED,
    drawn: trial.faults,
    trial,
    ...(request && { request }),
    recording: recordRun(run, violation.event),
    steps: formatTrialTimeline(run, violation),
    ...FIX_ADVICE[violation.fix],
    ...(await locate(project, violation, run, runner)),
    check: await checkTrial(nameCheck(cause), violation, run, runner),
    // [DB10] The read has only noticed what became of the write.
    ...(write && request && { debug: { seq: write.seq } }),
  }
  return explainCrash(finding, run.log, { project, scenario: runner.scenario, atStart: () => runner.atStart() })
}

/** What fails to happen shows only in the whole run. A wrong response needs nothing that comes after it. */
export function recordRun({ schedule }: Run, { seq, t, kind }: RuleViolation['event']): Recording {
  const until = kind === 'http.response' ? Math.min(schedule.until, t + SECOND / 2) : schedule.until
  return {
    seed: schedule.seed,
    machinesDiffer: schedule.machinesDiffer,
    commands: schedule.commands.filter((command) => command.t <= until),
    until,
    moment: { seq, t },
  }
}
