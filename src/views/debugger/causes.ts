import type { EventOf, LabEvent } from '../../contract/events.ts'

/** What makes a service run code: a request, a delivered message, or an invocation of a function. */
export type Cause = EventOf<'http.request' | 'bus.deliver' | 'function.start'>

/** The request that an event concerns, or else the event itself. */
export function findOriginatingEvent(events: readonly LabEvent[], event: LabEvent): LabEvent {
  const isOf = (request: EventOf<'http.request'>): boolean =>
    event.kind === 'command'
      ? event.command.type === 'http' && event.command.request.id === request.request
      : 'exchange' in event && event.exchange === request.exchange
  return events.find((one) => one.kind === 'http.request' && isOf(one)) ?? event
}

/** The event with which a request or an invocation has ended. */
export function findOutcomeEvent(events: readonly LabEvent[], cause: LabEvent): LabEvent | undefined {
  if (cause.kind !== 'http.request' && cause.kind !== 'function.start') return undefined
  for (let seq = cause.seq + 1; seq < events.length; seq++) {
    const event = events[seq]!
    const isOutcome =
      cause.kind === 'http.request'
        ? (event.kind === 'http.response' || event.kind === 'http.failed') && event.exchange === cause.exchange
        : event.kind === 'function.end' && event.id === cause.id
    if (isOutcome) return event
  }
  return undefined
}

export function causeText(cause: Cause): string {
  if (cause.kind === 'http.request') return `${cause.method} ${cause.path}`
  return cause.kind === 'bus.deliver'
    ? `message from ${cause.channel || cause.queue}`
    : `invocation of ${cause.process}`
}
