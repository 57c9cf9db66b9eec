import type { Check } from '../../../contract/k6.ts'
import { MS, msToNs } from '../../../lib/time.ts'
import { call, type CompletedCall, type Outcome } from '../../http/call.ts'
import { encodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import { add, satisfiesComparison } from './metrics.ts'
import { buildRedirectRequest } from './redirects.ts'
import { getScenario, type Due, type ScenarioRun, type State, type Step } from './state.ts'

/** A user begins an iteration, if the scenario has one left. */
export function iterate(io: ServerIo, state: State, scenario: number, user: number): void {
  const running = state.running[scenario]!
  const one = running.users[user]!
  if (one.begun !== null || !hasMore(state, scenario, user)) return
  one.begun = io.now
  running.begun++
  sendNextRequest(io, state, { scenario, user, iteration: one.iterations, request: 0, sent: null })
}

function hasMore(state: State, scenario: number, user: number): boolean {
  const { executor } = getScenario(state, scenario)
  const { phase, wanted, begun, users } = state.running[scenario]!
  if (phase !== 'running' || user >= wanted) return false
  return executor.kind !== 'iterations' || (executor.isShared ? begun : users[user]!.iterations) < executor.iterations
}

/** Sends the next request of an iteration, or ends it after the last. */
export function sendNextRequest(io: ServerIo, state: State, step: Step): void {
  const { name, requests } = getScenario(state, step.scenario)
  const user = state.running[step.scenario]!.users[step.user]!
  // The iteration has been interrupted.
  if (user.begun === null || user.iterations !== step.iteration) return
  const request = requests[step.request]
  if (!request) return complete(io, state, step, name)
  const filled = (text: string): string =>
    text.replaceAll('${__VU}', String(user.id)).replaceAll('${__ITER}', String(step.iteration))
  const headers = Object.fromEntries(Object.entries(request.headers).map(([key, value]) => [key, filled(value)]))
  const first = {
    method: request.method,
    url: filled(request.url),
    headers: { 'User-Agent': 'Grafana k6', ...headers },
    body: encodeUtf8(filled(request.body)),
    timeout: request.timeout,
  }
  call(io, state.calls, first, {
    ...step,
    hop: { request: first, deadline: io.now + msToNs(request.timeout), redirects: 0 },
  })
}

const USUAL_REDIRECTS = 10

/** Follows a redirect. Returns false if the response is the final one. */
function follow(io: ServerIo, state: State, step: Step, outcome: Outcome): boolean {
  const next = step.hop && buildRedirectRequest(step.hop.request, outcome)
  if (!step.hop || !next) return false
  const most = getScenario(state, step.scenario).requests[step.request]!.redirects ?? state.test.maxRedirects
  const redirects = step.hop.redirects + 1
  if (redirects > (most ?? USUAL_REDIRECTS)) {
    if (most === undefined)
      io.log(
        `level=warning msg="Stopped after ${redirects} redirects and returned the redirection" url=${JSON.stringify(next.url)}`,
      )
    return false
  }
  const request = { ...next, timeout: Math.max(0, step.hop.deadline - io.now) / MS }
  const what = { ...step, sent: null, hop: { ...step.hop, request, redirects } }
  if (request.url.startsWith('http:')) call(io, state.calls, request, what)
  else onResponse(io, state, { what, outcome: { error: `${request.url}: a lab's k6 speaks http only` } })
  return true
}

/** Takes a response, or the reason why there is none. Each redirect counts as a request; checks see only the last. */
export function onResponse(io: ServerIo, state: State, { what: step, outcome }: CompletedCall<Step>): void {
  const { name: scenario, requests } = getScenario(state, step.scenario)
  const request = requests[step.request]!
  const { method, url } = step.hop?.redirects ? step.hop.request : request
  const ms = step.sent === null ? 0 : (io.now - step.sent) / MS
  const status = 'error' in outcome ? 0 : outcome.status
  const isExpected = status >= 200 && status < 400
  const tags = {
    scenario,
    name: request.name === request.url ? url : request.name,
    method,
    url,
    status: String(status),
    expected_response: String(isExpected),
  }
  const {
    metrics,
    test: { thresholds },
  } = state
  add(metrics, thresholds, 'http_reqs', 1, tags)
  add(metrics, thresholds, 'http_req_duration', ms, tags)
  add(metrics, thresholds, 'http_req_failed', !isExpected, tags)
  if (follow(io, state, step, outcome)) return
  for (const check of request.checks) note(state, check, passes(check, outcome, ms), scenario)
  if ('error' in outcome) io.log(`level=warning msg="Request Failed" error=${JSON.stringify(outcome.error)}`)
  const [least, most] = request.sleep
  const next: Step = { ...step, request: step.request + 1, sent: null }
  const sleep = msToNs(least === most ? least : least + io.dice() * (most - least))
  if (sleep === 0) sendNextRequest(io, state, next)
  else io.at(io.now + sleep, { next } satisfies Due)
}

function note(state: State, { text }: Check, isPassed: boolean, scenario: string): void {
  add(state.metrics, state.test.thresholds, 'checks', isPassed, { scenario, check: text })
  const counts = state.checks.get(text) ?? { passed: 0, failed: 0 }
  counts[isPassed ? 'passed' : 'failed']++
  state.checks.set(text, counts)
}

function passes({ of, operator, value }: Check, outcome: Outcome, ms: number): boolean {
  if ('error' in outcome) return false
  if (of === 'body') return outcome.body.includes(String(value))
  return satisfiesComparison(operator, of === 'status' ? outcome.status : ms, Number(value))
}

function complete(io: ServerIo, state: State, { scenario, user }: Step, name: string): void {
  const one = state.running[scenario]!.users[user]!
  const took = io.now - one.begun!
  add(state.metrics, state.test.thresholds, 'iterations', 1, { scenario: name })
  add(state.metrics, state.test.thresholds, 'iteration_duration', took / MS, { scenario: name })
  one.begun = null
  one.iterations++
  // An iteration that takes no time, because nobody can be reached, must not keep the lab at one instant.
  if (getScenario(state, scenario).executor.kind !== 'arrivals')
    io.at(took < MS ? io.now + MS : io.now, { iterate: scenario, user } satisfies Due)
}

/** Ends an iteration in the middle. */
export function interrupt(io: ServerIo, state: State, scenario: number, user: number): void {
  const one = state.running[scenario]!.users[user]!
  if (one.begun === null) return
  for (const [fd, { what, timer }] of state.calls) {
    if (what.scenario !== scenario || what.user !== user) continue
    state.calls.delete(fd)
    io.cancel(timer)
    io.abort(fd)
  }
  one.begun = null
  one.iterations++
  state.interrupted++
}

export const isBusy = ({ users }: ScenarioRun): boolean => users.some(({ begun }) => begun !== null)
