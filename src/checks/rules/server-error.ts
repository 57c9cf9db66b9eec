import { formatRequestLabel } from '../search/finding-text.ts'
import { getResponseBody, getResponseStatus, succeeded } from '../scenario/sent-requests.ts'
import type { Run } from './trial-runner.ts'
import { aimAtFailedTasks, judgeTasks } from './failed-task.ts'
import { findPrintedException, OF_THE_SURROUNDINGS } from './printed-exception.ts'
import { duringFault, getFaultedLink, Plan } from './plan.ts'
import type { RuleViolation, Rule } from './rule.ts'
import { pickSampleActions } from './survey.ts'

/** [E39] While everything is healthy, no request or task ends in an unhandled exception, even if a client repeats it. */
export const serverError: Rule = {
  name: 'exception',

  aims: (survey, { scenario }) => [
    // With `unhandled`, those of a round have been reported already.
    ...survey.failing
      .filter((action) => !scenario.unhandled || (action.of?.step ?? -1) >= (scenario.workload?.steps.length ?? 0))
      .map((action) => ({
        subject: action.name,
        isSure: true as const,
        trial: () => new Plan().prepare(action).send(action).trial(0),
      })),
    ...aimAtFailedTasks(survey),
    ...survey.actions
      .filter(({ request }) => request.method === 'POST' || request.method === 'DELETE')
      .map((action) => ({
        subject: action.name,
        trial: () => new Plan().prepare(action).send(action).send(action).trial(0),
      })),
  ],

  async judge(run) {
    // Only the trials for tasks go on after their last response.
    if (run.trial.rest) return judgeTasks(run)
    const request = run.sent.length - 1
    const sent = run.sent[request]
    if (!sent || getResponseStatus(sent) !== 500) return null
    const exception = findPrintedException(run, request)
    // A handler that catches everything often responds with the exception's text.
    if (exception === null || (exception === '' && OF_THE_SURROUNDINGS.test(getResponseBody(sent)))) return null
    return describeServerError(run)
  },
}

/** Describes the status 500 of a run's last request. */
export function describeServerError(run: Run): RuleViolation {
  const request = run.sent.length - 1
  const [sent, before] = [run.sent[request]!, run.sent[request - 1]]
  const isRepeat = before !== undefined && succeeded(before) && formatRequestLabel(before) === formatRequestLabel(sent)
  return {
    title: `${formatRequestLabel(sent)} gets status 500 ${isRepeat ? 'if it is sent a second time' : 'even though all services are up'}`,
    fix: isRepeat ? 'exception' : 'error',
    event: sent.outcome!,
    request,
    clue: { request, line: findPrintedException(run, request) === '' ? 'reply' : 'traceback' },
    claim: { response: [{ kind: 'served', ...(isRepeat && { when: 'if it is sent a second time' }) }] },
  }
}

/** Status 500 during an outage is no bug, so it is looked for only if the scenario says `unhandled`. */
export const unhandled: Rule = {
  name: 'unhandled',

  aims: ({ links }, { scenario }) =>
    (scenario.unhandled ? links : []).flatMap((link) =>
      pickSampleActions(link.actions).map((action) => ({
        subject: link.from,
        trial: () => duringFault(action, link).trial(0),
      })),
    ),

  async judge(run) {
    const request = run.sent.length - 1
    const sent = run.sent[request]
    if (!sent || getResponseStatus(sent) !== 500) return null
    return {
      title: `${formatRequestLabel(sent)} got 500 Internal Server Error`,
      fix: 'outage',
      event: sent.outcome!,
      request,
      clue: { service: getFaultedLink(run.trial).from, request, line: 'traceback' },
      claim: { response: [{ kind: 'not-500' }] },
    }
  },
}
