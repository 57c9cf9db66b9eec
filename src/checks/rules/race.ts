import type { Trial } from '../../contract/swarm.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { SECOND } from '../../lib/time.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { getResponseBody, getResponseStatus, succeeded, type SentRequest } from '../scenario/sent-requests.ts'
import type { Run } from './trial-runner.ts'
import { countMatchingEffects, extractSideEffects } from './effects.ts'
import { Plan } from './plan.ts'
import type { Rule, RuleViolation } from './rule.ts'
import { findPrintedException } from './printed-exception.ts'
import type { Action } from './action.ts'
import { linkName } from './survey.ts'

/** Numbers that differ from one response to the next without counting anything. */
const MEASURED = /time|elapsed|duration|latency|took|ttl|expir|_at$|_ms$|_s$|seconds|^(exp|iat|ts)$/i
/** How many requests at once fill a pool. */
const FILLING = 3

/** [E38] Two requests at once end as they would one after the other. */
export const race: Rule = {
  name: 'race',

  aims: ({ actions }) =>
    actions
      .filter(({ request }) => request.method !== 'DELETE')
      .toSorted((a, b) => Number(b.isWrite) - Number(a.isWrite))
      .map((action) => {
        const plan = withOpenConnections(action, actions).prepare(action)
        plan.inject({ type: 'thread_switches', schedule: 0 }, {}, action.takes + SECOND)
        return { subject: action.name, trial: () => plan.send(action, 2).trial(0) }
      }),

  async judge(run, runner) {
    const request = run.sent.length - 1
    const both = pairOf(run.sent)
    if (!both || (both[0].request.method === 'GET' && both.every(succeeded))) return null
    const control = await runner.run(oneAfterTheOther(run.trial, both[0]))
    const inOrder = pairOf(control.sent)
    if (!inOrder || !succeeded(inOrder[0])) return null
    const label = `Two concurrent ${formatRequestLabel(both[0])} requests`
    const second = getResponseStatus(inOrder[1])
    const common = {
      fix: 'race',
      event: both[1].outcome ?? run.log.at(-1)!,
      request,
      clue: { request, line: 'handler' },
    } as const
    const failed = both.find((sent) => getResponseStatus(sent) === 500)
    if (failed && second > 0 && second < 500 && findPrintedException(run, request) !== null)
      return {
        ...common,
        title: `${label} cause status 500, although they get ${getResponseStatus(inOrder[0])} and ${second} when sent one at a time`,
        event: failed.outcome!,
        clue: { request, line: 'traceback' },
        claim: { response: [{ kind: 'none-500' }] },
      }
    if (!both.every(succeeded)) return null
    if (
      both[0].request.method === 'POST' &&
      second >= 400 &&
      second < 500 &&
      second !== 429 &&
      !takesEffectOnce(run, control)
    )
      return {
        ...common,
        title: `${label} both succeed, although the second gets ${second} when they are sent one at a time`,
        claim: claimOneEffect(run, control),
      }
    const field = succeeded(inOrder[1]) ? lostUpdate(both, inOrder) : undefined
    if (field === undefined) return null
    return {
      ...common,
      title: `${label} both get the same ${field}, although the values differ when they are sent one at a time`,
      claim: { response: [{ kind: 'any-succeeds' }, { kind: 'distinct', field }] },
    }
  },

  simpler: (trial) => [{ ...trial, faults: [] }, withoutFilling(trial)],
}

/** Whether the pair has written no more than it does in order, as with ON CONFLICT DO NOTHING. Memory cannot be seen. */
function takesEffectOnce(run: Run, control: Run): boolean {
  const ofPair = (one: Run) => extractSideEffects(one).filter(({ event }) => event.t >= one.sent.at(-2)!.at)
  const [effects, usual] = [ofPair(run), ofPair(control)]
  return (
    usual.length > 0 && effects.every((one) => countMatchingEffects(effects, one) <= countMatchingEffects(usual, one))
  )
}

/** Both may succeed after a fix, as long as they write only once. */
function claimOneEffect(run: Run, control: Run): RuleViolation['claim'] {
  const [effects, usual] = [extractSideEffects(run), extractSideEffects(control)]
  const repeated = usual.findLast((one) => countMatchingEffects(effects, one) > countMatchingEffects(usual, one))
  if (repeated?.work.kind !== 'statement')
    return { response: [{ kind: 'any-succeeds' }, { kind: 'at-most-one-succeeds' }] }
  const count = countMatchingEffects(usual, repeated)
  return { lab: { kind: 'done', work: repeated.work, bound: 'most', count, meaning: 'both requests took effect' } }
}

/** A request that first has to open a connection comes too late for a race, so a few requests at once fill the pool. */
function withOpenConnections(action: Action, actions: Action[]): Plan {
  const plan = new Plan()
  const links = action.links.map(linkName)
  if (links.length === 0) return plan
  if (action.of) return plan.prepare(action).send(action, FILLING).nextRound()
  const read = actions.find((one) => !one.isWrite && one.links.some((link) => links.includes(linkName(link))))
  return read ? plan.send(read, FILLING) : plan
}

/** Some pools are full from the start. */
function withoutFilling(trial: Trial): Trial {
  const last = trial.requests.findLastIndex(({ at }, i) => trial.requests[i - FILLING + 1]?.at === at)
  return { ...trial, requests: trial.requests.slice(last + 1) }
}

function pairOf(sent: (SentRequest | undefined)[]): [SentRequest, SentRequest] | null {
  const [first, second] = sent.slice(-2)
  return first && second ? [first, second] : null
}

function oneAfterTheOther({ requests }: Trial, { at, outcome }: SentRequest): Trial {
  const last = requests.at(-1)!
  const gap = Math.ceil(((outcome?.t ?? at) - at) / SECOND) * SECOND
  return { faults: [], requests: requests.with(-1, { ...last, at: last.at + gap }), rest: 0 }
}

function numbersOf(sent: SentRequest): Map<string, number> {
  const body = parseJson(getResponseBody(sent))
  const fields = isRecord(body) && !Array.isArray(body) ? Object.entries(body) : []
  return new Map(
    fields.flatMap(([name, value]) =>
      Number.isInteger(value) && Math.abs(value as number) < 1e9 && !MEASURED.test(name)
        ? [[name, value as number]]
        : [],
    ),
  )
}

/** A number that each request moves on, and that both have left where the first alone leaves it. */
function lostUpdate(both: [SentRequest, SentRequest], inOrder: [SentRequest, SentRequest]): string | undefined {
  const [a, b, first, second] = [...both, ...inOrder].map(numbersOf)
  return [...first!].find(
    ([name, value]) => a!.get(name) === value && b!.get(name) === value && (second!.get(name) ?? value) !== value,
  )?.[0]
}
