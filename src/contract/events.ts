import * as z from 'zod/mini'
import { alertShape } from './alerts.ts'
import { clusterShapes } from './cluster-events.ts'
import { databaseShapes } from './database-events.ts'
import { busShapes } from './bus.ts'
import { faultScopeSchema, faultSpecSchema } from './faults.ts'
import { fallibleCallSchema } from './faults-process.ts'
import { worldCommandSchema } from './commands.ts'
import { functionShapes } from './functions.ts'
import { answerShape } from './database-queries.ts'
import { modelRunShape } from './model-events.ts'

/**
 * The event log: the single source of truth of a run (SPEC L1). Everything that happens is one of these events; panels,
 * grader and replay are pure functions of them. `seq` counts from 0 without gaps, `t` is virtual ns and never falls,
 * `process` is the process the event belongs to ('' for the world itself).
 *
 * An HTTP exchange is named `exchange` (unique in a run); `conn` names the TCP connection under it.
 */

/** What a process was working on: a connection, and the time (ns) by which the bytes of that work had arrived on it. */
const workedOn = [z.number(), z.number()] as const
export type WorkedOn = [conn: number, by: number]

/** `links`: other traces that it names. Logs that were recorded before have the first five alone. */
const exportedSpanSchema = z.object({
  name: z.string(),
  trace: z.string(),
  isServer: z.boolean(),
  start: z.number(),
  end: z.number(),
  id: z.optional(z.string()),
  parent: z.optional(z.string()),
  isConsumer: z.optional(z.boolean()),
  links: z.optional(z.array(z.string())),
})
export type ExportedSpan = z.infer<typeof exportedSpanSchema>

/** News of the latest round trip on a connection to PostgreSQL or Redis (SPEC S5). Times are ns. */
const tripNoteSchema = z.object({
  conn: z.number(),
  /** A new one begins. `text`: the statements or commands; null for a step of connecting. */
  sent: z.optional(
    z.object({
      t: z.number(),
      from: z.string(),
      to: z.string(),
      system: z.enum(['postgres', 'redis']),
      work: z.tuple([...workedOn]),
      text: z.nullable(z.string()),
    }),
  ),
  /** When it reached the server, when the response left, and when the caller stopped waiting. */
  arrived: z.optional(z.number()),
  answered: z.optional(z.number()),
  ended: z.optional(z.number()),
  /** What Redis responded, if it was an error or nil. */
  error: z.optional(z.string()),
  isNil: z.optional(z.boolean()),
  /** Why there was no response. */
  lost: z.optional(z.string()),
  /** What follows on the connection is not noted: it is for no request, or this request has had too many. */
  left: z.optional(z.enum(['other', 'limit'])),
})
export type TripNote = z.infer<typeof tripNoteSchema>

/**
 * What the kernel knows beyond the log. It is not part of the log's hash (SPEC L1): runs with and without it have the
 * same hash.
 */
const asideSchema = z.object({
  /** The OpenTelemetry spans that a request carries to a collector. */
  spans: z.optional(z.array(exportedSpanSchema)),
  /** What the process was working on when it sent or printed this, or sent what a fault has hit. */
  work: z.optional(z.tuple([...workedOn])),
  /** For a fault's hit: the id of the `http` command whose connection it is. */
  request: z.optional(z.string()),
  /**
   * For a request that never arrived: when its first byte left. For a response: when its last byte left, if later than
   * the first.
   */
  sent: z.optional(z.number()),
  /**
   * For the end of a request to a function: how long (ns) its environment has computed for it. The rest of the time it
   * waited.
   */
  computed: z.optional(z.number()),
  /**
   * What services kept working on since the previous event although the caller had given up, and when they last did so.
   */
  unwanted: z.optional(z.array(z.tuple([...workedOn, z.number()]))),
  /** The round trips that requests have made since the previous event. */
  trips: z.optional(z.array(tripNoteSchema)),
  /** For a new connection: it leads to PostgreSQL or Redis, so `trips` tell of it. */
  isToDatabase: z.optional(z.boolean()),
  /** For the start or the end of a database's session: its connection. */
  conn: z.optional(z.number()),
  /** What each Prometheus has written down since the event before: samples.ts. */
  samples: z.optional(z.array(z.object({ process: z.string(), text: z.string() }))),
})
export type Aside = z.infer<typeof asideSchema>

const base = { seq: z.int(), t: z.number(), process: z.string(), aside: z.optional(asideSchema) }
const event = <K extends string, S extends z.core.$ZodShape>(kind: K, shape: S) =>
  z.object({ ...base, kind: z.literal(kind), ...shape })

/** For a broker's events: the connection on which the message came or left. */
const conn = z.optional(z.number())

const headers = z.array(z.tuple([z.string(), z.string()]))
/** A message body as text (UTF-8, replacement characters where it is not), cut at 16 KiB; `size` is the whole. */
const body = z.object({ text: z.string(), size: z.number() })

export const labEventSchema = z.discriminatedUnion('kind', [
  // the run
  event('run.start', { seed: z.number(), epoch: z.number(), lab: z.string(), format: z.number() }),
  event('run.end', { reason: z.string(), detail: z.string() }),
  event('command', { step: z.number(), command: worldCommandSchema }),
  event('note', { text: z.string() }),

  // processes. `generation` counts the starts of one name, from 1.
  event('process.start', { service: z.string(), command: z.string(), ip: z.string(), generation: z.number() }),
  /** The process has started and listens on its first port, so traffic can reach it. */
  event('process.ready', { port: z.number() }),
  event('process.healthy', {}),
  event('process.unhealthy', { detail: z.string() }),
  /** `code` is what the shell shows: 137 for SIGKILL, 143 for an unhandled SIGTERM. `detail` explains it in a line. */
  event('process.exit', {
    code: z.number(),
    cause: z.enum(['exit', 'crash', 'stop', 'error', 'limit']),
    detail: z.string(),
  }),
  event('stdout', { text: z.string() }),
  event('stderr', { text: z.string() }),
  /** A known kind of problem inside a process, with file and line if they are known. */
  event('problem', {
    code: z.string(),
    message: z.string(),
    file: z.optional(z.string()),
    line: z.optional(z.number()),
  }),
  /** The call `what` blocked the event loop from `since` until now. Nothing else in this service could run. */
  event('process.blocked', {
    since: z.number(),
    what: z.string(),
    file: z.optional(z.string()),
    line: z.optional(z.number()),
  }),
  /** [F35] A thread was switched out at the nth switch point that any thread has reached on its line. */
  event('thread.switch', {
    file: z.string(),
    line: z.number(),
    visit: z.number(),
    /** FILE:LINE that another thread reached meanwhile; '' if none ran the project's code. */
    other: z.string(),
  }),
  event('process.fallible', fallibleCallSchema.shape),
  /** [DB6] A program has run a line with a breakpoint in this step. `file` is its path in the container. */
  event('process.breakpoint', { file: z.string(), line: z.number() }),
  /**
   * The result of an `eval` command: what it printed, and its value as Python's prompt shows it. `more`: the code is
   * incomplete.
   */
  event('eval', { id: z.string(), outcome: z.enum(['value', 'error', 'more']), text: z.string() }),

  // the network
  event('net.listen', { port: z.number() }),
  event('net.unlisten', { port: z.number() }),
  event('net.connect', { conn: z.number(), from: z.string(), to: z.string(), port: z.number() }),
  event('net.established', { conn: z.number(), from: z.string(), to: z.string(), port: z.number() }),
  event('net.refused', { conn: z.number(), from: z.string(), to: z.string(), port: z.number(), detail: z.string() }),
  event('net.close', { conn: z.number(), from: z.string(), to: z.string() }),
  event('net.reset', { conn: z.number(), from: z.string(), to: z.string(), detail: z.string() }),
  event('net.retransmit', { conn: z.number(), from: z.string(), to: z.string(), attempt: z.number() }),
  /**
   * The end of a TLS handshake (N5): `ok`, or the reason for its failure in `detail`. `sni` and `alpn` are '' if
   * absent.
   */
  event('net.tls', {
    conn: z.number(),
    from: z.string(),
    to: z.string(),
    sni: z.string(),
    alpn: z.string(),
    version: z.string(),
    ok: z.boolean(),
    detail: z.string(),
  }),
  event('dns', { name: z.string(), ok: z.boolean() }),

  // HTTP as decoded from the wire, whatever the learner instruments (N2)
  /** `process` is the sender; `sent` is when its first byte left. */
  event('http.request', {
    exchange: z.number(),
    conn: z.number(),
    from: z.string(),
    to: z.string(),
    method: z.string(),
    path: z.string(),
    headers,
    body,
    sent: z.number(),
    /** The id of the `http` command that sent the request, if one did. */
    request: z.optional(z.string()),
    /** The fault that repeated the request in the caller's name, if one did. */
    fault: z.optional(z.string()),
    /** Over TLS (N5). */
    scheme: z.optional(z.literal('https')),
  }),
  /** Logged when the last byte arrives at the caller. `process` is the side that answers. */
  event('http.response', {
    exchange: z.number(),
    conn: z.number(),
    from: z.string(),
    to: z.string(),
    status: z.number(),
    headers,
    body,
    sent: z.number(),
    request: z.optional(z.string()),
    /** The fault that answered in place of the service, if one did. */
    fault: z.optional(z.string()),
  }),
  /** An exchange that will get no complete answer: the connection was lost or the caller gave up. */
  event('http.failed', {
    exchange: z.number(),
    conn: z.number(),
    from: z.string(),
    to: z.string(),
    error: z.string(),
    request: z.optional(z.string()),
  }),
  /**
   * An `http` command that failed before its request was sent: no such host, connection refused, or a timeout while
   * connecting.
   */
  event('client.failed', { request: z.string(), error: z.string() }),

  // the outside world (N3)
  event('world.request', { id: z.number(), method: z.string(), url: z.string() }),
  event('world.response', { id: z.number(), status: z.number() }),
  event('world.missing', { method: z.string(), url: z.string(), detail: z.string() }),

  // event buses: bus.ts describes each event; `process` is the broker
  event('bus.produce', { conn, ...busShapes['bus.produce'] }),
  event('bus.deliver', { conn, ...busShapes['bus.deliver'] }),
  event('bus.ack', { conn, ...busShapes['bus.ack'] }),
  event('bus.requeue', { conn, ...busShapes['bus.requeue'] }),
  event('bus.dead', { conn, ...busShapes['bus.dead'] }),
  event('bus.drop', { conn, ...busShapes['bus.drop'] }),
  event('bus.channel', { conn, ...busShapes['bus.channel'] }),
  event('bus.group', { conn, ...busShapes['bus.group'] }),
  event('bus.leader', { conn, ...busShapes['bus.leader'] }),
  event('bus.error', { conn, ...busShapes['bus.error'] }),

  // alerts of a Prometheus: each change of their state, as its rules find it
  event('alert.pending', alertShape),
  event('alert.firing', alertShape),
  event('alert.inactive', alertShape),

  // serverless functions: functions.ts describes each event; `process` is the function's platform
  event('function.settings', functionShapes['function.settings']),
  event('function.request', functionShapes['function.request']),
  event('function.start', functionShapes['function.start']),
  event('function.end', functionShapes['function.end']),
  event('function.throttled', functionShapes['function.throttled']),
  event('function.retry', functionShapes['function.retry']),
  event('function.dropped', functionShapes['function.dropped']),
  event('function.environment', functionShapes['function.environment']),

  // databases: database.ts describes each event; `process` is the server
  event('db.connect', databaseShapes['db.connect']),
  event('db.disconnect', databaseShapes['db.disconnect']),
  event('db.statement', databaseShapes['db.statement']),
  event('db.wait', databaseShapes['db.wait']),

  /** A model has predicted something: models.ts. `process` is what ran it, a service or a model server. */
  event('model.run', modelRunShape),

  /** The answer to a `query` command; `process` is the database. */
  event('query.answer', answerShape),

  // Kubernetes: cluster-events.ts describes each event
  event('cluster.pod', clusterShapes['cluster.pod']),
  event('cluster.rollout', clusterShapes['cluster.rollout']),
  event('cluster.services', clusterShapes['cluster.services']),
  event('cluster.endpoints', clusterShapes['cluster.endpoints']),
  event('cluster.event', clusterShapes['cluster.event']),
  event('kubectl', clusterShapes.kubectl),

  // faults
  /** `chosen`: the processes that the fault's mode picked. */
  event('fault.arm', {
    id: z.string(),
    spec: faultSpecSchema,
    scope: faultScopeSchema,
    chosen: z.optional(z.array(z.string())),
  }),
  event('fault.clear', { id: z.string(), reason: z.enum(['command', 'duration']) }),
  /** A fault took effect on a connection, on an exchange (the http faults), or on `process` itself. */
  event('fault.hit', {
    id: z.string(),
    conn: z.optional(z.number()),
    exchange: z.optional(z.number()),
    effect: z.string(),
  }),
])
export type LabEvent = z.infer<typeof labEventSchema>
export type EventKind = LabEvent['kind']
export type EventOf<K extends EventKind> = Extract<LabEvent, { kind: K }>

/** The `effect` of a crash fault. The process's exit is the next event. */
export const KILLED = 'killed'
export const isKillByFault = (event: LabEvent): boolean => event.kind === 'fault.hit' && event.effect === KILLED

/** Version of the log's format. It is part of the hash. */
export const LOG_FORMAT = 1
