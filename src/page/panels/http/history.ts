import type { HttpRequest } from '../../../contract/commands.ts'
import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import { firstFrom, reducer, statusText } from '../../../views/reducers/index.ts'
import type { Exchange, ExchangeLookup, View } from '../../../views/reducers/index.ts'
import type { Meaning } from '../../design/index.ts'

/** A request that the learner sent, as it appears in the log. */
export interface SentRequest {
  id: string
  seq: number
  t: Ns
  request: HttpRequest
}

interface SentView extends View {
  list: SentRequest[]
}

/** Collects the requests that were sent by command, in order. */
export const sentRequests = reducer<SentView>(
  () => ({ version: 0, list: [] }),
  (state, event: LabEvent) => {
    if (event.kind !== 'command' || event.command.type !== 'http') return
    const request = event.command.request
    state.list.push({ id: request.id, seq: event.seq, t: event.t, request })
  },
)

/** Those among the first `count` events of the log. */
export const sentBefore = ({ list }: SentView, count: number): SentRequest[] =>
  list.slice(
    0,
    firstFrom(list.length, (i) => list[i]!.seq, count),
  )

export type Outcome =
  | { kind: 'waiting'; since: Ns }
  | { kind: 'answered'; exchange: Exchange; status: number; took: Ns }
  | { kind: 'failed'; exchange: Exchange | null; error: string; took: Ns }

/** Returns the outcome of a request. Its duration starts at the command, so it includes connecting. */
export function getRequestOutcome(sent: SentRequest, exchanges: ExchangeLookup): Outcome {
  const exchange = exchanges.byCommand.get(sent.id)
  if (exchange?.response && exchange.ended !== null) {
    return { kind: 'answered', exchange, status: exchange.response.status, took: exchange.ended - sent.t }
  }
  if (exchange?.error != null && exchange.ended !== null) {
    return { kind: 'failed', exchange, error: exchange.error, took: exchange.ended - sent.t }
  }
  const refused = exchanges.refused.get(sent.id)
  if (refused) return { kind: 'failed', exchange: exchange ?? null, error: refused.error, took: refused.t - sent.t }
  return { kind: 'waiting', since: sent.t }
}

export function getOutcomeMeaning(outcome: Outcome): Meaning | null {
  if (outcome.kind === 'waiting') return null
  if (outcome.kind === 'failed' || outcome.status >= 500) return 'failed'
  return outcome.status >= 400 ? 'degraded' : 'healthy'
}

export const outcomeText = (outcome: Outcome): string =>
  outcome.kind === 'waiting' ? 'waiting' : outcome.kind === 'failed' ? outcome.error : statusText(outcome.status)
