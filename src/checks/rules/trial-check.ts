import type { Injected, Scenario, WrittenCheck } from '../../contract/swarm.ts'
import type { PlainRequest, Step as WorkloadStep } from '../../contract/workload.ts'
import { groupBy } from '../../lib/group-by.ts'
import { MS, type Ns } from '../../lib/time.ts'
import { toOutcome } from '../generate/acts.ts'
import type { ResponseClaim } from '../generate/response-claims.ts'
import { withPauses, type Send, type Step } from '../generate/steps.ts'
import { writeBugCheck } from '../generate/try-check.ts'
import { extractSentRequests, getResponseStatus, succeeded, type SentRequest } from '../scenario/sent-requests.ts'
import { listSetUpRequests } from '../scenario/set-up-requests.ts'
import { computeWarmUpTime } from '../scenario/warm-up.ts'
import { PLACEHOLDER } from '../scenario/workload.ts'
import { getInjectionDuration } from '../search/random-faults.ts'
import type { RuleViolation } from './rule.ts'
import { endOfFaults, type Run, type TrialRunner } from './trial-runner.ts'

/** The name of a finding's check, without `test_`. */
export const nameCheck = (cause: string): string =>
  cause
    .toLowerCase()
    .replaceAll(/https?:\/\/|[^a-z\d]+/g, '_')
    .replaceAll(/_+/g, '_')
    .replace(/_$/, '')
    .slice(0, 60)

/** A step that sends a request which takes no values from others, and gives none. */
export const toPlainSend = (request: PlainRequest, claims: ResponseClaim[] = []): Send => ({
  type: 'http',
  seq: -1,
  at: 0,
  request: { ...request, id: '' },
  times: 1,
  outcomes: [],
  claims,
  uses: [],
})

export const listSetUpSteps = (scenario: Scenario): Step[] => listSetUpRequests(scenario).map((one) => toPlainSend(one))

/** [E41] Gives a trial to the generator of checks, with the claim that its violation breaks. */
export async function checkTrial(
  name: string,
  violation: RuleViolation,
  run: Run,
  runner: TrialRunner,
): Promise<WrittenCheck> {
  const { request, write, claim, title } = violation
  const last = Math.max(request ?? (write === undefined ? Infinity : -1), write ?? -1)
  const sent = run.sent.filter(
    (one, i): one is SentRequest =>
      one !== undefined && i <= last && (write === undefined || i <= write || i === request),
  )
  const tested = run.sent.at(write ?? request ?? -1)?.of?.step.endpoint
  const before = neededOf(runner.scenario.workload?.setup ?? [], run, sent, tested)
  const sends = toSends(sent, violation, run, await runner.control(run))
  const acts = [...run.trial.faults.flatMap((fault) => toActs(fault, run.from)), ...sends]
  const start = { type: 'start', at: run.from } as const
  const warmUp = computeWarmUpTime(runner.lab)
  const steps: Step[] = [
    ...(warmUp > 0 ? [{ type: 'sleep', time: warmUp } as const] : []),
    ...listSetUpSteps(runner.scenario),
    ...before.map((one) => ({
      ...toSend(one, before.slice(0, before.indexOf(one))),
      usually: listUsualClaims([one], []),
    })),
    ...withPauses([start, ...acts.sort((a, b) => a.at - b.at)], MS, endOfCheck(violation, run)),
    ...('lab' in claim ? [{ type: 'claim', claim: claim.lab } as const] : []),
  ]
  const needed = steps.filter((step) => step !== start || 'lab' in claim)
  return writeBugCheck({ name, title: `Guards against this bug: ${title}`, steps: needed })
}

/** A call that has to be given up is judged while its callee still hangs. */
function endOfCheck({ request, claim }: RuleViolation, run: Run): Ns {
  if ('lab' in claim && claim.lab.kind === 'gives-up') return run.from + endOfFaults(run.trial) - 1000 * MS
  return request === undefined ? run.schedule.until : 0
}

/** Copies that were sent at once become one step. */
function toSends(sent: SentRequest[], { request, write, claim }: RuleViolation, run: Run, control: Run): Send[] {
  const [first, end] = [Math.min(...run.trial.faults.map(({ at }) => at)), endOfFaults(run.trial)]
  return [...groupBy(sent, ({ at }) => at).values()].map((copies) => {
    const one = copies.at(-1)!
    const claims: ResponseClaim[] = [
      ...(one === run.sent[write ?? -1] ? [{ kind: 'promises' } as const] : []),
      ...(one === run.sent[request ?? -1] && 'response' in claim ? claim.response : []),
    ]
    const mayFail = one.at >= run.from + first && one.at <= run.from + end
    const usual = copies.flatMap((copy) => control.sent[run.sent.indexOf(copy)] ?? [])
    const usually = listUsualClaims(usual, control.sent.slice(0, run.sent.indexOf(copies[0])))
    return { ...toSend(one, one.of?.uses ?? []), times: copies.length, claims, usually, mayFail }
  })
}

/** What succeeds without faults has to do so after a fix too, although a fix may refuse a write that is repeated. */
function listUsualClaims(copies: SentRequest[], earlier: Run['sent']): ResponseClaim[] {
  const usual = copies.find(succeeded)
  if (usual === undefined) return []
  const gistOf = ({ request }: SentRequest): string => JSON.stringify(request)
  const isRepeated = usual.request.method !== 'GET' && earlier.some((one) => one && gistOf(one) === gistOf(usual))
  if (copies.length > 1) return isRepeated ? [] : [{ kind: 'any-succeeds' }]
  return [{ kind: isRepeated ? 'served' : 'succeeds', when: 'even without a fault' }]
}

function toSend(sent: SentRequest, sources: SentRequest[]): Send {
  const { request, seq, at, outcome } = sent
  const names = namesIn(sent)
  const uses = sources.map((source) => ({
    seq: source.seq,
    yields: source.of!.step.yields.filter(({ name }) => names.includes(name)),
  }))
  return { ...toPlainSend(request), seq, at, outcomes: outcome ? [toOutcome(outcome, at)] : [], uses }
}

function toActs(fault: Injected, from: Ns): (Step & { at: Ns })[] {
  const when = { seq: -1, at: from + fault.at }
  if (fault.kind === 'fault') return [{ ...fault.command, ...when }]
  const crash = { type: 'crash', process: fault.process, ...when } as const
  return getInjectionDuration(fault) > 0 ? [crash, { ...crash, type: 'restart' }] : [crash]
}

/** The set-up's steps that these requests depend on. One that yields nothing may matter in ways that cannot be seen. */
function neededOf(setup: WorkloadStep[], { log }: Run, sent: SentRequest[], tested: string | undefined): SentRequest[] {
  const all = extractSentRequests(log).flatMap((one): SentRequest[] => {
    const step = setup[Number(/^first-(\d+)$/.exec(one.id)?.[1]) - 1]
    return step ? [{ ...one, of: { step, round: 0, uses: [] } }] : []
  })
  const ids = new Set(sent.flatMap(({ of }) => of?.uses.map(({ id }) => id) ?? []))
  const names = new Set<string>()
  const needed: SentRequest[] = []
  for (const one of all.toReversed()) {
    const { step } = one.of!
    // A log-in needs the sign-up, although it takes no value from it.
    const isOpaque =
      (step.yields.length === 0 && step.mark === undefined) ||
      step.role === 'sign-in' ||
      needed.some(({ of }) => of!.step.role === 'sign-in')
    const isRepeated =
      step.endpoint === tested ||
      sent.some((other) => other.of?.step.endpoint === step.endpoint && getResponseStatus(other) === 500)
    if (!ids.has(one.id) && !isOpaque && !isRepeated && !step.yields.some(({ name }) => names.has(name))) continue
    needed.unshift(one)
    for (const name of namesIn(one)) names.add(name)
  }
  return needed
}

const namesIn = ({ of }: SentRequest): string[] =>
  [...JSON.stringify(of?.step.request ?? '').matchAll(PLACEHOLDER)]
    .map(([, name]) => name!)
    .filter((name) => name !== 'round')
