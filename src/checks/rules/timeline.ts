import { SECOND, type Ns } from '../../lib/time.ts'
import { faultInWords, withoutHosts } from '../search/finding-text.ts'
import { formatRequestLine } from '../scenario/scenario.ts'
import { getResponseStatus } from '../scenario/sent-requests.ts'
import type { Run } from './trial-runner.ts'
import type { RuleViolation } from './rule.ts'

/** [E40] The faults and requests of a run up to its violation, one on each line: "0.50 s  GET /items → 404". */
export function formatTrialTimeline({ trial, sent, from }: Run, { request, event }: RuleViolation): string[] {
  const last = event.kind === 'http.response' && request !== undefined ? trial.requests[request]!.at : Infinity
  const steps: { at: Ns; text: string }[] = [
    ...trial.faults.map((fault) => ({ at: fault.at, text: faultInWords(fault) })),
    ...sent.flatMap((one) =>
      one
        ? [
            {
              at: one.at - from,
              text: `${withoutHosts(formatRequestLine(one.request))} → ${getResponseStatus(one) || 'no response'}`,
            },
          ]
        : [],
    ),
  ]
  const shown = steps.filter(({ at }) => at <= last).sort((a, b) => a.at - b.at)
  const times = shown.map(({ at }) => `${((at - shown[0]!.at) / SECOND).toFixed(2)} s`)
  return shown.map(({ text }, i) => `${times[i]!.padStart(times.at(-1)!.length)}  ${text}`)
}
