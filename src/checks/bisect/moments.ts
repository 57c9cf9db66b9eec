import type { Ns } from '../../lib/time.ts'
import { arrivesAt, type KernelEvent, type State, type World } from '../../kernel/index.ts'
import { firstLine } from '../explore/first-line.ts'

/** Bytes that arrive at one end of a connection. */
export interface Message {
  conn: number
  to: 0 | 1
  /** "PUT /orders/1" or a status, if the bytes begin an HTTP message. */
  line: string | null
  /** Names of the two ends, and when it was sent. */
  from: string
  at: string
  sent: Ns
  /**
   * Whether the message reaches a process of the lab, whether it begins an HTTP request, and whether that comes from
   * outside the lab.
   */
  isToProcess: boolean
  isRequest: boolean
  isFromOutside: boolean
}

/** One kernel event of a run, as it was about to happen. */
export interface Moment {
  /** How many kernel events had run before it. */
  position: number
  t: Ns
  /** The length of the log. */
  seq: number
  message: Message | null
  /** The process that was about to run, and its service. */
  runs: { process: string; service: string } | null
}

export function peekNextMoment(world: World): Moment | null {
  const event = world.upcoming()
  if (event === null) return null
  const { state } = world
  const process = event.kind === 'step' || event.kind === 'wake' ? state.processes[event.p] : undefined
  return {
    position: world.steps,
    t: event.t,
    seq: world.log.length,
    message: extractDeliveredMessage(event, state),
    runs: process ? { process: process.name, service: process.service } : null,
  }
}

/** Returns the message that an event delivers. Health probes do not count. */
export function extractDeliveredMessage(event: Readonly<KernelEvent>, state: Readonly<State>): Message | null {
  if (event.kind !== 'segment' || event.segment.bytes === null) return null
  const conn = state.conns.get(event.conn)
  const to = arrivesAt(event)
  if (conn === undefined || conn.quiet || to === null) return null
  const end = conn.ends[to]
  const line = firstLine(event.segment.bytes)
  return {
    line,
    conn: conn.id,
    to,
    from: conn.ends[event.dir].name,
    at: end.name,
    sent: event.segment.sent,
    isToProcess: end.owner === 'process',
    isRequest: line?.includes(' ') === true,
    isFromOutside: conn.ends[event.dir].owner !== 'process',
  }
}
