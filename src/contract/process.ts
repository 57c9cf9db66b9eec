import type { AlertFact, AlertState } from './alerts.ts'
import type { BrokerFault } from './faults-broker.ts'
import type { CallErrorSpec, FallibleCall } from './faults-process.ts'
import type { BusFact, BusMessage, BusReplay } from './bus.ts'
import type { DatabaseFact } from './database-events.ts'
import type { Files } from './files.ts'
import type { AwsSettings } from './aws.ts'
import type { FunctionFact, FunctionSettings } from './functions.ts'
import type { Packages, Pins, ProtocRun, ShellImage } from './lab.ts'
import type { GatewayApi } from './gateway.ts'
import type { Inference, InferenceTime } from './inference.ts'
import type { DatabaseContents, TableChoice } from './table-inspection.ts'
import type { ModelFact } from './model-events.ts'
import type { FunctionSchedule } from './function-schedule.ts'
import type { ServerSystem } from './servers.ts'
import type { Signal } from './signals.ts'
import type { Ns } from '../lib/time.ts'
import type { SwitchPlan } from './thread-switches.ts'

/**
 * The process port: all that the kernel knows about a running program. A process only reacts. It receives inputs at a
 * virtual instant, runs until it has nothing left to do at that instant, and returns its outputs and the time at which
 * it wants to wake up. Everything that crosses the port is plain data, so a process may live in this thread or in
 * another.
 *
 * A process identifies a connection by an `fd`. The process chooses odd numbers (connect), the kernel even ones
 * (accept).
 */
export interface ProcessSpec {
  /** Process name: the service, or service-N when it has replicas. */
  name: string
  ip: string
  argv: string[]
  env: Record<string, string>
  cwd: string
  /** Absolute paths. */
  files: Files
  /** Four 32-bit words: the state of the process's own random stream (T3). */
  entropy: [number, number, number, number]
  /** Wall-clock milliseconds since 1970 at virtual time 0. */
  epoch: number
  /** [T7] Set if its hashes, addresses and uptime come from that stream, too. */
  differs?: true
  /** The process's volumes. Their files arrive as inputs before the start. */
  volumes?: Mount[]
  /** The Python files and `.env` files among those, by their absolute paths. They only help to predict its imports. */
  mountedCode?: Record<string, string>
  /** Names that may appear in the process's error messages ("no module x: available are ..."). */
  hostname: string
  /** Whether the command has an init or a shell above it. Otherwise it is process 1 (SPEC P31). */
  hasInit?: boolean
  shellImage?: ShellImage
  /** Set if `check` inputs will arrive. */
  hasChecks?: true
  /** Set in a cluster, where advice names a manifest instead of the Compose file. */
  inPod?: true
  /** For an environment of a serverless function: the function's service. */
  environmentOf?: string
  /** For a program that a shell starts: its input, and whether its steps have to report that they `wrote`. */
  stdin?: string
  sharesFiles?: true
  /** Set for a simulated server, which runs no program. */
  server?: ServerSystem
  /** The image that the server stands in for, with its tag. */
  image?: string
  /** For the platform of a serverless function: the function's settings. */
  function?: FunctionSettings
  /** For an API in front of functions: its routes. */
  gateway?: GatewayApi
  /** For a proxy: the host names of the services that the lab leaves out. */
  omitted?: string[]
  /** For the scheduler of functions: when it calls which. */
  schedules?: FunctionSchedule[]
  /** For the simulated AWS: its own settings, and the lab's functions by name. */
  aws?: AwsSettings
  functions?: Record<string, FunctionSettings>
  /** How long a run of a model takes; INFERENCE_TIME if it is not said. */
  inference?: InferenceTime
  /**
   * All files of the previous process in the same container (Process.leave), used instead of `files`. Must not be
   * changed.
   */
  left?: unknown
  /** Python packages besides those of the sandbox. */
  packages?: Packages
  /** Libraries of which the program needs an earlier version, with other calls. */
  older?: string[]
  /** What the build would have compiled. It runs before the command. */
  protoc?: ProtocRun[]
  pins?: Pins
  /**
   * What the previous process left on its disk (Process.disk), for a restart of the same machine. Must not be changed.
   */
  disk?: unknown
  /** Set in a replay for the debugger. The process then has `recorded` outputs. */
  recorder?: RecorderPlan
}

/** What python/faultline/debugger/recorder.py records. Paths are those in the container. */
export interface RecorderPlan {
  /** The text of each file to record. */
  sources: Record<string, string>
  /** The time of the process's own clock from which it records. */
  since: Ns
  /** The most steps in all, and the most visits to one line in one step of the process. */
  steps: number
  rounds: number
  /** Evaluates an expression at one step, or whenever a line runs. No variables are recorded then. */
  probe?: { expression: string } & ({ step: number } | SourceLine)
}

export interface SourceLine {
  file: string
  line: number
}

/** Where a volume is mounted: a folder, or with `file` a single file. */
export interface Mount {
  target: string
  readOnly: boolean
  file?: boolean
}

/**
 * The cause of an environment's end if it has not even started, because the lab runs as many as it can
 * (LIMITS.allEnvironments).
 */
export const FULL_LAB = 'full'

export type ProcessInput =
  | { kind: 'start' }
  | { kind: 'connected'; fd: number; local: Address; peer: Address }
  | { kind: 'connect_failed'; fd: number; errno: Errno }
  /** `from`: the name of the caller, which only brokers receive. */
  | { kind: 'accepted'; fd: number; port: number; local: Address; peer: Address; from?: string }
  | { kind: 'data'; fd: number; bytes: Uint8Array }
  /** The peer will send no more (FIN). */
  | { kind: 'eof'; fd: number }
  /** RST: nothing more either way. */
  | { kind: 'reset'; fd: number; errno: Errno }
  /** All written data has left for the peer: the write buffer is below its low-water mark. */
  | { kind: 'drained'; fd: number }
  /**
   * The answer of the resolver. No addresses: the name does not exist, or, with EAI_AGAIN, no resolver answered in
   * time.
   */
  | { kind: 'resolved'; id: number; addresses: string[]; error?: 'EAI_AGAIN' }
  /**
   * New limits in bytes: total memory, and what the process may still write to its disk. null: no special limit.
   * `container` is the memory limit of its container, which kills the process beyond it.
   */
  | { kind: 'limit'; memory: number | null; disk: number | null; container?: number }
  /** [F35] From now on, switch threads by this plan; null: only where they block. */
  | { kind: 'switches'; plan: SwitchPlan | null }
  /** [F36] From now on, fail these calls; null: none. */
  | { kind: 'call_errors'; spec: CallErrorSpec | null }
  /** [DB6] From now on, report these lines and every `breakpoint()`. */
  | { kind: 'breakpoints'; places: SourceLine[] }
  /**
   * A file of one of the process's volumes: sent before the start, and whenever another process has written it. null:
   * removed.
   */
  | { kind: 'file'; path: string; bytes: Uint8Array | null }
  | { kind: 'signal'; signal: Signal }
  /** Runs the command of a health check in the container, and kills it after the timeout. */
  | { kind: 'check'; argv: string[]; timeout: Ns }
  /** [G40] Report what the program's own code does. It comes with every step of a replay that explains a failure. */
  | { kind: 'observe' }
  /** A line that was entered in the program's console. */
  | { kind: 'eval'; id: string; code: string }
  /** For a broker: a message to publish, a request to read again, or a fault inside it that begins or ends. */
  | { kind: 'publish'; message: BusMessage }
  | { kind: 'replay'; from: BusReplay }
  | { kind: 'fault'; id: string; spec: BrokerFault }
  | { kind: 'fault_over'; id: string }
  /** For the platform of a function: an environment that it has started is gone, without having been told to end. */
  | { kind: 'environment_gone'; name: string; code: number; cause: string; outOfMemory: boolean }

export type ProcessOutput =
  /** `loopback`: listens on 127.0.0.1 only, where no other machine can connect. */
  | { kind: 'listen'; port: number; loopback?: true }
  | { kind: 'unlisten'; port: number }
  | { kind: 'resolve'; id: number; name: string }
  | { kind: 'connect'; fd: number; host: string; port: number; work?: Work }
  | { kind: 'send'; fd: number; bytes: Uint8Array; work?: Work }
  /** Half-close: the process sends no more but still reads. */
  | { kind: 'shutdown'; fd: number }
  /** Closes both halves in good order, after all written data was sent. */
  | { kind: 'close'; fd: number }
  /** RST now. */
  | { kind: 'abort'; fd: number }
  /** Stops or resumes reading. Meanwhile the kernel holds the bytes and the peer's window fills up (back-pressure). */
  | { kind: 'pause'; fd: number }
  | { kind: 'resume'; fd: number }
  /** Asks for `drained` once the bytes in flight fall to the low-water mark. */
  | { kind: 'drain'; fd: number }
  /** [N10] The socket's options that decide when TCP gives up. */
  | { kind: 'timers'; fd: number; timers: TcpTimers }
  | { kind: 'stdout'; text: string; work?: Work }
  | { kind: 'stderr'; text: string; work?: Work }
  /** The process is still working on `work`, although the sender has gone. */
  | { kind: 'worked'; work?: Work }
  | { kind: 'problem'; code: string; message: string; file?: string; line?: number }
  /** The call `what`, made at that line, has blocked the event loop since `since` (SPEC T4). */
  | { kind: 'blocked'; since: Ns; what: string; file?: string; line?: number }
  /** [F35] See the event `thread.switch`. */
  | { kind: 'switched'; file: string; line: number; visit: number; other: string }
  | { kind: 'fallible'; fact: FallibleCall }
  /** [G40] Something that the program's own code did, as JSON. It is not logged. */
  | { kind: 'observed'; text: string; work?: Work }
  | { kind: 'breakpoint'; file: string; line: number }
  /** A note of the recorder, as JSON. No kernel ever receives one. */
  | { kind: 'recorded'; interpreter: number; note: string; work?: Work }
  /** A health check has ended. `lacks`: what a lab could not do for it, so that its code means nothing. */
  | { kind: 'checked'; code: number; output: string; lacks?: string }
  /** The result of a line in the console. */
  | { kind: 'eval'; id: string; outcome: EvalOutcome; text: string }
  /**
   * The process wrote or removed (null) a file of a volume in this step. `more`: the next output belongs to the same
   * change.
   */
  | { kind: 'file'; path: string; bytes: Uint8Array | null; more?: true }
  /** An event inside a broker. If it concerns a connection, `fd` names it, and the log names its other end. */
  | { kind: 'bus'; fd?: number; fact: BusFact }
  /** The state of an alert has changed. */
  | { kind: 'alert'; state: AlertState; fact: AlertFact }
  /** An event of a serverless function. */
  | { kind: 'function'; fact: FunctionFact }
  /** An event inside a database. */
  | { kind: 'database'; fact: DatabaseFact; fd?: number }
  /** A model has run. `work` tells for which request. */
  | { kind: 'model'; fact: ModelFact; work?: Work }
  /**
   * The platform of a function starts an environment, stops it until the next request (`freeze`), lets it go on or ends
   * it.
   */
  | { kind: 'environment'; name: string; act: 'start'; start: EnvironmentStart }
  | { kind: 'environment'; name: string; act: 'freeze' | 'thaw' | 'end' }
  /** A line of a function's log that the platform writes, among those of the environment. */
  | { kind: 'print'; name: string; text: string }
  /** Values that a Prometheus stored, as lines of samples.ts. */
  | { kind: 'samples'; text: string }
  /** A fault inside a broker took effect. */
  | { kind: 'hit'; id: string; fd?: number; effect: string }
  | { kind: 'exit'; code: number; cause: 'exit' | 'error' | 'limit'; detail: string; outOfMemory?: boolean }

/**
 * What runs in an environment of a function: its service's command, unless `argv` is given, with further variables.
 * Those of its service take precedence.
 */
export interface EnvironmentStart {
  argv?: string[]
  env: Record<string, string>
  /** For how long it has a whole processor, whatever its memory. The boost also ends when it is first frozen. */
  boost?: Ns
}

/**
 * What a program is working on: the data that had arrived by `at`, in the program's own time, on the accepted
 * connection `fd`.
 */
export interface Work {
  fd: number
  at: Ns
}

/** [G40] An `observed` output: `seq` is that of the next event, and `conn` the connection that the work came on. */
export interface ObservedOutput {
  process: string
  seq: number
  t: Ns
  conn: number | undefined
  text: string
}

/** `more`: the code is incomplete and did not run. */
export type EvalOutcome = 'value' | 'error' | 'more'

export interface TcpTimers {
  /** SO_KEEPALIVE, with TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT. */
  keepAlive: { idle: Ns; interval: Ns; probes: number } | null
  /** TCP_USER_TIMEOUT; 0 for none. */
  userTimeout: Ns
  /** TCP_SYNCNT. */
  synRetries: number
}

export interface Address {
  host: string
  port: number
}
export type Errno = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT' | 'EHOSTUNREACH' | 'EPIPE'

export interface StepResult {
  outputs: ProcessOutput[]
  /** When the process wants to run again even without an input; null: only with an input. */
  deadline: Ns | null
  /** Processor time of the step in ticks, if the interpreter counts it. */
  ticks?: number
  /** The part of that which was only charged, for a run of a model or for imports that an image has saved. */
  chargedTicks?: number
  /** Whether the step has written or removed a file; only with `sharesFiles`. */
  wrote?: true
  /** [G150] The Python files that the step has opened, moved or looked at, if its factory was asked to tell. */
  read?: string[]
  /**
   * True if nothing that the process did so far depends on its random stream: with any other seed it would have done
   * the same.
   */
  leavesNothingToChance?: true
}

/**
 * The processor time of one tick, which a slow processor multiplies (SPEC F21). A request to FastAPI takes about 30.
 */
export const TICK: Ns = 10_000

/** The wall clock of a process whose clock a fault has changed (SPEC F22). */
export interface Clock {
  /** Milliseconds to add to `epoch` + `now`. May be negative. */
  wall: number
}

/** Files by their absolute paths. The bytes may be live: they must not be changed, and are valid until the next step. */
export type FileViews = ReadonlyMap<string, Uint8Array>

export interface Process {
  /**
   * Runs the process at `now`, its own monotonic time. This is virtual time unless a fault changes the rate of its
   * clocks. Deadlines use the same time. `clock` is set only if its wall clock is wrong. Returns a promise only if the
   * process has to suspend.
   */
  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult | Promise<StepResult>
  /**
   * Returns the complete state, or null if there is none at the moment (a parked stack; C1). It is opaque to the
   * kernel. Equal parts are shared with `earlier`, a checkpoint of the same service.
   */
  checkpoint(earlier?: unknown): unknown
  /**
   * Whether `checkpoint` would return a state now, without making one. If this function is missing, it always would.
   */
  hasCheckpoint?(): boolean
  /** Restores a checkpoint of this same process. */
  restore(checkpoint: unknown): void
  /**
   * Whether this process should still restore a checkpoint. One whose memory has grown far since would keep all of it;
   * another process can restore the checkpoint then. If this function is missing, it always should.
   */
  takesBack?(checkpoint: unknown): boolean
  /**
   * Returns the complete state as plain data, for another engine (C5). It may include views of live memory, so it is
   * valid only until the next call. If this function is missing, the process cannot be saved.
   */
  save?(): unknown
  /** Whether `save` is possible now. If this function is missing, it always is. */
  canSave?(): boolean
  /** Continues from what a process with the same spec has saved. Only for a process that has not run. */
  load?(saved: unknown): void | Promise<void>
  /**
   * Returns the content of the disk at the end of the process, which was killed or ended in good order. The next start
   * of the same machine gets it.
   */
  disk?(orderly: boolean): unknown
  /** Returns the process's files, for the next process in the same container. */
  leave?(): unknown
  /** Shows the process's files, and leaves it exactly as it was (J44). */
  files?(): FileViews
  /** For a database that is ready: reads its tables, and leaves the process exactly as it was (J43). */
  inspect?(table: TableChoice): Promise<DatabaseContents>
  /** SIGKILL. No code of the process runs again, and its resources return to the pool. */
  kill(): void
}

/** A checkpoint whose size can be measured together with others: parts that they share are the same object in each. */
export interface MeasurableCheckpoint {
  parts(): Iterable<ArrayBufferView>
}

export interface ProcessFactory {
  /** Creates a process. Its program has not run yet: the first input is `start`. */
  create(spec: ProcessSpec): Process | Promise<Process>
  /** The runtime of models, for the servers that serve them. */
  inference?: Inference
}

export const isMeasurable = (image: unknown): image is MeasurableCheckpoint =>
  typeof image === 'object' && image !== null && 'parts' in image

/** The files that decide what a program imports, and with which variables. */
export const CODE_FILE = /\.py$|\.env(\.\w+)?$/
