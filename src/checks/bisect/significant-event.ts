import type { EventKind, LabEvent } from '../../contract/events.ts'
import type { Happening } from '../../contract/point-of-no-return.ts'
import type { Moment } from './moments.ts'

/** Events between services, or of a service itself. Connections, prints and notes only accompany them. */
const TELLING: ReadonlySet<EventKind> = new Set<EventKind>([
  'http.request',
  'http.response',
  'http.failed',
  'client.failed',
  'net.refused',
  'net.reset',
  'bus.produce',
  'bus.deliver',
  'bus.ack',
  'bus.requeue',
  'bus.dead',
  'bus.drop',
  'bus.channel',
  'bus.group',
  'fault.arm',
  'fault.clear',
  'fault.hit',
  'process.exit',
  'process.start',
  'process.ready',
  'process.unhealthy',
  'world.request',
  'world.response',
])

/** What happened at a moment: the message that arrived, or the first message that a process sent in its step. */
export function happeningAt(log: readonly LabEvent[], moments: readonly Moment[], moment: Moment): Happening | null {
  const { message, runs, t, position } = moment
  const sent =
    message === null && runs !== null
      ? moments.find((one) => one.position > position && one.message?.from === runs.process && one.message.sent === t)
      : undefined
  const shown = sent ?? moment
  const event = eventOn(log, shown)
  if (event === null) return null
  const { from, at, line } = shown.message ?? { line: null }
  return { t: shown.t, event, message: line === null ? null : { from: from!, to: at!, line } }
}

/**
 * Finds the event about a message. A broker logs a received message in the step after its arrival, at the same instant,
 * and its own messages when it sends them. If a caller has gone, the log says only that its request had not arrived.
 */
function eventOn(log: readonly LabEvent[], { seq, t, message }: Moment): LabEvent | null {
  const isOnIt = (event: LabEvent): boolean =>
    message !== null && 'conn' in event && event.conn === message.conn && TELLING.has(event.kind)
  for (let i = seq; i < log.length && log[i]!.t === t; i++) if (isOnIt(log[i]!)) return log[i]!
  const before = log
    .slice(0, seq)
    .findLast((event) => isOnIt(event) && (event.t === message!.sent || event.kind === 'http.failed'))
  return before ?? log.slice(seq).find(({ kind }) => TELLING.has(kind)) ?? log.at(-1) ?? null
}

/** Whether no event of the kinds in `TELLING` came after this one. */
export const isLastSignificantEvent = (log: readonly LabEvent[], { seq }: LabEvent): boolean =>
  !log.slice(seq + 1).some(({ kind }) => TELLING.has(kind))
