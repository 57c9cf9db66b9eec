import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Recording } from '../../contract/recording.ts'
import { findOutcomeEvent, type Cause } from './causes.ts'
import { findReceivingStep } from './receivers.ts'
import { Senders } from './senders.ts'

/** A call as the debugger shows it. A consumer's loop has a frame of its own for each message. */
export interface Frame {
  call: number
  steps: number[]
  /** The step that led here, which may be one of another service; -1 if there is none. */
  parent: number
  /** Set if the frame is outermost in its service. */
  cause?: Cause
}

type Request = EventOf<'http.request'>

/** A message that was delivered longer ago (ns) than this before the first step was handled before the recording. */
const ON_ITS_WAY = 100e6

/**
 * [DB3] Arranges the calls of all services as trees: a handler lies below the line that sent its request, and a
 * consumer below the line that published its message. Returns the frames in the order of their first steps.
 */
export function buildFrameTree(recording: Recording, events: readonly LabEvent[]): Frame[] {
  const frames: Frame[] = recording.calls.map(({ caller }, call) => ({ call, steps: [], parent: caller }))
  for (const [step, { call }] of recording.steps.entries()) frames[call]!.steps.push(step)
  const senders = new Senders(recording, events)
  const invocations = new Invocations(recording, events, frames)
  const requests = events.filter((event) => event.kind === 'http.request')
  linkHandlers(recording, requests, frames, senders)

  const recorded = new Set(recording.calls.map(({ process }) => process))
  const produced = new Map<string, EventOf<'bus.produce'>>()
  const received = new Set<number | string>()
  const since = recording.steps[0]?.t ?? Infinity
  for (const event of events) {
    // A dead-lettered message goes on under another number, as on its way through a queue for retries.
    const dead = event.kind === 'bus.dead' && produced.get(`${event.process} ${event.message}`)
    if (dead) produced.set(`${event.process} ${event.as}`, dead)
    if (event.kind === 'bus.produce' && (event.from !== '' || !produced.has(`${event.process} ${event.message}`)))
      produced.set(`${event.process} ${event.message}`, event)
    if (event.kind === 'http.request' && event.t >= since && !recorded.has(event.to))
      invocations.claim(event, senders.of(event))
    if (event.kind !== 'bus.deliver' || event.t < since - ON_ITS_WAY) continue
    const message = produced.get(`${event.process} ${event.message}`)
    const parent = message ? senders.of(message) : -1
    if (!recorded.has(event.to)) invocations.claim(event, parent)
    const first = message && findReceivingStep(recording, event, message, received)
    if (first === undefined) continue
    Object.assign(cutAt(first, recording, frames), { parent: parent < first ? parent : -1, cause: event })
  }
  return frames.sort((a, b) => a.steps[0]! - b.steps[0]!)
}

/** Gives each outermost call of a handler its request. */
function linkHandlers({ steps }: Recording, requests: Request[], frames: Frame[], senders: Senders): void {
  const byConnection = Map.groupBy(requests, ({ conn }) => conn)
  const requestAt = (step: number): Request | undefined => {
    const [conn, by] = steps[step]?.work ?? [0, 0]
    const sent = byConnection.get(conn)?.filter((request) => request.sent <= by)
    // Calls of gRPC share a connection, so a later one may already be on its way.
    return sent?.findLast(({ t }) => t === by) ?? sent?.at(-1)
  }
  for (const frame of frames) {
    const cause = requestAt(frame.steps[0]!)
    if (cause === undefined || cause === requestAt(frame.parent)) continue
    const sender = senders.of(cause)
    Object.assign(frame, { cause, parent: sender < frame.steps[0]! ? sender : -1 })
  }
}

/** Returns a frame that begins at a step. In a loop, it ends where the line that took the message runs again. */
function cutAt(first: number, { steps }: Recording, frames: Frame[]): Frame {
  const whole = frames.find((frame) => frame.call === steps[first]!.call && frame.steps.includes(first))!
  const from = whole.steps.indexOf(first)
  if (from === 0) return whole
  const takes = steps[whole.steps[from - 1]!]!.line
  const to = whole.steps.findIndex((step, i) => i > from && steps[step]!.line <= takes)
  const part = { call: whole.call, steps: whole.steps.splice(from, to < 0 ? Infinity : to - from), parent: -1 }
  frames.push(part)
  return part
}

/** A function asks its platform for its next event, so only their order ties a request to its invocation. */
class Invocations {
  readonly #events: readonly LabEvent[]
  readonly #unclaimed: { start: LabEvent; frames: Frame[] }[] = []

  constructor({ calls, steps }: Recording, events: readonly LabEvent[], frames: Frame[]) {
    this.#events = events
    for (const start of events) {
      if (start.kind !== 'function.start') continue
      const end = findOutcomeEvent(events, start)?.seq ?? Infinity
      const own = frames.filter(({ call, parent, steps: [first] }) => {
        const { process, name } = calls[call]!
        const at = steps[first!]!.events
        return parent < 0 && process === start.environment && name !== '<module>' && at > start.seq && at <= end
      })
      for (const frame of own) frame.cause = start
      if (own.length > 0) this.#unclaimed.push({ start, frames: own })
    }
  }

  claim(cause: EventOf<'http.request' | 'bus.deliver'>, parent: number): void {
    const next = this.#unclaimed.findIndex(({ start }) => start.seq > cause.seq)
    if (next < 0) return
    const { start, frames } = this.#unclaimed[next]!
    const isFor =
      cause.kind === 'bus.deliver'
        ? cause.to === start.process
        : start.seq < (findOutcomeEvent(this.#events, cause)?.seq ?? Infinity) && !cause.headers.some(isForAws)
    if (!isFor) return
    this.#unclaimed.splice(next, 1)
    for (const frame of frames) Object.assign(frame, { cause, parent: parent < frame.steps[0]! ? parent : -1 })
  }
}

/** A call of DynamoDB or SQS may overlap an invocation, but never waits for one. */
const isForAws = ([name]: readonly [string, string]): boolean => name.toLowerCase() === 'x-amz-target'
