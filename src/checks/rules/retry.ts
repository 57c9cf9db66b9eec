import type { Finding, SwarmNews } from '../../contract/swarm.ts'
import { getEndpointName, getResponseStatus } from '../scenario/sent-requests.ts'
import type { Subject } from '../search/reproducer.ts'
import { retrySeed } from '../search/retry.ts'
import { describeViolation, recordRun } from './finding.ts'
import type { Project } from './locate.ts'
import { serverError, describeServerError } from './server-error.ts'
import { RULES } from './strategy.ts'
import { TrialRunner, type Run } from './trial-runner.ts'

/** Repeats a finding on the present code. */
export async function retryFinding(finding: Finding, subject: Subject, project: Project): Promise<SwarmNews> {
  const rule = finding.trial.rest === undefined ? undefined : RULES.find(({ name }) => name === finding.rule)
  const { broken } = await subject.swarm.withoutFaults(finding.seed)
  if (!rule || broken.some((one) => one.rule === 'stopped')) return retrySeed(finding, subject)
  const runner = new TrialRunner(subject.swarm, project.lab, subject.scenario)
  const run = await runner.run(finding.trial)
  const violation = await rule.judge(run, runner)
  const again = violation
    ? await describeViolation(finding.cause, rule, { run, violation }, runner, project)
    : await failureWithoutFaults(run, runner, project)
  const outcome = run.sent.find((sent) => sent?.id === finding.request)?.outcome
  return again
    ? { kind: 'failed-again', finding: again }
    : { kind: 'passed', recording: recordRun(run, outcome ?? run.log.at(-1)!) }
}

/** A request that an edit has broken never meets the fault, which must not pass for a fix. */
async function failureWithoutFaults({ trial }: Run, runner: TrialRunner, project: Project): Promise<Finding | null> {
  const baseline = { ...trial, faults: [], rest: 0 }
  const { sent } = await runner.run(baseline)
  if (sent.length > 0 && !sent.some(Boolean))
    throw new Error('a request that this run depends on, such as the login, no longer succeeds')
  const failing = sent.findIndex((one) => one && getResponseStatus(one) === 500 && one.of?.step.status !== 500)
  if (failing < 0) return null
  const run = await runner.run({ ...baseline, requests: baseline.requests.slice(0, failing + 1) })
  const last = run.sent[failing]
  if (!last || getResponseStatus(last) !== 500) return null
  const cause = `${serverError.name}: ${getEndpointName(last)}`
  return describeViolation(cause, serverError, { run, violation: describeServerError(run) }, runner, project)
}
