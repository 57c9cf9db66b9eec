import type { PodResponse } from '../contract/cluster.ts'
import type { HttpRequest, TimedCommand } from '../contract/commands.ts'
import type { TripNote, WorkedOn } from '../contract/events.ts'
import type { FaultScope, FaultSpec } from '../contract/faults.ts'
import type { Files } from '../contract/files.ts'
import type { EnvironmentStart, Errno, ProcessInput, ProcessSpec, StepResult } from '../contract/process.ts'
import type { OutsideRun } from '../contract/outside-world.ts'
import type { Ns } from '../lib/time.ts'
import type { ClusterNotice, ClusterState, PodState } from './cluster/pod-state.ts'
import type { Conn, Segment, Side } from './net/connection-state.ts'
import type { SqlSession } from './net/sql-messages.ts'
import type { Output } from './output-buffer.ts'
import type { RngState } from '../lib/random.ts'

/** The files of each volume, by their paths below it. */
export type Volumes = Record<string, Record<string, Uint8Array>>

/**
 * The kernel's whole state as plain data, so that `structuredClone` copies all of it (SPEC C1). Therefore the queue
 * holds events, not closures, and objects refer to each other by number.
 */
export interface State {
  seed: number
  now: Ns
  /** Kernel events run so far. Recorded commands use this number as their position. */
  steps: number
  stepsAtInstant: number
  /** The process that ran last. The report of a livelock names it. */
  lastStepped: string
  ended: { reason: string; detail: string } | null
  nextSeq: number
  queue: KernelEvent[]
  streams: Record<string, RngState>
  processes: ProcessState[]
  files: Files
  volumes: Volumes
  conns: Map<number, Conn>
  nextConn: number
  /** Connections of health probes count downwards, so that they do not shift the other connections' numbers. */
  nextQuietConn: number
  nextExchange: number
  nextPort: number
  hosts: HostNames
  faults: FaultState[]
  /** The number of look-ups so far, which decides whether a DNS fault touches the next one. */
  nextLookup: number
  /** How many events of the log have been checked for faults that wait for an event. */
  watched: number
  calls: Map<number, Call>
  nextCall: number
  /**
   * Connections from outside the lab by their number, which the owner chose. `sent`: the bytes that the owner has sent.
   */
  sockets: Map<number, { conn: number; sent: number }>
  /** The learner's sessions at databases. */
  sqlSessions: SqlSession[]
  nextSqlSession: number
  nextWorldRequest: number
  /** [N8] By name, the hosts of the outside world that keep state. */
  outsideHosts?: Map<string, Pick<OutsideRun, 'state' | 'hangUps'>>
  recorded: TimedCommand[]
  /** How many commands of the replayed recording have been applied. */
  replayed: number
  /**
   * Connections whose callers gave up on a request, and the work still done for them, which the next event of the log
   * reports in its `aside`.
   */
  abandoned: Set<number>
  unwanted: [...WorkedOn, Ns][]
  /** What servers have written down, for the log's next event. */
  samples: { process: string; text: string }[]
  /** News of round trips to databases, for the log's next event. */
  trips: TripNote[]
  /** [DB6] By the paths of the workspace. Absent until somebody sets them. */
  breakpoints?: { file: string; line: number }[]
  cluster?: ClusterState
}

interface HostNames {
  /** Addresses of outside hosts and of callers, assigned in the order in which they first appeared. */
  outside: string[]
  callers: string[]
  /** Round-robin position for each service. */
  turn: Record<string, number>
}

export type KernelEvent = { t: Ns; seq: number } & KernelEventBody

export type KernelEventBody =
  | { kind: 'start'; p: number; generation: number }
  | { kind: 'spawn'; p: number; token: number }
  /** Starts the next program of a shell that runs several. */
  | { kind: 'next'; p: number; generation: number }
  | { kind: 'step'; p: number; generation: number }
  /** A process's own deadline. It is never in the queue, because a process has only one, which each step replaces. */
  | { kind: 'wake'; p: number; generation: number }
  | { kind: 'input'; p: number; generation: number; input: ProcessInput }
  /** `grace` is set if a kubelet has chosen it. */
  | { kind: 'kill'; p: number; generation: number; grace?: Ns }
  | { kind: 'probe'; p: number; generation: number }
  /** The log has room again for the process's waiting output. */
  | { kind: 'print'; p: number; generation: number }
  /** `finish`: a step on a slow processor ends. `unhold`: a slow start continues. */
  | { kind: 'finish'; p: number; generation: number; result: StepResult }
  | { kind: 'unhold'; p: number; generation: number }
  | { kind: 'syn'; conn: number; refusedBy: string | null }
  | { kind: 'syn.retry'; conn: number; attempt: number }
  | { kind: 'synack'; conn: number }
  | { kind: 'connect.failed'; conn: number; errno: Errno; detail: string }
  | { kind: 'segment'; conn: number; dir: Side; segment: Segment }
  | { kind: 'retransmit'; conn: number; dir: Side }
  | { kind: 'rst'; conn: number; to: Side; errno: Errno; detail: string }
  | { kind: 'window'; conn: number; dir: Side }
  | { kind: 'drained'; conn: number; side: Side }
  | { kind: 'keepalive'; conn: number; side: Side }
  | { kind: 'user.timeout'; conn: number; side: Side }
  | { kind: 'cut'; conn: number; how: 'reset' | 'close'; fault: string; arming: number }
  | { kind: 'gate'; conn: number; token: number }
  | { kind: 'copy'; copy: Copy }
  | { kind: 'call.dial'; call: number; address: string | null; why: string | null }
  | { kind: 'call.input'; call: number; input: ProcessInput }
  | { kind: 'call.done'; call: number; outcome: CallOutcome }
  | { kind: 'call.timeout'; call: number }
  | { kind: 'sql.input'; session: number; input: ProcessInput }
  | { kind: 'probed'; p: number; generation: number; outcome: CallOutcome }
  | {
      kind: 'outside.ask'
      conn: number
      exchange: number
      method: string
      path: string
      headers: [string, string][]
      body: Uint8Array
    }
  | { kind: 'outside.answer'; conn: number; exchange: number; bytes: Uint8Array }
  | { kind: 'outside.close'; conn: number }
  | { kind: 'cluster'; notice: ClusterNotice }
  | { kind: 'fault.expire'; id: string; arming: number }
  | { kind: 'fault.begin'; id: string; arming: number }

export interface ProcessState {
  name: string
  service: string
  ip: string
  phase: 'waiting' | 'starting' | 'running' | 'exited'
  /** Counts the starts of this process, from 1; 0 if it has not been created yet. */
  generation: number
  exitCode: number | null
  spec: ProcessSpec
  /** Index of the program that runs, in a service's list of steps. */
  program: number
  /**
   * State of the automatic restarts: the last back-off, the number of restarts, whether one is due, and the container's
   * files.
   */
  backOff: Ns
  restarts: number
  restarting: boolean
  left?: unknown
  ready: boolean
  healthy: boolean | null
  startedAt: Ns
  failedProbes: number
  /** When the current probe began. */
  probedAt: Ns
  /** The event at which the command of the current probe times out. */
  checkSeq?: number
  /** Whether the learner has been told that a lab cannot run that command. */
  toldAssumed?: true
  /** What the previous start left on the disk, if that is more than files. */
  disk?: unknown
  inbox: ProcessInput[]
  stepQueued: boolean
  /** The process's own deadline, if it has one. */
  wake: { t: Ns; seq: number; due: Ns } | null
  /**
   * Until when the process may not run (a slow processor, a cold start). `owed`: it has a step to run after that.
   * `unfinished`: the result of a slow step during which the process was stopped.
   */
  busyUntil: Ns | null
  owed: boolean
  unfinished: StepResult | null
  /** The process will be killed during its next step, before that sends anything. */
  unsent: boolean
  /** Set for an execution environment of a serverless function. */
  execution?: Execution
  /** Set for a pod of a cluster. `service` is then its Deployment or Job. */
  pod?: PodState
  clock: ClockState
  ports: number[]
  /** The ports on which only the process itself can connect, and whether the learner has been told. */
  ownPorts: number[]
  toldHost: boolean
  fds: Map<number, { conn: number; side: Side }>
  nextFd: number
  /** The accepted connections in their order: the first has the process's fd 2, the next 4. */
  accepted: number[]
  output: Output
  stopping: boolean
  /** The pending SIGKILL after a SIGTERM, and the token of the awaited restart. */
  killSeq: number | null
  spawnToken: number
}

/**
 * `platform`: the index of the process that has started it. `dismissed`: the platform has ended it, so it need not hear
 * of that. `computed`: how long it has computed since the last request ended. `boostedUntil`: it has a whole processor
 * until this time.
 */
interface Execution {
  platform: number
  start: EnvironmentStart
  frozen: boolean
  dismissed: boolean
  computed: Ns
  boostedUntil: Ns
}

/**
 * A machine's clocks. At virtual time `at`, its monotonic clock stood at `mono`; it runs at `rate`. `jump` is the
 * number of milliseconds by which the wall clock was set forward, and `settled` the drift that has been corrected in
 * it.
 */
export interface ClockState {
  at: Ns
  mono: Ns
  rate: number
  jump: number
  settled: Ns
}

export interface FaultState {
  id: string
  spec: FaultSpec
  scope: FaultScope
  /** Counts armings, so that timers of an earlier arming can be recognised as stale. */
  arming: number
  expireSeq: number | null
  /** The processes that the fault's mode has picked, and the side of the link on which they are. */
  chosen: { side: 'from' | 'to'; names: string[] } | null
  /** The previous random draw, with which the next one is correlated. */
  last: number | null
  /** The effects on processes that have been logged. */
  hits: string[]
  /** Packets and requests that the fault holds back, oldest first. */
  packets: HeldPacket[]
  requests: HeldRequest[]
  /** For each process: how many events remain until the fault strikes. `struck`: the processes that it has struck. */
  waiting: Record<string, number>
  struck: { name: string; generation: number }[]
}

export type HeldPacket =
  | { what: 'syn'; conn: number }
  | { what: 'synack'; conn: number; refusedBy: string | null }
  | { what: 'rst'; conn: number; from: Side; detail: string }
  | { what: 'segment'; conn: number; dir: Side }

/** A request at a proxy's gate. `left` more requests may overtake it. */
interface HeldRequest {
  conn: number
  token: number
  left: number
}

/** A request that a faulty proxy repeats in its caller's name. */
export interface Copy {
  fault: string
  from: string
  address: string
  port: number
  bytes: Uint8Array
  tls: boolean
}

/** A request of the kernel's own client: an `http` command, a probe, or a faulty proxy's copy. */
export interface Call {
  id: number
  from: string
  kind: 'http' | 'probe' | 'copy'
  /** The data that a copy sends. */
  bytes: Uint8Array | null
  /** The process that a probe checks. */
  p: number
  generation: number
  /** Set for a kubelet's request. Its outcome carries the token. */
  token?: string
  /** What the server has sent so far, in a gRPC health check. */
  received?: Uint8Array
  request: HttpRequest | null
  conn: number | null
  /** The address as the caller wrote it, for the Host header. */
  authority: string
  host: string
  port: number
  path: string
  /** Set for https, and for the copy of a request that was sent over TLS. */
  tls: boolean
  /** The state of the client's side of the TLS handshake. */
  secured: 'no' | 'waits' | 'yes'
  timeoutMs: number
  timeoutSeq: number
}

export type CallOutcome = { ok: true; status: number; response?: PodResponse } | { ok: false; error: string }
