import { SECOND } from '../../lib/time.ts'
import { succeeded } from '../scenario/sent-requests.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { extractJobs, findJobSuccess, type Job } from './messages.ts'
import { Plan } from './plan.ts'
import { findPrintedException } from './printed-exception.ts'
import type { Aim, RuleViolation } from './rule.ts'
import type { Survey } from './survey.ts'
import { sliceTrialEvents, type Run } from './trial-runner.ts'

/** The time in which a retry may still finish a task. */
const RETRIES = 10 * SECOND

/** [E39] The requests whose task or message made its consumer raise an exception in the survey. */
export const aimAtFailedTasks = ({ actions, run }: Survey): Aim[] =>
  actions.flatMap((action) => {
    const request = run.sent.findIndex((sent) => sent !== undefined && sent.seq === action.events[0]?.seq)
    const failed = findFailedJob(run, request)
    if (!failed) return []
    const trial = () => new Plan().prepare(action).send(action).trial(RETRIES)
    return [{ subject: `${failed.worker} ${failed.job.name}`, isSure: true, trial }]
  })

/** Judges the tasks and messages of a run's last request. */
export function judgeTasks(run: Run): RuleViolation | null {
  const write = run.sent.length - 1
  const sent = run.sent[write]
  const failed = sent && succeeded(sent) && findFailedJob(run, write)
  if (!failed) return null
  const { job, worker, type } = failed
  return {
    title: `${formatRequestLabel(sent)} is accepted, but ${job.name} raises ${type} in ${worker} even though all services are up`,
    fix: 'failed-task',
    event: job.delivery,
    write,
    clue: { service: worker, request: write, line: 'traceback' },
    claim: { lab: { kind: 'never-raises', service: worker, exception: type } },
  }
}

function findFailedJob(run: Run, request: number): { job: Job; worker: string; type: string } | undefined {
  for (const job of extractJobs(sliceTrialEvents(run, request))) {
    const { to, seq } = job.delivery
    const exception = findPrintedException(run, request, (event) => event.process === to && event.seq > seq)
    if (exception && !findJobSuccess(job, run.events))
      return { job, worker: run.serviceOf(to), type: exception.split(':')[0]! }
  }
  return undefined
}
