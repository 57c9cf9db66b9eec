import type { HttpRequest, WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import { SECOND, type Ns } from '../../lib/time.ts'

/** What became of a request. `status` is 0 if no response came. */
export interface Outcome {
  status: number
  headers: [string, string][]
  body: string
  elapsed: Ns
}

type CommandOf<T extends WorldCommand['type']> = Extract<WorldCommand, { type: T }>

/** Something that was done to the lab. `seq` is that of its event in the log. */
export type Act = { seq: number; at: Ns } & (
  | { type: 'http'; request: HttpRequest; outcomes: Outcome[]; times: number }
  | CommandOf<'arm' | 'clear' | 'crash' | 'stop' | 'restart' | 'kubectl' | 'publish'>
)
export type ActOfType<T extends Act['type']> = Extract<Act, { type: T }>

const KEPT = ['arm', 'clear', 'crash', 'stop', 'restart', 'kubectl', 'publish']

/** [AU8] Returns the acts in a run's log. Requests that were sent at once are one act. An edit's restart is none. */
export function extractActs(events: readonly LabEvent[]): Act[] {
  const acts: Act[] = []
  const sent = new Map<string, ActOfType<'http'>>()
  for (const event of events) {
    if (event.kind === 'command') {
      const { command, seq, t: at } = event
      if (command.type === 'http') {
        const first = sent.get(command.request.id.replace(/\+\d+$/, ''))
        const act = first ?? { seq, at, type: 'http', request: command.request, outcomes: [], times: 0 }
        if (first === undefined) acts.push(act)
        act.times++
        sent.set(command.request.id, act)
      } else if (KEPT.includes(command.type) && !(command.type === 'restart' && command.files))
        acts.push({ ...command, seq, at } as Act)
    } else if (event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed') {
      const act = sent.get(event.request ?? '')
      act?.outcomes.push(toOutcome(event, act.at))
    }
  }
  return acts
}

/** Reads the event that has ended a request which was sent at `at`. */
export const toOutcome = (event: LabEvent, at: Ns): Outcome =>
  event.kind === 'http.response'
    ? { status: event.status, headers: event.headers, body: event.body.text, elapsed: event.t - at }
    : { status: 0, headers: [], body: '', elapsed: event.t - at }

export const isWaiting = (act: Act): boolean => act.type === 'http' && act.outcomes.length < act.times

/** Computing takes no virtual time, so such a response has waited for something. */
export const isHeldUp = (act: Act): boolean =>
  act.type === 'http' &&
  act.times === 1 &&
  act.outcomes.some(({ status, elapsed }) => status > 0 && elapsed > 0.2 * SECOND)

/** Such as GET /orders/o-1. */
export function requestLine({ method, url }: Pick<HttpRequest, 'method' | 'url'>): string {
  return `${method} ${url.replace(/^\w+:\/\/[^/]*/, '') || '/'}`
}

/** Returns a JSON object or array; undefined for any other text. */
export function parseJsonContainer(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? value : undefined
  } catch {
    return undefined
  }
}

export const isJsonType = ([name, value]: [string, string]): boolean =>
  name.toLowerCase() === 'content-type' && value.toLowerCase() === 'application/json'

/** Returns a request's body as data, if it was sent as JSON. */
export const parseRequestJson = ({ headers, body }: Pick<HttpRequest, 'headers' | 'body'>): object | undefined =>
  headers.some(isJsonType) ? parseJsonContainer(body) : undefined
