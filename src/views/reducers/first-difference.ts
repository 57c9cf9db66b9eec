import type { LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { responseText } from './response-status.ts'

/** The first result that differs between two runs with the same beginning. */
export interface Difference {
  /** GET /orders/1 to orders */
  what: string
  here: string
  there: string
  /** Its event in this run. */
  seq: number
  t: Ns
}

interface Outcome {
  key: string
  what: string
  value: string
  seq: number
  t: Ns
}

/**
 * Compares a run, as its log grows, with one that was left at event `from`. The learner's actions are paired by what
 * they are and how often they were done: the second GET /orders here with the second there. Times and ids always differ
 * and are ignored.
 */
export function firstDifference(
  left: readonly LabEvent[],
  from: number,
): (events: readonly LabEvent[]) => Difference | null {
  const there = new Map(outcomes(from)(left).map((one) => [one.key, one]))
  const read = outcomes(from)
  let found: Difference | null = null
  return (events) => {
    for (const { key, what, value, seq, t } of found === null ? read(events) : []) {
      const other = there.get(key)
      if (found === null && other !== undefined && other.value !== value)
        found = { what, here: value, there: other.value, seq, t }
    }
    return found
  }
}

/** Collects the results of requests and services after event `from`. Each call processes only new events. */
function outcomes(from: number): (events: readonly LabEvent[]) => Outcome[] {
  const asked = new Map<number | string, string>()
  const counts = new Map<string, number>()
  let taken = 0
  return (events) => {
    const found: Outcome[] = []
    const add = (what: string, value: string, { seq, t }: LabEvent) => {
      const nth = (counts.get(what) ?? 0) + 1
      counts.set(what, nth)
      found.push({ key: `${what} ${nth}`, what, value, seq, t })
    }
    for (; taken < events.length; taken++) {
      const event = events[taken]!
      if (event.kind === 'http.request') asked.set(event.exchange, `${event.method} ${event.path} to ${event.to}`)
      else if (event.kind === 'command' && event.command.type === 'http')
        asked.set(event.command.request.id, wordsOf(event.command.request))
      if (taken < from) continue
      if (event.kind === 'http.response') add(asked.get(event.exchange) ?? event.to, responseText(event), event)
      else if (event.kind === 'http.failed') add(asked.get(event.exchange) ?? event.to, 'no response', event)
      else if (event.kind === 'client.failed') add(asked.get(event.request) ?? 'a request', 'no response', event)
    }
    return found
  }
}

/** Names a request in the same way as one that has arrived. */
function wordsOf({ method, url }: { method: string; url: string }): string {
  const [, host = url, path = '/'] = /^\w+:\/\/([^/:?#]+)[^/?#]*([^#]*)/.exec(url) ?? []
  return `${method} ${path || '/'} to ${host}`
}
