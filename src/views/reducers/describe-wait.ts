import type { Lesson } from '../../contract/lesson.ts'
import type { Condition, FaultPattern, Outcome } from '../../contract/lesson-steps.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { calledBy, fits, isCall, type Miss } from './step-conditions.ts'
import { durationText, msText } from './units.ts'

type Names = Pick<Lesson, 'requests' | 'faults'>

const LIFE = { ready: 'be ready', crashed: 'crash', stopped: 'stop', restarted: 'restart' }

/** [D1] Continues "waits for": what a condition needs, and what has happened instead. */
export function describeWait(condition: Condition, miss: Miss | undefined, names: Names): string {
  const faults = (condition.while ?? []).map((fault) => nameFault(fault, names))
  const during = faults.length > 0 ? ` while ${faults.join(' and ')} ${faults.length > 1 ? 'are' : 'is'} active` : ''
  if (condition.on !== 'call') return describeEvent(condition, names) + during
  const { to, gets } = condition
  const saved = to.path === undefined ? undefined : names.requests.find((one) => isCall(to, calledBy(one)))
  const request = saved ? `“${saved.name}”` : `a request to ${to.service}`
  // Until the learner has tried, the outcome is theirs to find out.
  if (!miss) return `${request} to be sent${during}`
  if (!miss.isDuring)
    return `${request} to be sent${during}, but it was sent without ${faults.length > 1 ? 'them' : 'that fault'}`
  return `${request} to get ${describeOutcome(gets)}${during}, but it got ${describeMiss(gets, miss)}`
}

/** Mentions only what the condition asks about. */
function describeMiss(gets: Outcome, { status, body, took }: Miss): string {
  const time = (gets.within ?? gets.after) === undefined ? '' : ` after ${durationText(took)}`
  if (gets.body === undefined || status === null) return `${status ?? 'no response'}${time}`
  const got = parseJson(body)
  const asked = isRecord(got) && isRecord(gets.body) ? Object.keys(gets.body).filter((key) => key in got) : []
  const shown =
    asked.length > 0 ? JSON.stringify(Object.fromEntries(asked.map((key) => [key, Object(got)[key]]))) : body
  return `${status} with ${shown.replace(/(?<=^.{120}).+/s, '…') || 'an empty body'}${time}`
}

function describeOutcome({ status, body, within, after }: Outcome): string {
  const limits = [
    ...(after === undefined ? [] : [` after at least ${msText(after)}`]),
    ...(within === undefined ? [] : [` within ${msText(within)}`]),
  ]
  const fields = body === undefined ? '' : ` with ${JSON.stringify(body)}`
  return ({ any: 'a response', none: 'no response' }[status] ?? status) + fields + limits.join(' and')
}

function nameFault(pattern: FaultPattern, { faults }: Names): string {
  return `“${faults.find((fault) => fits(pattern, fault))?.name ?? pattern.spec.type}”`
}

function describeEvent(condition: Exclude<Condition, { on: 'call' }>, names: Names): string {
  switch (condition.on) {
    case 'fault':
      return `the fault ${nameFault(condition.fault, names)} to be ${condition.is === 'armed' ? 'injected' : 'cleared'}`
    case 'service':
      return `${condition.service} to ${LIFE[condition.is]}`
    case 'log':
      return `${condition.service} to log “${condition.text}”`
    case 'message':
      return `a message on ${condition.channel} to be ${condition.is}`
    case 'kubectl':
      return `“kubectl ${condition.words.join(' ')}” to ${condition.succeeds ? 'succeed' : 'fail'}`
    case 'rollout':
      return `the rollout of ${condition.deployment} to ${condition.is === 'complete' ? 'complete' : 'stall'}`
    case 'pod':
      return `a pod of ${condition.workload} to be ${condition.status}`
    case 'file':
      return `an edit of ${condition.path}`
    case 'check':
      return `${condition.name ?? 'all checks'} to pass`
  }
}
