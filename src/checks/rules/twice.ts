import type { EventOf, LabEvent } from '../../contract/events.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { SECOND } from '../../lib/time.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { sliceTrialEvents, ofKind, type Run } from './trial-runner.ts'
import { claimRecords, countMatchingEffects, extractSideEffects, compareReadsAfterWrite } from './effects.ts'
import { extractJobs, type Job } from './messages.ts'
import { getFaultedLink, Plan } from './plan.ts'
import type { Aim, RuleViolation, Rule } from './rule.ts'
import type { Action } from './action.ts'
import { callsOn, interleaveLists, linkName, type Survey } from './survey.ts'

/** The time for retries with backoff. */
const CATCH_UP = 15 * SECOND

/** [E37] One request has its effect once, even if a response is lost or a message is delivered again. */
export const twice: Rule = {
  name: 'twice',

  aims: (survey) => interleaveLists([lostResponses(survey), redeliveries(survey)]),

  async judge(run, runner) {
    const write = run.trial.requests.findLastIndex(({ at }) => at === run.trial.faults[0]?.at)
    const sent = run.sent[write]
    if (!sent) return null
    const link = getFaultedLink(run.trial)
    const again = ofKind(run.events, 'bus.deliver').find(({ fault, attempt }) => fault !== undefined || attempt > 1)
    const posts = (one: Run) =>
      callsOn(link, sliceTrialEvents(one, write), one).filter(({ method }) => method !== 'GET')
    const isRetry = link.from !== ''
    if (isRetry ? posts(run).length < 2 : !again) return null
    const control = await runner.control(run)
    if (isRetry && posts(run).length <= posts(control).length) return null
    const proof =
      repeatedText(write, run, control) ??
      repeatedWrite(run, control) ??
      (isRetry ? secondId(posts(run), run, posts(control), control) : null)
    if (!proof) return null
    const service = isRetry ? link.from : run.serviceOf(again!.to)
    return {
      title: isRetry
        ? `${formatRequestLabel(sent)} takes effect twice if a response from ${link.to} is lost, because ${service} repeats its call`
        : `${formatRequestLabel(sent)} takes effect twice if ${link.to} delivers its message to ${service} again`,
      fix: isRetry ? 'unsafe-retry' : 'redelivery',
      clue: { service, request: write, line: isRetry ? 'call' : 'task' },
      ...proof,
    }
  },
}

function thenRead(plan: Plan, action: Action) {
  plan.send(action).wait(CATCH_UP)
  for (const read of action.reads) plan.send(read)
  return plan.trial(action.reads.length > 0 ? 0 : CATCH_UP)
}

/** The call is carried out, but its connection closes instead of bringing the response. */
const lostResponses = ({ links, run }: Survey): Aim[] =>
  links.flatMap((link) =>
    link.actions
      .filter(({ events }) => callsOn(link, events, run).some(({ method }) => method === 'POST' || method === 'PATCH'))
      .map((action) => {
        const lost = { type: 'timeout', direction: 'downstream', timeout: 100 } as const
        const plan = new Plan().prepare(action).inject(lost, link, action.takes + SECOND / 10)
        return { subject: linkName(link), trial: () => thenRead(plan, action) }
      }),
  )

const redeliveries = ({ actions, run }: Survey): Aim[] =>
  actions.flatMap((action) =>
    extractJobs(action.events)
      .filter((job) => isAtLeastOnce(job, action.events))
      .map(({ delivery: { process, to, queue } }) => {
        const plan = new Plan().prepare(action)
        plan.inject({ type: 'redelivery', queue, delay: 2000 }, { to: process }, action.takes + 1.5 * SECOND)
        return { subject: `${run.serviceOf(to)} ${queue}`, trial: () => thenRead(plan, action) }
      }),
  )

/** A consumer that lets the broker forget a message as it sends it never gets that message again. */
const isAtLeastOnce = ({ kind, delivery }: Job, events: LabEvent[]): boolean =>
  kind === 'message' &&
  delivery.queue !== '' &&
  !ofKind(events, 'bus.ack').some((ack) => ack.message === delivery.message && ack.t === delivery.t)

type Proof = Pick<RuleViolation, 'event' | 'claim' | 'request'>

/** A table that a duplicate leaves a row in, besides the one that it rightly leaves alone, is a log of attempts. */
function repeatedWrite(run: Run, control: Run): Proof | null {
  const [effects, usual] = [extractSideEffects(run), extractSideEffects(control)]
  const began = run.from + run.trial.faults[0]!.at
  const isRepeated = (one: (typeof effects)[number]) =>
    countMatchingEffects(usual, one) > 0 && countMatchingEffects(effects, one) > countMatchingEffects(usual, one)
  const adding = effects.filter(({ addsUp, event }) => addsUp && event.t >= began)
  const repeated = adding.findLast((one) => adding.every((other) => other.service !== one.service || isRepeated(other)))
  if (!repeated) return null
  const { work, event } = repeated
  const count = countMatchingEffects(usual, repeated)
  return { event, claim: { lab: { kind: 'done', work, bound: 'most', count, meaning: 'a request took effect twice' } } }
}

function repeatedText(write: number, run: Run, control: Run): Proof | null {
  const seen = compareReadsAfterWrite(write, run, control).find(({ times, expected }) => times > expected)
  if (!seen) return null
  const { request } = seen
  return {
    event: run.sent[request]!.outcome!,
    request,
    claim: { response: claimRecords(write, seen, 'most', control) },
  }
}

/** The first attempt went as in the control. If the last one got another id, there are two of the thing. */
function secondId(
  calls: EventOf<'http.request'>[],
  run: Run,
  usualCalls: EventOf<'http.request'>[],
  control: Run,
): Proof | null {
  const created = (call: EventOf<'http.request'> | undefined, { events }: Run) => {
    const response = ofKind(events, 'http.response').find(({ exchange }) => exchange === call?.exchange)
    const body = response && response.status < 300 ? parseJson(response.body.text) : undefined
    return response && isRecord(body) && ['string', 'number'].includes(typeof body['id'])
      ? { response, id: body['id'] }
      : undefined
  }
  const [usual] = usualCalls
  const retry = calls.slice(1).findLast(({ path, body }) => path === usual?.path && body.text === usual.body.text)
  const [first, second] = [created(usual, control), created(retry, run)]
  if (!first || !second || first.id === second.id) return null
  const { from, to, method, path, headers, scheme = 'http' } = retry!
  const origin = `${scheme}://${headers.find(([name]) => name.toLowerCase() === 'host')?.[1] ?? to}`
  const link = { from: run.serviceOf(from), to: run.serviceOf(to) }
  const count = callsOn(link, control.events, control).filter(
    (one) => one.method === method && one.path === path,
  ).length
  return { event: second.response, claim: { lab: { kind: 'creates', ...link, method, origin, path, count } } }
}
