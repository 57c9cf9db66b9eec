import type { LabEvent } from '../../contract/events.ts'
import type { CheckResult } from '../../contract/grade.ts'
import type { GradeWorld } from './advance-time.ts'
import { findFailingRequest, type Failure } from './failing-request.ts'

/** The most events for one failing check. */
const MAX_EVENTS = 24
const MAX_SWITCHES = 4

/**
 * The events that show why a check failed, the most telling first: the answers that it was examining with their
 * requests, errors between the services meanwhile, processes that ended or broke, and the faults that were armed.
 */
function tellingEvents(events: readonly LabEvent[], lookedAt: number[]): number[] {
  const answers = (lookedAt.length > 0 ? lookedAt : lastOutcome(events)).flatMap((seq) => events[seq] ?? [])
  const told = new Set<number>()
  for (const answer of answers) {
    told.add(answer.seq)
    const request = requestOf(events, answer)
    if (request !== undefined) told.add(request.seq)
    for (const seq of meanwhile(events, request?.seq ?? answer.seq, answer.seq)) told.add(seq)
  }
  for (const { seq } of events.filter(({ kind }) => kind === 'thread.switch').slice(0, MAX_SWITCHES)) told.add(seq)
  for (const event of events) if (isBreakage(event)) told.add(event.seq)
  for (const event of events) if (event.kind === 'fault.arm') told.add(event.seq)
  return [...told].slice(0, MAX_EVENTS)
}

/** Orders the responses that a check still held: server errors and missing responses first, then the latest. */
function likeliestFirst(events: readonly LabEvent[], held: readonly number[]): number[] {
  const isError = (event: LabEvent | undefined) => event?.kind !== 'http.response' || event.status >= 500
  return held.toSorted((a, b) => Number(isError(events[b])) - Number(isError(events[a])) || b - a)
}

/** If the check was examining no answer, the last one that arrived. */
function lastOutcome(events: readonly LabEvent[]): number[] {
  const last = events.findLast(
    (event) => 'request' in event && event.request !== undefined && event.kind !== 'http.request',
  )
  return last ? [last.seq] : []
}

function requestOf(events: readonly LabEvent[], answer: LabEvent): LabEvent | undefined {
  if (answer.kind !== 'http.response' && answer.kind !== 'http.failed') return undefined
  return events.find((event) => event.kind === 'http.request' && event.exchange === answer.exchange)
}

/** Failures and effects of faults between two events. */
function meanwhile(events: readonly LabEvent[], from: number, to: number): number[] {
  return events
    .slice(from, to)
    .filter(
      (event) =>
        event.kind === 'http.failed' ||
        event.kind === 'net.refused' ||
        event.kind === 'net.reset' ||
        event.kind === 'fault.hit' ||
        (event.kind === 'http.response' && event.status >= 500),
    )
    .map((event) => event.seq)
}

const isBreakage = (event: LabEvent): boolean =>
  event.kind === 'problem' ||
  (event.kind === 'process.fallible' && event.error !== '') ||
  event.kind === 'process.unhealthy' ||
  (event.kind === 'process.exit' && event.cause !== 'stop')

/** What the reader of a failed check gets to see: a world's log, and the telling events in it. */
export interface FailureEvidence extends Pick<CheckResult, 'events' | 'request' | 'at' | 'hash'> {
  log: LabEvent[]
}

export function collectEvidence({ now, log }: Pick<GradeWorld, 'now' | 'log'>, failure?: Failure): FailureEvidence {
  const named = failure && findFailingRequest(log.events, failure)
  return {
    events: tellingEvents(log.events, [
      ...(named ? [named.seq] : []),
      ...likeliestFirst(log.events, failure?.lookedAt ?? []),
    ]),
    ...(named?.request === undefined ? {} : { request: named.request }),
    at: now,
    hash: log.hash(),
    log: [...log.events],
  }
}
