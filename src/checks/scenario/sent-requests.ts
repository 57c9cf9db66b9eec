import type { LabEvent } from '../../contract/events.ts'
import type { Step } from '../../contract/workload.ts'
import { msToNs, type Ns } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'
import { formatRequestLine, type PlainRequest } from './scenario.ts'

type Outcome = Extract<LabEvent, { kind: 'http.response' | 'http.failed' | 'client.failed' }>

/** A request that was sent, and its outcome. `seq` is the log's length at that moment. */
export interface SentRequest {
  id: string
  request: PlainRequest
  at: Ns
  seq: number
  outcome: Outcome | null
  /** If it is a step of a workload. `uses`: the requests whose ids and tokens it contains. */
  of?: { step: Step; round: number; uses: SentRequest[] }
}

/** The kernel's default timeout (docs/SPEC.md, N1), and the time at which it gives up. */
const TIMEOUT_MS = 30_000
const GRACE: Ns = msToNs(1)

/** Sends requests into a world and finds their answers in its log. */
export class SentRequests {
  readonly #world: World
  readonly #open = new Map<string, SentRequest>()
  /** How much of the log has been read. */
  #read: number
  /** The latest moment at which the kernel itself ends open requests. */
  #latest: Ns = 0

  constructor(world: World) {
    this.#world = world
    this.#read = world.log.events.length
  }

  /**
   * Takes over the requests that were sent since the log had this length, after a world was restored in the middle of
   * them.
   */
  adopt(seq: number): SentRequest[] {
    const sent = extractSentRequests(this.#world.log.events.slice(seq))
    for (const request of sent) if (request.outcome === null) this.#track(request)
    this.#read = this.#world.log.events.length
    return sent
  }

  send(id: string, request: PlainRequest): SentRequest {
    const sent: SentRequest = { id, request, at: this.#world.now, seq: this.#world.log.events.length, outcome: null }
    this.#track(sent)
    this.#world.apply({ type: 'http', request: { ...request, id } })
    return sent
  }

  #track(sent: SentRequest): void {
    this.#open.set(sent.id, sent)
    this.#latest = Math.max(this.#latest, sent.at + msToNs(sent.request.timeout ?? TIMEOUT_MS) + GRACE)
  }

  /** Lets time pass until every request has been answered or given up. Time stops at the last of these moments. */
  async settle(): Promise<void> {
    const world = this.#world
    while (!this.#settled() && !world.ended) {
      const next = world.nextTime()
      if (next === null || next > this.#latest) break
      await world.runUntil(next, { stop: () => this.#settled() })
    }
  }

  /** Notes the responses that have arrived so far. */
  catchUp(): void {
    this.#settled()
  }

  /** Reads the new events of the log. */
  #settled(): boolean {
    const { events } = this.#world.log
    for (; this.#read < events.length && this.#open.size > 0; this.#read++) {
      const event = events[this.#read]!
      if (!isOutcome(event)) continue
      const sent = event.request === undefined ? undefined : this.#open.get(event.request)
      if (!sent) continue
      sent.outcome = event
      this.#open.delete(sent.id)
    }
    return this.#open.size === 0
  }
}

const isOutcome = (event: LabEvent): event is Outcome =>
  event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed'

/** The requests in these events, with their outcomes. */
export function extractSentRequests(events: readonly LabEvent[]): SentRequest[] {
  const sent = new Map<string, SentRequest>()
  for (const event of events) {
    if (event.kind === 'command' && event.command.type === 'http') {
      const { id, ...request } = event.command.request
      sent.set(id, { id, request, at: event.t, seq: event.seq, outcome: null })
    }
    const answered = isOutcome(event) && event.request !== undefined ? sent.get(event.request) : undefined
    if (answered && isOutcome(event)) answered.outcome = event
  }
  return [...sent.values()]
}

export const getResponseStatus = ({ outcome }: SentRequest): number =>
  outcome?.kind === 'http.response' ? outcome.status : 0

export const getResponseBody = ({ outcome }: SentRequest): string =>
  outcome?.kind === 'http.response' ? outcome.body.text : ''

/** The values of a header of the response. `name` is in lower case. */
export const getHeaderValues = ({ outcome }: SentRequest, name: string): string[] =>
  outcome?.kind === 'http.response'
    ? outcome.headers.flatMap(([one, value]) => (one.toLowerCase() === name ? [value] : []))
    : []

const LOGIN = /log[_-]?in|sign[_-]?in/i
const OF_ACCOUNT = /log[_-]?(in|out)|sign[_-]?(in|up|out)|regist/i
const pathOf = (url: string): string => url.replace(/^\w+:\/\/[^/]*/, '').replace(/\/?([?#].*)?$/s, '')

/**
 * A redirect counts too, because it is how a form reports success. But not one to a login, or one that only corrects
 * the address.
 */
export function succeeded(sent: SentRequest): boolean {
  const status = getResponseStatus(sent)
  if (status < 300 || status >= 400) return status > 0 && status < 300
  const [from, to] = [pathOf(sent.request.url), pathOf(getHeaderValues(sent, 'location')[0] ?? '/elsewhere')]
  return from === to ? status === 302 || status === 303 : !LOGIN.test(to) || OF_ACCOUNT.test(from)
}

/** Names a request in the same way in every run, whatever ids it has there. */
export const getEndpointName = ({ of, request }: SentRequest): string => of?.step.endpoint ?? formatRequestLine(request)

/** Why there was no answer. */
export function describeMissingResponse({ outcome }: SentRequest): string {
  if (outcome === null) return 'the run ended before a response arrived'
  return outcome.kind === 'http.response' ? '' : outcome.error
}
