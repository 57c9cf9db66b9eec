import type { LabEvent } from '../../contract/events.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'

/** Something that an action has brought about, and that somebody outside a service can notice. */
export type Observation = {
  what: string
  /** It is a header, which matters only if it differs. */
  isDetail?: true
} & ({ lines: string[] } | { ms: number })

export const RESPONSE = 'Response'
export const TIME = 'Time'
export const NO_RESPONSE = 'no response'

/** These follow from the body and the clock. */
const IGNORED_HEADERS = ['date', 'content-length', 'connection', 'keep-alive', 'transfer-encoding']
/** Tokens, random ids and timestamps, which differ after a harmless change too. */
const VOLATILE =
  /eyJ[\w-]+\.[\w-]+\.[\w-]+|\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{16,}\b|\b\d{4}-\d\d-\d\dT[\d:.+Z]+|\b[12]\d{9}(\d{3})*(\.\d+)?\b/g

/** [RV2] Sums up a part of the log. Logs and exceptions are left out: callers do not see them. */
export function summariseEffects(events: readonly LabEvent[]): Observation[] {
  const seen = new Map<string, Map<string, number>>()
  const note = (what: string, text: string): void => {
    const counts = seen.get(what) ?? new Map<string, number>()
    const line = text.replace(VOLATILE, '…').trim()
    seen.set(what, counts.set(line, (counts.get(line) ?? 0) + 1))
  }
  const headers = new Set<string>()
  const sent = new Map<string, number>()
  const times: number[] = []
  for (const event of events) {
    if (event.kind === 'command' && event.command.type === 'http') sent.set(event.command.request.id, event.t)
    const since = 'request' in event && typeof event.request === 'string' ? sent.get(event.request) : undefined
    if (since === undefined) {
      const effect = effectOf(event)
      if (effect) note(...effect)
    } else if (event.kind === 'http.response') {
      note(RESPONSE, `${event.status} ${canonical(event.body.text)}`)
      for (const [name, value] of event.headers) {
        if (IGNORED_HEADERS.includes(name.toLowerCase())) continue
        const what = `Header ${name.toLowerCase()}`
        headers.add(what)
        note(what, value)
      }
      times.push(event.t - since)
    } else if (event.kind === 'http.failed' || event.kind === 'client.failed') {
      note(RESPONSE, NO_RESPONSE)
      times.push(event.t - since)
    }
  }
  const counted = [...seen].map(([what, counts]) => ({
    what,
    ...(headers.has(what) && { isDetail: true as const }),
    lines: [...counts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([line, n]) => (n > 1 ? `${n} × ${line}` : line)),
  }))
  return times.length === 0 ? counted : [...counted, { what: TIME, ms: Math.max(...times) / 1e6 }]
}

/** The order of an object's keys means nothing, and with SQLModel it varies from run to run. */
function canonical(body: string): string {
  const value = parseJson(body)
  const sorted = (_key: string, part: unknown): unknown =>
    isRecord(part) ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part
  return value === undefined ? body : JSON.stringify(value, sorted)
}

/** Replicas and pods count as their service. */
export const serviceOf = (process: string): string => process.replace(/(-\d+|-[a-z\d]{8,10}-[a-z\d]{5})$/, '')

function effectOf(event: LabEvent): [what: string, line: string] | null {
  switch (event.kind) {
    case 'http.request':
      if (event.request !== undefined) return null
      return [`Calls from ${serviceOf(event.from)} to ${serviceOf(event.to)}`, `${event.method} ${event.path}`]
    case 'bus.produce':
      return [
        `Messages to ${event.channel}`,
        `${event.key === null ? '' : `key ${event.key}: `}${canonical(event.body.text)}`,
      ]
    case 'process.exit':
      return [`Exits of ${serviceOf(event.process)}`, `exit code ${event.code}`]
    case 'function.start':
      return [`Invocations of ${event.process}`, event.initMs === undefined ? 'warm' : 'cold']
    case 'alert.firing':
      return ['Alerts that began to fire', event.alert]
    default:
      return null
  }
}
