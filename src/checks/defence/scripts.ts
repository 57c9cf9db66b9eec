import type { HttpRequest } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import { isTrafficFault } from '../../contract/faults.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { TRIAL_LIMITS, type Action, type TrialRequest } from '../../contract/review.ts'
import { WAITS } from '../../course/review/moves.ts'
import { serviceOf } from '../../course/review/summarise-effects.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { isOutcome, type Outcome } from '../grade/request-sender.ts'
import type { OfferList } from './offers.ts'

/** A trial reports its steps in one line of limited length. */
const MAX = { steps: 70, times: 30, repeats: 2 }
/** A shorter pause is no step of its own. */
const PAUSE = 0.3 * SECOND
/** A shorter value could occur in a request by chance. */
const MIN_ID_LENGTH = 6

/** The lesson's own buttons, in the order of a first look: every request twice, and then once under a fault. */
export function scriptsOfButtons(
  { requests, faults }: Pick<Lesson, 'requests' | 'faults'>,
  offers: OfferList,
): Action[][] {
  const tokenFor = offers.tokensOfScript()
  for (const [name, value] of requests.flatMap(({ headers }) => headers))
    if (name.toLowerCase() === 'authorization' && !value.includes('{{')) tokenFor(value, false)
  const sends = requests.slice(0, 10).map(({ name: _name, ...request }): Action => ({ do: 'send', request }))
  const wait: Action = { do: 'wait', seconds: 5 }
  const disturbed = faults
    .filter(({ spec }) => isTrafficFault(spec.type))
    .slice(0, 1)
    .map((fault): Action[] => [{ do: 'inject', fault }, ...sends, wait])
  return sends.length === 0 ? [] : [[...sends, wait, ...sends], ...disturbed]
}

/** [DF1] Retells what a check did as moves that a candidate could make. It leaves out what no move can do. */
export function scriptOfLog(log: readonly LabEvent[], offers: OfferList, services: readonly string[]): Action[] {
  const script = new Script()
  const outcomes = new Map(log.filter(isOutcome).map((event) => [event.request, event]))
  const ids = new Ids()
  const tokenFor = offers.tokensOfScript()
  const faults = new Map<string, string>()
  for (const event of log) {
    if (isOutcome(event) && event.request !== undefined) {
      script.busyUntil = event.t
      ids.learn(event)
    }
    if (event.kind !== 'command') continue
    const { command, t } = event
    if (command.type === 'http') {
      const outcome = outcomes.get(command.request.id)
      const isRefused = outcome?.kind === 'http.response' && outcome.status === 401
      const request = ids.retell(command.request, (value) => tokenFor(value, isRefused))
      if (request) script.send(request, t)
    } else if (command.type === 'arm') {
      const fault = offers.fault(command)
      if (fault) script.add({ do: 'inject', fault }, t)
      if (fault) faults.set(command.id, fault.name)
    } else if (command.type === 'clear' && faults.has(command.id)) {
      script.add({ do: 'clear', fault: faults.get(command.id)! }, t)
    } else if (command.type === 'restart' && services.includes(serviceOf(command.process))) {
      script.add({ do: 'restart', service: serviceOf(command.process) }, t)
    }
  }
  script.pause(log.at(-1)?.t ?? 0)
  return script.actions.slice(0, MAX.steps)
}

class Script {
  readonly actions: Action[] = []
  /** When the last thing happened; null before the first. */
  busyUntil: Ns | null = null
  /** The request of the last action, and when it was first sent. */
  #series: { key: string; since: Ns; request: TrialRequest } | null = null
  /** How often each GET has been sent since anything else was done. */
  #polls = new Map<string, number>()

  add(action: Action, t: Ns): void {
    this.pause(t)
    this.actions.push(action)
    this.#series = null
    if (action.do !== 'send' || action.request.method !== 'GET') this.#polls.clear()
    this.busyUntil = t
  }

  send(request: TrialRequest, t: Ns): void {
    const key = canonicalJson(request)
    const series = this.#series?.key === key ? this.#series : null
    const times = series?.request.times ?? 1
    const every = series ? Math.ceil((t - series.since) / times / 1e6) : 0
    const isSteady = series && (times === 1 || Math.abs(every - (series.request.every ?? 0)) <= every / 4)
    if (isSteady && times < MAX.times && every <= 5000) {
      Object.assign(series.request, { times: times + 1 }, every > 0 && { every })
      this.busyUntil = t
    } else if (!(isSteady && times >= MAX.times) && (this.#polls.get(key) ?? 0) < MAX.repeats) {
      this.add({ do: 'send', request }, t)
      this.#series = { key, since: t, request }
      if (request.method === 'GET') this.#polls.set(key, (this.#polls.get(key) ?? 0) + 1)
    }
  }

  /** The move that restarts a service already waits for it. */
  pause(until: Ns): void {
    const gap = until - (this.busyUntil ?? until)
    if (gap < PAUSE || this.actions.at(-1)?.do === 'restart') return
    const waits = WAITS.flatMap((seconds) => [[seconds], [seconds, seconds]])
    const chosen = waits.find((all) => all.length * all[0]! * SECOND >= gap - PAUSE) ?? waits.at(-1)!
    this.actions.push(...chosen.map((seconds): Action => ({ do: 'wait', seconds })))
  }
}

/** The values that services have made up. A move can name only the latest of each field, as `{{field}}`. */
class Ids {
  readonly #latest = new Map<string, string>()
  readonly #all = new Set<string>()
  #sent = ''

  learn(outcome: Outcome): void {
    if (outcome.kind !== 'http.response') return
    const body = parseJson(outcome.body.text)
    const etags = outcome.headers.filter(([name]) => name.toLowerCase() === 'etag').map(([, value]) => ['etag', value])
    for (const [name, value] of [...etags, ...Object.entries(isRecord(body) ? body : {})] as [string, unknown][]) {
      this.#latest.delete(name)
      if (typeof value !== 'string' || value.length < MIN_ID_LENGTH || !/\d/.test(value)) continue
      if (this.#all.has(value) || !this.#sent.includes(value)) this.#latest.set(name, value)
      if (this.#latest.has(name)) this.#all.add(value)
    }
  }

  /** Returns null if the request has a value that no move could know. */
  retell(
    { method, url, headers, body, timeout }: HttpRequest,
    tokenFor: (value: string) => string | null,
  ): TrialRequest | null {
    this.#sent += `${url} ${body} ${headers.join()} `
    const named = (text: string): string =>
      [...this.#latest].reduce((so, [name, value]) => so.replaceAll(value, () => `{{${name}}}`), text)
    const told = headers.map(([name, value]): [string, string | null] => {
      const isToken = name.toLowerCase() === 'authorization' && named(value) === value
      return [name, isToken ? tokenFor(value) : named(value)]
    })
    const limit =
      timeout === undefined || timeout === 30_000 ? {} : { timeout: Math.min(Math.ceil(timeout), TRIAL_LIMITS.ms) }
    const request = { method, url: named(url), headers: told as [string, string][], body: named(body), ...limit }
    const text = `${request.url} ${request.body} ${told.join()}`
    const isKnown = told.every(([, value]) => value !== null) && ![...this.#all].some((value) => text.includes(value))
    return isKnown && body.length < 2000 ? request : null
  }
}
