import * as z from 'zod/mini'
import { timedCommandSchema, worldCommandSchema, type WorldCommand } from './commands.ts'
import { paceSchema, type Pace } from './pace.ts'
import { labEventSchema, type LabEvent } from './events.ts'
import {
  checkRequestSchema,
  checkResultSchema,
  plannedCheckSchema,
  type CheckRequest,
  type CheckResult,
  type PlannedCheck,
  type Verdict,
} from './grade.ts'
import { inspectionSchema, tableChoiceSchema, type Inspection, type TableChoice } from './table-inspection.ts'
import { pytestRequestSchema, type PytestListener, type PytestRequest } from './pytest.ts'
import { runRequestSchema, type RunRequest } from './run.ts'
import { refusalSchema, type KeepPart, type Refusal, type SavedRun, type StoredRun } from './saved-run.ts'
import { socketNewsSchema, type SocketNews } from './sockets.ts'
import { filesSchema, type Files } from './files.ts'
import type { Packages, Pins } from './lab.ts'
import { stopSchema, type Stop } from './breakpoint.ts'
import {
  bisectRequestSchema,
  pointOfNoReturnSchema,
  type BisectRequest,
  type PointOfNoReturn,
} from './point-of-no-return.ts'
import { swarmNewsSchema, swarmRequestSchema, type SwarmNews, type SwarmRequest } from './swarm.ts'
import type { OutsideWorld } from './outside-world.ts'
import {
  probeResultSchema,
  probeSchema,
  recordingSchema,
  recordRequestSchema,
  type Probe,
  type ProbeResult,
  type Recording,
  type RecordRequest,
} from './recording.ts'

const bytes = z.custom<Uint8Array>((value) => value instanceof Uint8Array)

/**
 * The sandbox is a port. Several runtimes implement it: the local one (a frame and a worker), Node worker threads, a
 * WebContainer. They all run the same lab, and one conformance suite tests them.
 */
export interface SandboxRuntime {
  /** Resolves once the engine is loaded and a run would start at once. Safe to call often. */
  warm(onProgress?: (p: BootProgress) => void): Promise<void>
  /** `from`: a checkpoint to continue from, if the runtime can and the request leads to it (SPEC C5). */
  start(request: RunRequest, listener: RunListener, world?: OutsideWorld, from?: StoredRun): Promise<Run>
  /**
   * Runs the checks and reports each result as soon as it is known. `onEvents` receives the logs of the worlds in which
   * a check failed.
   */
  check(request: CheckRequest, listener: CheckListener, world?: OutsideWorld): Promise<Verdict>
  /**
   * Announces the checks that will probably be asked for next, so that the runtime can begin ahead of time. null
   * interrupts that work and discards its results. A runtime without this function starts everything on request.
   */
  prepareCheck?(request: CheckRequest | null, preparation?: Preparation, world?: OutsideWorld): void
  /**
   * The engines that have the memory and a core for a search, at least one (SPEC G72). Each runs its
   * tasks by itself, outside the queue of `check`. Missing if the runtime has only one engine.
   */
  spareEngines?(run: RunRequest, isAwaited: boolean): Promise<SpareEngine[]>
  /**
   * Repeats a failed check to find the last moment from which it could still have passed (SPEC E9). Resolves to null if
   * it was cancelled.
   */
  bisect(request: BisectRequest, listener: BisectListener, world?: OutsideWorld): Promise<PointOfNoReturn | null>
  /**
   * Injects random faults into a lab and reports what breaks (SPEC PG19). Resolves when the task is done or cancelled.
   * Missing if the runtime cannot do this.
   */
  swarm?(request: SwarmRequest, listener: SwarmListener, world?: OutsideWorld): Promise<void>
  /**
   * Replays a run, and returns the lines that it executed (SPEC DB1). Resolves to null if it was cancelled. A later
   * abort frees what is kept for `probe`. Both are missing if the runtime cannot do this.
   */
  record?(request: RecordRequest, signal: AbortSignal, world?: OutsideWorld): Promise<Recording | null>
  /** Evaluates an expression in another replay of the same recording (SPEC DB5). */
  probe?(request: RecordRequest, probe: Probe, world?: OutsideWorld): Promise<ProbeResult>
  /** Runs the learner's own tests with pytest (SPEC U60). Missing if the runtime cannot do this. */
  pytest?(request: PytestRequest, listener: PytestListener, world?: OutsideWorld): Promise<ExecResult>
  exec(request: ExecRequest, onOutput: (stream: 'stdout' | 'stderr', text: string) => void): Promise<ExecResult>
  /** Returns the memory of the labs so far (SPEC K31). Work that has begun is finished, and later work starts afresh. */
  release?(): void
  dispose(): void
}

export type SpareEngine = Pick<SandboxRuntime, 'check' | 'exec'>

/**
 * What a runtime may do before a verdict is asked for: run the checks, only start pytest and the lab (the default), or
 * nothing but keep the results that it has.
 */
export type Preparation = 'run' | 'boot' | 'none'

export interface BootProgress {
  phase: 'download' | 'compile' | 'restore' | 'cold-boot' | 'ready'
  loaded: number
  total: number
}

/** A run that another client started and that this page has joined. */
export interface JoinedRun {
  /** The request that started the run. */
  request: RunRequest
  run: Run
  /** Leaves the run, which continues. */
  leave(): void
}

export interface Run {
  readonly id: string
  send(command: WorldCommand): void
  pace(pace: Pace): void
  /**
   * Runs exactly one kernel step while paused. With `toEvent`, runs steps until the log has an event other than those
   * of connections.
   */
  step(toEvent?: boolean): void
  /**
   * Pauses the run right after the step that logs such an event; null removes the stop. Missing if the runtime cannot
   * do this.
   */
  stopAt?(stop: Stop | null): void
  /**
   * Returns all services to their state at an earlier moment. Time continues from there at the run's pace (SPEC C3).
   * Commands sent after this call apply to that moment; `returned` reports that the run has reached it. Missing if the
   * runtime cannot do this.
   */
  goTo?(place: TravelTarget): void
  /**
   * While nobody attends to a paced run, its events and its clock are reported once a second. The run itself does not
   * change. Missing if the runtime cannot do this.
   */
  setUnattended?(isUnattended: boolean): void
  /**
   * Saves a checkpoint at the next possible moment, while the run goes on (SPEC C5). Only new parts are passed to
   * `keep`. Pass `afresh` unless the previous call has succeeded and its parts are still stored. Missing if the runtime
   * cannot do this.
   */
  save?(keep: KeepPart, afresh: boolean): Promise<SavedRun>
  /**
   * Reads the tables of a database as they are now. The run itself does not change (SPEC J43). Missing if the runtime
   * cannot do this.
   */
  inspect?(process: string, table: TableChoice): Promise<Inspection>
  /** Ends the run and closes the log with run.end. Resolves with the run's summary. */
  stop(): Promise<RunSummary>
}

const startingSchema = z.object({
  /** Of the lab's `of` processes: how many have an interpreter, and how many have run for the first time. */
  made: z.number(),
  started: z.number(),
  of: z.number(),
})
export type StartCounts = z.infer<typeof startingSchema>

/** A moment of a run, with everything that leads to it. */
const placeSchema = z.object({
  t: z.number(),
  /** Stop right after the step that logs this event. If absent, include everything that happened at `t`. */
  seq: z.optional(z.int()),
  /** All commands from the beginning of the run to this moment. */
  commands: z.array(timedCommandSchema),
  /** How many events of this log the sender already has. It receives only later ones. */
  known: z.int(),
})
export type TravelTarget = z.infer<typeof placeSchema>

export interface RunListener {
  /** Reports the progress of starting the lab's services. */
  starting?(starting: StartCounts): void
  /**
   * Called before any event if the run was given a checkpoint. With null, the events up to the checkpoint will not be
   * delivered. Otherwise the run starts from the beginning.
   */
  resumed?(refusal: Refusal | null): void
  /** Delivers events in order and without gaps, at most one batch per frame. */
  events(events: LabEvent[]): void
  clock(clock: ClockState): void
  /**
   * The run has reached the moment that `goTo` named. `events` is the length of its log there. Earlier messages belong
   * to the abandoned run. The clock follows.
   */
  returned?(events: number): void
  /** Data and events for a connection from outside the lab, which a `socket` command opened (SPEC H1). */
  socket?(socket: number, news: SocketNews): void
  /** Called once, after the last event. */
  ended(summary: RunSummary): void
}

const clockStateSchema = z.object({
  now: z.number(),
  steps: z.number(),
  pace: paceSchema,
  /** True if nothing will happen until a command arrives. */
  idle: z.boolean(),
  /** What the last single step did, in words; '' if nothing was left to do. Absent while time runs by itself. */
  did: z.optional(z.string()),
  /** The event at which the run paused itself. Absent once time runs again. */
  stoppedAt: z.optional(z.int()),
  /** The lab stands still, because checks are using its interpreters (SPEC K45). */
  isLent: z.optional(z.boolean()),
})
export type ClockState = z.infer<typeof clockStateSchema>

const runSummarySchema = z.object({
  runId: z.string(),
  hash: z.string(),
  events: z.number(),
  virtualNs: z.number(),
  wallMs: z.number(),
  reason: z.string(),
  detail: z.string(),
  /** What a replay needs besides the request. */
  commands: z.array(timedCommandSchema),
})
export type RunSummary = z.infer<typeof runSummarySchema>

export interface CheckListener {
  /** Tells the runtime that nobody wants the verdict any more. Whatever the call then returns has no meaning. */
  signal?: AbortSignal
  starting?(starting: StartCounts): void
  result(result: CheckResult): void
  /** The log of one check's world, for the timeline. */
  log(id: string, seed: number, events: LabEvent[]): void
  /**
   * After collection: the number of checks times seeds, and the list of them in the order of the verdict. `all`: if the
   * request has `names`, the list without that choice.
   */
  collected?(count: number, planned?: PlannedCheck[], all?: PlannedCheck[]): void
}

export interface BisectListener {
  /** How many runs the search has made so far. */
  tried?(runs: number): void
  /** Cancels the search. */
  signal?: AbortSignal
}

export interface SwarmListener {
  news(news: SwarmNews): void
  /** Cancels the task. */
  signal?: AbortSignal
}

export interface ExecRequest {
  argv: string[]
  files: Files
  cwd: string
  env: Record<string, string>
  seed: number
  epoch: number
  packages?: Packages
  older?: string[]
  pins?: Pins
}
export interface ExecResult {
  code: number
  detail: string
}

/** Messages into the worker. Each carries the id of its run; messages of an earlier run are dropped. */
export const hostMessageSchema = z.discriminatedUnion('type', [
  /** `returns`: the page may ask to return to earlier moments, so the engine keeps what that needs. */
  z.object({
    type: z.literal('start'),
    request: runRequestSchema,
    hasWorld: z.boolean(),
    returns: z.optional(z.boolean()),
    /** The parts of a checkpoint to continue from, with their numbers. */
    from: z.optional(z.array(z.tuple([z.int(), z.custom<Blob>((value) => value instanceof Blob)]))),
  }),
  /** The engine's share of the memory (SPEC K44). */
  z.object({ type: z.literal('budget'), runId: z.string(), bytes: z.number() }),
  z.object({ type: z.literal('save'), runId: z.string(), afresh: z.boolean() }),
  /** The answer to each `saved-part`. */
  z.object({ type: z.literal('kept'), runId: z.string() }),
  z.object({ type: z.literal('command'), runId: z.string(), command: worldCommandSchema }),
  z.object({ type: z.literal('pace'), runId: z.string(), pace: paceSchema }),
  z.object({ type: z.literal('step'), runId: z.string(), toEvent: z.optional(z.boolean()) }),
  z.object({ type: z.literal('stopAt'), runId: z.string(), stop: z.nullable(stopSchema) }),
  z.object({ type: z.literal('unattended'), runId: z.string(), isUnattended: z.boolean() }),
  z.object({ type: z.literal('goto'), runId: z.string(), place: placeSchema }),
  /** The answer, `inspected`, has the same `id`. */
  z.object({
    type: z.literal('inspect'),
    runId: z.string(),
    id: z.int(),
    process: z.string(),
    table: tableChoiceSchema,
  }),
  z.object({ type: z.literal('stop'), runId: z.string() }),
  z.object({
    type: z.literal('check'),
    runId: z.string(),
    request: checkRequestSchema,
    hasWorld: z.boolean(),
    /** Several engines share the checks: each asks for its next one, and boots the lab with `seed` before the first. */
    shared: z.optional(z.object({ seed: z.int() })),
  }),
  /** The answer to `next`: the index of a collected check, or null if none is left for this engine. */
  z.object({ type: z.literal('next'), runId: z.string(), place: z.nullable(z.int()) }),
  z.extend(bisectRequestSchema, { type: z.literal('bisect'), runId: z.string(), hasWorld: z.boolean() }),
  z.extend(swarmRequestSchema, { type: z.literal('swarm'), runId: z.string(), hasWorld: z.boolean() }),
  /** The answer is `probed` if there is a probe, and `recorded` otherwise. */
  z.extend(recordRequestSchema, {
    type: z.literal('record'),
    runId: z.string(),
    hasWorld: z.boolean(),
    probe: z.optional(probeSchema),
  }),
  /** The debugger has closed, so no probe will follow. */
  z.object({ type: z.literal('dropRecording'), runId: z.string() }),
  /** Cancels a `bisect`, a `swarm`, a `record` or a shared `check`. */
  z.object({ type: z.literal('cancel'), runId: z.string() }),
  /** Answered like `exec`, and can be cancelled. */
  z.extend(pytestRequestSchema, { type: z.literal('pytest'), runId: z.string(), hasWorld: z.boolean() }),
  z.object({
    type: z.literal('exec'),
    runId: z.string(),
    argv: z.array(z.string()),
    cwd: z.string(),
    seed: z.int(),
    epoch: z.number(),
    files: filesSchema,
    env: z.record(z.string(), z.string()),
    packages: z.optional(z.record(z.string(), bytes)),
    older: z.optional(z.array(z.string())),
    pins: z.optional(
      z.object({
        replacing: z.record(z.string(), z.string()),
        needed: z.array(z.string()),
        hints: z.record(z.string(), z.string()),
      }),
    ),
  }),
  z.object({ type: z.literal('ping'), runId: z.string(), nonce: z.number() }),
  z.object({
    type: z.literal('world'),
    runId: z.string(),
    id: z.number(),
    response: z.nullable(
      z.object({
        status: z.number(),
        statusText: z.string(),
        headers: z.array(z.tuple([z.string(), z.string()])),
        body: bytes,
        delay: z.number(),
        stream: z.optional(
          z.object({ parts: z.array(z.tuple([z.number(), z.number()])), end: z.number(), breaks: z.boolean() }),
        ),
        state: z.optional(z.string()),
      }),
    ),
    error: z.optional(z.string()),
  }),
])
export type HostMessage = z.infer<typeof hostMessageSchema>

/** Messages from the worker. */
export const engineMessageSchema = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('progress'),
    runId: z.string(),
    phase: z.enum(['download', 'compile', 'restore', 'cold-boot', 'ready']),
    loaded: z.number(),
    total: z.number(),
  }),
  z.object({ type: z.literal('starting'), runId: z.string(), starting: startingSchema }),
  z.object({ type: z.literal('started'), runId: z.string() }),
  z.object({ type: z.literal('inspected'), runId: z.string(), id: z.int(), inspection: inspectionSchema }),
  z.object({ type: z.literal('events'), runId: z.string(), events: z.array(labEventSchema) }),
  z.object({ type: z.literal('clock'), runId: z.string(), clock: clockStateSchema }),
  z.object({ type: z.literal('returned'), runId: z.string(), events: z.int() }),
  z.object({ type: z.literal('resumed'), runId: z.string(), refusal: z.nullable(refusalSchema) }),
  /** The answers to `save`: the new parts, not yet compressed, and then `saved` or `unsaved`. */
  z.object({ type: z.literal('saved-part'), runId: z.string(), id: z.int(), bytes }),
  z.object({ type: z.literal('saved'), runId: z.string(), now: z.number(), events: z.int(), parts: z.array(z.int()) }),
  z.object({ type: z.literal('unsaved'), runId: z.string(), reason: z.string() }),
  z.object({ type: z.literal('socket'), runId: z.string(), socket: z.number(), news: socketNewsSchema }),
  z.object({ type: z.literal('ended'), runId: z.string(), summary: runSummarySchema }),
  z.object({
    type: z.literal('collected'),
    runId: z.string(),
    count: z.number(),
    planned: z.optional(z.array(plannedCheckSchema)),
    all: z.optional(z.array(plannedCheckSchema)),
  }),
  z.object({ type: z.literal('next'), runId: z.string(), neededBytes: z.optional(z.number()) }),
  z.object({ type: z.literal('result'), runId: z.string(), result: checkResultSchema }),
  z.object({
    type: z.literal('log'),
    runId: z.string(),
    id: z.string(),
    seed: z.number(),
    events: z.array(labEventSchema),
  }),
  z.object({
    type: z.literal('verdict'),
    runId: z.string(),
    points: z.number(),
    pointsMax: z.number(),
    error: z.string(),
  }),
  z.object({ type: z.literal('tried'), runId: z.string(), runs: z.int() }),
  z.object({ type: z.literal('bisected'), runId: z.string(), found: z.nullable(pointOfNoReturnSchema) }),
  z.object({ type: z.literal('recorded'), runId: z.string(), recording: z.nullable(recordingSchema) }),
  z.object({ type: z.literal('probed'), runId: z.string(), probed: probeResultSchema }),
  /** The answers to `swarm`: its news, and then its end. */
  z.object({ type: z.literal('swarming'), runId: z.string(), news: swarmNewsSchema }),
  z.object({ type: z.literal('swarmed'), runId: z.string() }),
  z.object({ type: z.literal('output'), runId: z.string(), stream: z.enum(['stdout', 'stderr']), text: z.string() }),
  z.object({ type: z.literal('exited'), runId: z.string(), code: z.number(), detail: z.string() }),
  z.object({ type: z.literal('pong'), runId: z.string(), nonce: z.number() }),
  z.object({
    type: z.literal('world'),
    runId: z.string(),
    request: z.object({
      id: z.number(),
      method: z.string(),
      url: z.string(),
      headers: z.array(z.tuple([z.string(), z.string()])),
      body: bytes,
      run: z.optional(
        z.object({
          request: z.number(),
          now: z.number(),
          epoch: z.number(),
          state: z.nullable(z.string()),
          hangUps: z.array(z.tuple([z.number(), z.number()])),
        }),
      ),
    }),
  }),
  /** The engine itself failed. It sends nothing more for this run. */
  z.object({ type: z.literal('failed'), runId: z.string(), message: z.string() }),
  /** A program imports a rarely used package, so the engine needs the archive that contains it: a file of the image. */
  z.object({ type: z.literal('rare'), runId: z.string(), archive: z.string() }),
  /** A snapshot made by this engine. The page stores it for the next start. */
  z.object({ type: z.literal('snapshot'), runId: z.string(), bytes: bytes }),
])
export type EngineMessage = z.infer<typeof engineMessageSchema>
