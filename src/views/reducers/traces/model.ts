import type { Ns } from '../../../lib/time.ts'
import type { ExchangesByConnection, Inbound } from '../parent-request.ts'
import type { View } from '../reducer.ts'
import { classifyCallError } from '../../../contract/call-error-kinds.ts'

/** A call over HTTP, a message over a bus to one of its readers, or a round trip to PostgreSQL or Redis. */
export interface Span {
  /** Its index in `spans`. */
  id: number
  kind: 'call' | 'message' | 'statement'
  from: string
  /** The process that works on it. For a message that no reader has taken yet, its broker. */
  to: string
  /** GET /orders/7, SELECT orders, or the message's channel. '' while only the connection is known. */
  name: string
  /** The first event about it, the event of the request or message itself, and that of its end. */
  seq: number
  sentSeq: number | null
  endSeq: number | null
  /** The caller waits from here on, which includes connecting. */
  start: Ns
  /**
   * The period in which the other side works on it: from its complete arrival until the last byte of the response
   * leaves.
   */
  arrived: Ns | null
  answered: Ns | null
  end: Ns | null
  status: number | null
  /** The status of a gRPC call. `status` is then the HTTP status that means the same. */
  grpcStatus?: string
  error: string | null
  /** The error in a word or two, if the kind of the event that ended it gives one. */
  errorWord?: string
  /** The fault that responded in place of the service. */
  fault: string | null
  /** The span that the service exported for it, if any (OpenTelemetry). */
  exported: Exported | null
  /** The last known time at which the other side still worked on it after its caller had given up. */
  workedUntil: Ns | null
  parent: number | null
  children: Span[]
  /** The output of the service while it worked on it. */
  lines: Line[]
  /** Present if it is of that kind. */
  statement?: Statement
}

export interface Statement {
  system: 'postgres' | 'redis'
  conn: number
  /** All that was sent together. Null for connecting and signing in. */
  text: string | null
  rows: number | null
  isNil: boolean
  /** It waited for a lock. `behind`: the span of the request that was in its way, if it was a request. */
  lock: { since: Ns; behind: number | null } | null
  /** Its request made more round trips on this connection than are followed. */
  isLastShown: boolean
}

/**
 * `links`: other traces that it names. `isCutOff`: it began a trace of its own, though another exported span stands
 * above it.
 */
interface Exported {
  from: Ns
  to: Ns
  trace: string
  links: readonly string[]
  isCutOff: boolean
}

interface Line {
  t: Ns
  seq: number
  failed: boolean
}

export interface TracesView extends View {
  spans: Span[]
  /** Spans that nothing in the lab caused, in the order in which they appear in the log. */
  roots: Span[]
  /** Calls and messages that have ended, in that order. */
  ended: Span[]
  /** The ids of all spans that were exported. */
  seen: Set<string>
  /** The service of each started process, and the simulated servers among them, such as databases and brokers. */
  services: Map<string, string>
  servers: Set<string>
  /** The work of each process: calls, and messages that it reads. */
  calls: Map<string, Inbound>
  reading: Map<string, Inbound>
  /**
   * The requests on each connection, by which processes report what they were working on. `isExact`: a process has
   * reported this.
   */
  carried: ExchangesByConnection
  isExact: boolean
  /**
   * Unfinished calls by what their next event will name: the command that sent them, their connection, or their
   * exchange.
   */
  asked: Map<string, Span>
  opened: Map<number, { span: Span; isEstablished: boolean }>
  exchanges: Map<number, Span>
  /** The latest statement on each connection, and the connection of each session of a database. */
  trips: Map<number, Span>
  sessions: Map<string, number>
  /** Statements that the database has finished, and whose responses are assumed to have arrived. */
  assumed: Set<Span>
  /** By broker and message number. */
  messages: Map<string, Message>
  /** For each reader, the spans whose end it will not report. */
  untold: Map<string, Span[]>
}

/** A message: the span as which it began, and the latest span of each queue or group of readers. */
interface Message {
  first: Span
  readers: Map<string, Span>
}

export const isOver = (span: Span, now: Ns): boolean => span.end !== null && span.end <= now

/** The result of a span as known at `now`. */
export type Outcome = 'waiting' | 'ok' | 'failed' | 'gave up'

export function outcomeAt(span: Span, now: Ns): Outcome {
  if (!isOver(span, now)) return 'waiting'
  if (span.error !== null) return classifyCallError(span.error)?.byCaller ? 'gave up' : 'failed'
  return span.status !== null && span.status >= 500 ? 'failed' : 'ok'
}
