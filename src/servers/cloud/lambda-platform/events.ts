import { howOften } from '../../../lib/plural.ts'
import type { ServerIo } from '../../server.ts'
import { forward } from './destinations.ts'
import type { Throttled } from './fleet.ts'
import { computeEventExpiry, nextTry, type Condition } from './retries.ts'
import type { Disk, Invocation, QueuedEvent, Result, State } from './state.ts'
import { logThrottled } from './log-throttled.ts'
import { assign } from './assign-requests.ts'

/** What the server's `timer` is given when an event is due again, or too old. */
export interface EventDue {
  event: string
  drop?: Condition
}

/** Puts a new event into the function's queue. */
export const queueEvent = (io: ServerIo, state: State, invocation: Invocation): void =>
  enqueue(io, state, { invocation, queued: io.now, failures: 0, throttles: 0, tries: 0 })

function enqueue(io: ServerIo, state: State, event: QueuedEvent): void {
  // Source: https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html (the note on zero)
  if (state.limits.reserved === 0) giveUp(io, state, event, 'ZeroReservedConcurrency')
  else {
    state.events.unread.set(event.invocation.id, event)
    readEvents(io, state)
  }
}

/**
 * Tries the events in their order, until there is no environment for one. The others then wait until one is free:
 * Lambda reads a long queue more slowly.
 */
function readEvents(io: ServerIo, state: State): void {
  for (const event of state.events.unread.values()) {
    if (state.events.isBlocked) return
    readEvent(io, state, event)
  }
}

function readEvent(io: ServerIo, state: State, event: QueuedEvent): void {
  state.events.unread.delete(event.invocation.id)
  if (io.now < computeEventExpiry(event.queued, state.settings.asynchronous)) tryEvent(io, state, event)
  else giveUp(io, state, event, 'EventAgeExceeded')
}

/** An environment has become free. If events wait for one, it gets the next. */
export function readNext(io: ServerIo, state: State): void {
  const { events } = state
  if (!events.isBlocked) return
  const [next] = events.unread
  events.isBlocked = false
  if (next) readEvent(io, state, next[1])
  events.isBlocked = events.unread.size > 0
}

/** Returns whether there was an environment for it. */
function tryEvent(io: ServerIo, state: State, event: QueuedEvent): boolean {
  const { id } = event.invocation
  state.events.taken.set(id, event)
  event.tries++
  const throttled = assign(io, state, event.invocation)
  if (throttled) eventThrottled(io, state, event.invocation, throttled)
  return throttled === null
}

/** There is no environment for an event. It waits, and so do those behind it. */
export function eventThrottled(io: ServerIo, state: State, { id }: Invocation, throttled: Throttled): void {
  const event = state.events.taken.get(id)!
  event.throttles++
  state.events.isBlocked = true
  logThrottled(io, state, id, throttled)
  plan(io, state, event)
}

export function eventDue(io: ServerIo, state: State, { event: id, drop }: EventDue): void {
  const event = state.events.taken.get(id)!
  if (drop) giveUp(io, state, event, drop)
  else if (!tryEvent(io, state, event)) return
  state.events.isBlocked = false
  readEvents(io, state)
}

/** The function is done with an event. */
export function eventEnded(io: ServerIo, state: State, { id }: Invocation, result: Result): void {
  const event = state.events.taken.get(id)!
  event.last = result
  event.throttles = 0
  if (result.error === undefined) {
    state.events.taken.delete(id)
    forward(io, state, event, 'Success')
  } else {
    event.failures++
    plan(io, state, event)
  }
}

function plan(io: ServerIo, state: State, event: QueuedEvent): void {
  const { id } = event.invocation
  const next = nextTry(event, state.settings.asynchronous, io.now)
  if (!('drop' in next)) io.invocation({ kind: 'function.retry', id, attempt: event.tries, at: next.at })
  else if (next.at <= io.now) return giveUp(io, state, event, next.drop)
  io.at(next.at, { event: id, ...('drop' in next ? { drop: next.drop } : {}) } satisfies EventDue)
}

function giveUp(io: ServerIo, state: State, event: QueuedEvent, condition: Condition): void {
  const { id } = event.invocation
  state.events.taken.delete(id)
  const to = forward(io, state, event, condition)
  io.invocation({
    kind: 'function.dropped',
    id,
    reason: WHY[condition](event),
    ...(to.length > 0 ? { to: to.join(' and ') } : {}),
  })
}

const WHY: Record<Condition, (event: QueuedEvent) => string> = {
  RetriesExhausted: ({ failures }) => `the function failed on it ${howOften(failures)}`,
  EventAgeExceeded: () => 'it had waited for too long',
  ZeroReservedConcurrency: () => 'the reserved concurrency is 0',
}

/**
 * Lambda's queue outlives everything: after a restart, its events are tried again, as often and as long as they would
 * have been without it.
 */
export const storedEvents = ({ events: { taken, unread } }: State): Disk => [...taken.values(), ...unread.values()]

export function restoreEvents(io: ServerIo, state: State, events: Disk): void {
  for (const event of events) enqueue(io, state, { ...event })
}
