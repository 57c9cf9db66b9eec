import type { EventOf, LabEvent } from '../../contract/events.ts'
import { parseJson } from '../../lib/parse-json.ts'
import type { Work } from '../generate/lab-claims.ts'
import { countRecords, type ResponseClaim } from '../generate/response-claims.ts'
import { getResponseBody, getResponseStatus, succeeded, type SentRequest } from '../scenario/sent-requests.ts'
import { getWriteMarker } from '../scenario/workload.ts'
import type { Run } from './trial-runner.ts'
import { isHousekeeping } from './messages.ts'

/** Something that a service has done to another for good. */
interface Effect {
  service: string
  /** The same whenever the same thing is done: "INSERT INTO orders". */
  what: string
  /** Whether doing it again changes the result. */
  addsUp: boolean
  /** For a statement, this is its commit. */
  event: LabEvent
  /** How a check finds it. */
  work: Work
}

const WRITE = /^\s*(INSERT\s+INTO|UPDATE|DELETE\s+FROM)\s+([\w."]+)/i
const INCREMENT = /\bSET\s[^]*?"?(\w+)"?\s*=\s*\(?(?:[\w"]+\.)?"?\1"?\s*[-+]/i

/** The committed statements, the messages and the calls that write. */
export function extractSideEffects({ events, serviceOf }: Run): Effect[] {
  const effects: Effect[] = []
  const transactions = new Map<string, Effect[]>()
  for (const event of events) {
    if (event.kind === 'db.statement') {
      const session = `${event.process} ${event.session}`
      const open = transactions.get(session)
      if (/^\s*(BEGIN|START)\b/i.test(event.text)) transactions.set(session, [])
      else if (/^\s*(COMMIT|ROLLBACK(?!\s+TO))\b/i.test(event.text)) {
        if (/^\s*C/i.test(event.text) && !event.error) effects.push(...(open ?? []).map((one) => ({ ...one, event })))
        transactions.delete(session)
      } else (open ?? effects).push(...writeOf(event, serviceOf))
    } else if (event.kind === 'bus.produce' && !isHousekeeping(event)) {
      const work = { kind: 'message', broker: event.process, channel: event.channel } as const
      effects.push({ service: serviceOf(event.from), what: `message on ${event.channel}`, addsUp: false, event, work })
    } else if (event.kind === 'http.request' && event.request === undefined && event.method !== 'GET') {
      const work = { kind: 'call', from: serviceOf(event.from), to: serviceOf(event.to), method: event.method } as const
      effects.push({ service: work.from, what: `${event.method} to ${event.to}`, addsUp: false, event, work })
    }
  }
  return effects
}

function writeOf(event: EventOf<'db.statement'>, serviceOf: Run['serviceOf']): Effect[] {
  const [, verb, table] = WRITE.exec(event.text) ?? []
  if (!verb || !table || event.error || !event.rows) return []
  const isInsert = /^I/i.test(verb) && !/\bON\s+CONFLICT\b/i.test(event.text)
  const what = `${verb.toUpperCase().replace(/\s+/, ' ')} ${table.replaceAll('"', '')}`
  const work = { kind: 'statement', database: serviceOf(event.process), what } as const
  return [{ service: serviceOf(event.client), what, addsUp: isInsert || INCREMENT.test(event.text), event, work }]
}

export const countMatchingEffects = (effects: Effect[], { service, what }: Effect): number =>
  effects.filter((one) => one.service === service && one.what === what).length

/** How a read that follows a write differs from the same read in the control. */
interface ReadDifference {
  request: number
  /** The text by which the write is recognised; undefined if the read asks for it by its id. */
  text: string | undefined
  times: number
  expected: number
}

/** Compares the reads after a write. It ignores those that fail, and those whose bodies the log has cut. */
export function compareReadsAfterWrite(write: number, run: Run, control: Run): ReadDifference[] {
  const written = run.sent[write]!
  return run.sent.flatMap((read, request): ReadDifference[] => {
    const usual = control.sent[request]
    if (request <= write || !read || !usual || !succeeded(usual)) return []
    if (getResponseStatus(read) === 404 && (read.of?.uses.includes(written) ?? true))
      return [{ request, text: undefined, times: 0, expected: 1 }]
    if (read.outcome?.kind !== 'http.response' || !succeeded(read) || read.outcome.body.size > 16_000) return []
    return textsOf(written).flatMap((text) => {
      const [times, expected] = [read, usual].map((one) => getResponseBody(one).split(text).length - 1) as [
        number,
        number,
      ]
      return expected > 0 && times !== expected ? [{ request, text, times, expected }] : []
    })
  })
}

function textsOf(write: SentRequest): string[] {
  const mark = getWriteMarker(write)
  if (write.of) return mark ? [mark] : []
  const body = parseJson(write.request.body)
  const values = typeof body === 'object' && body !== null ? Object.values(body) : []
  return values.filter((value): value is string => typeof value === 'string' && /^[\w @.-]{3,}$/.test(value))
}

/** The claim that a read shows no fewer, or no more, records of a write than it does in the control. */
export function claimRecords(
  write: number,
  { request, text }: ReadDifference,
  bound: 'least' | 'most',
  control: Run,
): ResponseClaim[] {
  const body = getResponseBody(control.sent[request]!)
  const texts = text === undefined ? textsOf(control.sent[write]!) : [text]
  const records = texts.map((one) => ({ kind: 'records', text: one, bound, count: countRecords(body, one) }) as const)
  // If the write has failed, there may be nothing to read.
  return [{ kind: bound === 'least' ? 'succeeds' : 'served' }, ...records.filter(({ count }) => count > 0).slice(0, 1)]
}
