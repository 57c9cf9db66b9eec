import type { LabEvent } from '../../contract/events.ts'
import type { Reach } from '../../contract/workload.ts'
import { groupBy } from '../../lib/group-by.ts'
import { MS } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'
import type { ScenarioResult } from './play-scenario.ts'
import { formatRequestLine, type Scenario } from './scenario.ts'
import {
  getResponseBody,
  describeMissingResponse,
  getHeaderValues,
  getEndpointName,
  getResponseStatus,
  succeeded,
  type SentRequest,
} from './sent-requests.ts'
import type { Violation } from './violation.ts'

/** Finds the exception that is printed among some events of a log, and its FILE:LINE in the project. */
export type CauseFinder = (
  log: readonly LabEvent[],
  events: readonly LabEvent[],
) => { exception: string; place: string | undefined } | undefined

/** A server prints an exception only after it has responded. */
const AFTERWARDS = 50 * MS
const MAX_LINE_LENGTH = 160

const short = (text: string): string => {
  const line = text
    .slice(0, 4 * MAX_LINE_LENGTH)
    .replaceAll(/\s+/g, ' ')
    .trim()
  return line.length <= MAX_LINE_LENGTH ? line : `${line.slice(0, MAX_LINE_LENGTH - 1)}…`
}

/** What happened from a request until just after its response. */
export function sliceRequestEvents({ seq, outcome }: SentRequest, log: readonly LabEvent[]): LabEvent[] {
  const end = log.findIndex(({ t }, i) => i > seq && t > (outcome?.t ?? Infinity) + AFTERWARDS)
  return log.slice(seq, end < 0 ? undefined : end)
}

/** [E21] What each endpoint has got: a success if it has had one. `nameFor` joins requests that are the same endpoint. */
export function computeReach(
  requests: SentRequest[],
  world: World,
  causeIn: CauseFinder | undefined,
  nameFor = getEndpointName,
): Reach[] {
  return [...groupBy(requests, nameFor)].map(([endpoint, all]) => {
    const good = all.find(succeeded)
    if (good) return { endpoint, result: 'reached', status: getResponseStatus(good), detail: '' }
    return {
      endpoint,
      result: 'failed',
      status: getResponseStatus(all[0]!),
      detail: whyFailed(all[0]!, world, causeIn),
    }
  })
}

/** Names the requests of a scenario as they are written, with `{n}` in the place of their numbers. */
export function createEndpointNamer({ requests }: Scenario): (sent: SentRequest) => string {
  const numbered = [...new Set(requests.map(({ request }) => formatRequestLine(request)))].filter((words) =>
    words.includes('{n}'),
  )
  return (sent) => {
    const n = sent.request.headers.findLast(([name]) => name === 'Idempotency-Key')?.[1] ?? ''
    return numbered.find((words) => words.replaceAll('{n}', n) === getEndpointName(sent)) ?? getEndpointName(sent)
  }
}

function whyFailed(sent: SentRequest, world: World, causeIn: CauseFinder | undefined): string {
  if (getResponseStatus(sent) === 0) return short(describeMissingResponse(sent))
  if (getResponseStatus(sent) < 400) return short(`redirected to ${getHeaderValues(sent, 'location').join()}`)
  const { events } = world.log
  const cause = getResponseStatus(sent) >= 500 ? causeIn?.(events, sliceRequestEvents(sent, events)) : undefined
  if (cause === undefined) return short(/<title>([^<]*)/.exec(getResponseBody(sent))?.[1] ?? getResponseBody(sent))
  return `${short(cause.exception)}${cause.place ? ` (${cause.place})` : ''}`
}

/** The cause of the violation below. */
export const NOTHING_SUCCEEDS = 'stopped: requests'

/** [E21] Faults tell nothing about requests that fail anyway. `played` is a run without faults. */
export function nothingSucceeded(
  { during, after }: ScenarioResult,
  world: World,
  causeIn: CauseFinder | undefined,
): Violation[] {
  const all = [...during, ...after]
  if (all.length === 0 || all.some(succeeded)) return []
  const worst = all.find((sent) => getResponseStatus(sent) >= 500) ?? all[0]!
  const { endpoint, status, detail } = computeReach([worst], world, causeIn)[0]!
  const message = `No request succeeds even without faults. ${endpoint} got ${status || 'no response'}${detail && `: ${detail}`}`
  return [{ rule: 'stopped', subject: 'requests', message, seq: worst.outcome?.seq ?? null }]
}
