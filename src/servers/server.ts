import type { AlertFact, AlertState } from '../contract/alerts.ts'
import type { FunctionFact } from '../contract/functions.ts'
import type { Inference } from '../contract/inference.ts'
import type { ModelFact } from '../contract/model-events.ts'
import type { Address, EnvironmentStart, Errno, ProcessSpec, Work } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'

/**
 * A simulated server: functions over a state of plain data, in which it keeps everything. Each runs to its end at one
 * virtual instant and reaches the outside only through `io`. Message brokers do more: see message-broker.ts.
 */
export interface SimulatedServer<S, Io extends ServerIo = ServerIo> {
  /**
   * Creates the first state, from the server's command, its environment and the data that the previous start left on
   * the disk. `io.listen` opens a port. Throws ServerExit.
   */
  start(io: Io, spec: ProcessSpec, disk: unknown): S
  opened(io: Io, state: S, fd: number, port: number): void
  data(io: Io, state: S, fd: number, bytes: Uint8Array): void
  /** Called when the other end is gone or sends no more. The connection is closed already. `errno`: after a reset. */
  closed(io: Io, state: S, fd: number, errno?: Errno): void
  /** Called at the time that was set with `io.at`, with the data given there. */
  timer(io: Io, state: S, what: unknown): void
  /** Called when a connection that was `io.full` accepts bytes again. */
  drained?(io: Io, state: S, fd: number): void
  /** The result of `io.lookUp`: all addresses of the host, or null if the resolver did not answer. */
  found?(io: Io, state: S, lookup: number, addresses: string[] | null): void
  /** The result of `io.connect`. */
  connected?(io: Io, state: S, fd: number, ok: boolean, errno?: Errno): void
  /** Another service, or the learner, has changed a file of the server's volumes. */
  filesChanged?(io: Io, state: S): void
  /** For the platform of a function: an environment is gone that was not told to end. */
  environmentGone?(io: Io, state: S, gone: GoneEnvironment): void
  /** Called on SIGTERM, before the server ends. */
  stopping?(io: Io, state: S): void
  /** Returns the content of the disk after SIGKILL, or after an orderly end. */
  disk(state: S, orderly: boolean): unknown
}

/** Access to the outside. Times are those of the server's own clock. */
export interface ServerIo {
  readonly now: Ns
  /** Wall clock, in milliseconds since 1970. */
  readonly wall: number
  /** `own`: on 127.0.0.1 only. */
  listen(port: number, own?: 'own'): void
  /** The process (or caller) at the other end; '' if the connection has ended. */
  peer(fd: number): string
  /** The address of the other end of an accepted connection. */
  addressOf(fd: number): Address
  /** The server's port to which this connection was made. */
  portOf(fd: number): number
  isOpen(fd: number): boolean
  /** `work`, here and below: the request for which the server does this, so that a trace can follow it. */
  send(fd: number, bytes: Uint8Array, work?: Work): void
  /** Sends a FIN after the written data. `closed` is not called. */
  close(fd: number): void
  /** Sends an RST. */
  abort(fd: number): void
  /**
   * Bytes that were sent and, as far as the server knows, not yet received. Above 64 KiB the connection is `full` until
   * `drained`.
   */
  backlog(fd: number): number
  full(fd: number): boolean
  /** Stops or resumes reading from a connection. */
  pause(fd: number): void
  resume(fd: number): void
  /** Asks for the addresses of a host. Returns a number, for `found`. */
  lookUp(host: string): number
  /** Opens a connection to another host of the lab. Returns its number, for `connected`. */
  connect(host: string, port: number, work?: Work): number
  /** Calls `timer` with `what` (plain data) at time `t`. Returns a number for `cancel`. */
  at(t: Ns, what: unknown): number
  cancel(timer: number): void
  /** The next number in [0, 1) of the server's own random stream. */
  dice(): number
  /** Random bytes of the same stream, for ids and cluster names. */
  random(bytes: number): Uint8Array
  /** Writes a line to the server's own log. */
  log(line: string, work?: Work): void
  /** The texts in its container, as they are now. Files that are not UTF-8 are left out. */
  texts(): Record<string, string>
  /** The paths of all files in its container. */
  paths(): string[]
  /** A file's content; null if there is none. */
  bytesAt(path: string): Uint8Array | null
  /** Runs models; null where the lab has no runtime for them. */
  readonly inference: Inference | null
  /** The interpreter of Lua, for Redis; null for other servers. */
  readonly lua: WebAssembly.Module | null
  /** Tells the event log of an alert's new state. */
  alert(state: AlertState, fact: AlertFact): void
  /** Tells the event log what happened to a serverless function. */
  invocation(fact: FunctionFact): void
  /** Tells the event log of a model's run, and of the connection on which it was asked for. */
  predicted(fact: ModelFact, fd: number): void
  /**
   * Starts an environment of a function. `environmentGone` follows if it ends by itself, or if the lab can run no more.
   */
  startEnvironment(name: string, start: EnvironmentStart): void
  /** Stops an environment until the next request, lets it go on, or ends it. */
  tellEnvironment(name: string, act: 'freeze' | 'thaw' | 'end'): void
  /** Writes a line to the log of an environment. */
  logOf(environment: string, line: string): void
  /** Adds stored values to the event log, as lines of contract/prometheus-samples.ts. Changes nothing in the run. */
  recorded(text: string): void
  /** Reports a problem to the learner, such as an API that the server does not support. */
  problem(code: string, message: string): void
}

/** `cause`: as in the event process.exit, or FULL_LAB. */
export interface GoneEnvironment {
  name: string
  code: number
  cause: string
  outOfMemory: boolean
}

/**
 * Ends a server, such as one that cannot start with its configuration. It prints the reason, if there is one, and exits
 * with the real server's code.
 */
export class ServerExit extends Error {
  readonly code: number
  constructor(message: string, code = 1) {
    super(message)
    this.code = code
  }
}
