import { formatRequestLabel } from '../search/finding-text.ts'
import { getResponseStatus, succeeded } from '../scenario/sent-requests.ts'
import { duringFault, getFaultedLink } from './plan.ts'
import type { Rule } from './rule.ts'
import { callsOn, interleaveLists, linkName } from './survey.ts'

/** These ask the client to come back, or name a dependency as the cause. */
const HONEST = [408, 423, 424, 425, 429, 499]

/** [E31] An outage is not reported as the client's mistake. */
export const clientError: Rule = {
  name: 'client-error',

  aims: ({ links, run }) =>
    interleaveLists(
      links.map((link) =>
        link.actions.flatMap((action) => {
          const subject = linkName(link)
          const refused = { subject, trial: () => duringFault(action, link).trial(0) }
          if (callsOn(link, action.events, run).length === 0) return [refused]
          const unavailable = duringFault(action, link, { type: 'http_abort', httpStatus: 503 })
          return [{ subject, trial: () => unavailable.trial(0) }, refused]
        }),
      ),
    ),

  async judge(run, runner) {
    const request = run.sent.length - 1
    const sent = run.sent[request]
    const status = sent ? getResponseStatus(sent) : 0
    if (!sent || status < 400 || status >= 500 || HONEST.includes(status)) return null
    const usual = (await runner.control(run)).sent[request]
    if (!usual || !succeeded(usual)) return null
    const { from, to } = getFaultedLink(run.trial)
    return {
      title: `${formatRequestLabel(sent)} returns the client error ${status} when ${to} is unavailable`,
      fix: 'client-error',
      event: sent.outcome!,
      request,
      clue: { service: from, request, line: 'reply' },
      claim: { response: [{ kind: 'no-client-error', except: HONEST }] },
    }
  },
}
