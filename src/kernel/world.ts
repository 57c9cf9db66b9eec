import type { ControlPlane, Unsettled } from '../contract/cluster.ts'
import type { TimedCommand, WorldCommand } from '../contract/commands.ts'
import { LOG_FORMAT, type LabEvent } from '../contract/events.ts'
import { formatThousands } from '../contract/limits.ts'
import type { FileViews, Process, ProcessFactory } from '../contract/process.ts'
import type { SocketNews } from '../contract/sockets.ts'
import type { Ns } from '../lib/time.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'
import { checkTriggers } from './faults/fault-triggers.ts'
import { restoreCheckpoint, takeCheckpoint, type Checkpoint } from './checkpoint.ts'
import { clusterHost } from './cluster/host.ts'
import { applyCommand } from './commands.ts'
import { startDependents } from './depends-on.ts'
import { dispatch } from './dispatch.ts'
import { listLimitWarnings } from './function-environments.ts'
import { emit, type Kernel, type WorldRequest } from './kernel.ts'
import { create, newProcesses } from './lifecycle.ts'
import { Log, type LogMark } from './log.ts'
import { flushPendingOutput } from './output-rate-limit.ts'
import { pop } from '../lib/priority-queue.ts'
import { createInitialVolumes, withVolumeFiles } from './volumes.ts'
import type { KernelEvent, State } from './state.ts'
import { describeKernelEvent } from './describe-event.ts'

export interface WorldOptions {
  request: WorldRequest
  factory: ProcessFactory
  outside?: OutsideWorld
  /** Needed if the lab has a cluster. */
  controlPlane?: ControlPlane | undefined
  /** Called at once for each event appended to the log. */
  onEvents?: (event: LabEvent) => void
  /** Called with the lab's data and events for connections from outside (SPEC H1). */
  onSocket?: (socket: number, news: SocketNews) => void
}

export interface Budget {
  /** The most kernel events to run. */
  steps?: number
  /** Called before every step. If it returns true, the call ends. */
  stop?: () => boolean
}

export interface ProcessView {
  service: string
  running: boolean
  /** The process has ended, and its service's `restart` policy will start it again. */
  restarting: boolean
  ready: boolean
  healthy: boolean | null
  generation: number
  exitCode: number | null
}

/** One run of a lab: boot it, let time pass, apply commands, read the log. */
export class World {
  readonly log: Log
  #k: Kernel
  /** Set while the world waits for a process or the outside world. Virtual time stands still, and commands wait. */
  #busy = false
  #deferred: WorldCommand[] = []
  /** The recording to replay, each command at its moment. */
  #recording: readonly TimedCommand[]

  constructor(options: WorldOptions) {
    this.log = new Log(options.onEvents)
    const { request, factory, outside, onSocket } = options
    this.#k = {
      state: firstState(request),
      request,
      log: this.log,
      factory,
      outside,
      onSocket,
      onBody: undefined,
      handles: [],
    }
    if (request.lab.cluster) {
      if (!options.controlPlane) throw new Error('a lab with a cluster needs a control plane')
      this.#k.cluster = { plane: options.controlPlane, host: clusterHost(this.#k) }
    }
    this.#recording = request.commands
    this.#k.state.processes = newProcesses(this.#k)
    this.#k.handles.push(...this.#k.state.processes.map(() => null))
  }

  get now(): Ns {
    return this.#k.state.now
  }
  get steps(): number {
    return this.#k.state.steps
  }
  get ended(): { reason: string; detail: string } | null {
    return this.#k.state.ended
  }

  /** From now on, passes on the complete answer to an `http` command if the log has only the beginning. */
  hearBodies(listener: (request: string, text: string) => void): void {
    this.#k.onBody = listener
  }

  /** [G40] From now on, passes on what the programs' own code does. Only a restored checkpoint ends their reports. */
  observe(observer: Kernel['observer'], sparesAt?: Ns): void {
    this.#k.sparesAt = sparesAt
    this.#k.observer = observer
  }

  /** Creates the processes and schedules the start of those that wait for no other. */
  boot(): void | Promise<void> {
    const { seed, epoch, lab } = this.#k.request
    emit(this.#k, 'run.start', '', { seed, epoch, lab: lab.name, format: LOG_FORMAT })
    for (const text of [...(lab.notes ?? []), ...listLimitWarnings(lab)]) emit(this.#k, 'note', '', { text })
    return this.#createFrom(0)
  }

  get machinesDiffer(): boolean | undefined {
    return this.#k.request.machinesDiffer
  }

  /** When the next event happens; null if nothing will happen without a command. */
  nextTime(): Ns | null {
    const queued = this.#nextQueued()
    const command = this.#nextReplayed()
    if (command === undefined) return queued
    const t = Math.max(this.now, command.t)
    return queued === null ? t : Math.min(queued, t)
  }

  /** Describes the next step; '' if nothing is left to do. */
  nextInWords(): string {
    const next = this.upcoming()
    return next === null ? '' : describeKernelEvent(this.#k, next)
  }

  /** The kernel event that `step` would run; null if nothing will happen without a command. */
  upcoming(): Readonly<KernelEvent> | null {
    const next = this.#earliest()
    if (next === null) return null
    return next.p < 0 ? (this.#k.state.queue[0] ?? null) : this.#wakeOf(next)
  }

  /** The kernel's whole state, read-only. */
  get state(): Readonly<State> {
    return this.#k.state
  }

  /** The live processes, by their index in the state. */
  get handles(): readonly (Process | null)[] {
    return this.#k.handles
  }
  get factory(): ProcessFactory {
    return this.#k.factory
  }

  /** Joins the `own` files of the process with this index and those of its volumes. */
  withVolumeFiles(p: number, own: FileViews): FileViews {
    return withVolumeFiles(this.#k, p, own)
  }

  /** Instead of `boot`: continues from a moment that another world has reached with the same request (SPEC C5). */
  adopt(state: State, log: LogMark, handles: readonly (Process | null)[]): void {
    this.#k.state = { ...state, replayed: state.recorded.length }
    this.#k.handles.splice(0, Infinity, ...handles)
    this.log.rewind(log)
  }

  /** Runs one kernel event and its consequences. */
  step(): void | Promise<void> {
    if (this.#busy) throw new Error('a step is under way: await it before the next')
    this.#replay(Infinity)
    const { state, request } = this.#k
    if (state.now >= request.limits.virtualTime && this.log.length >= (request.limits.stoppedAfter ?? Infinity))
      this.stop()
    if (this.ended) return
    const event = this.#take()
    if (event === null) return
    if (event.t > request.limits.virtualTime) {
      state.now = Math.max(state.now, request.limits.virtualTime)
      this.#endOfTime()
      return
    }
    state.stepsAtInstant = event.t > state.now ? 1 : state.stepsAtInstant + 1
    state.now = Math.max(state.now, event.t)
    state.steps++
    const done = dispatch(this.#k, event)
    if (done) return this.#await(done)
    this.#settle()
  }

  /**
   * Runs everything that happens up to `t`, then sets the clock to `t`. With Infinity, runs until nothing is left to
   * happen.
   */
  async runUntil(t: Ns, budget: Budget = {}): Promise<'time' | 'idle' | 'budget' | 'ended'> {
    let left = budget.steps ?? Infinity
    for (;;) {
      this.#replay(t)
      if (this.ended) return 'ended'
      const next = this.#nextQueued()
      if (next === null || next > t) break
      if (left-- <= 0 || budget.stop?.()) return 'budget'
      const pending = this.step()
      if (pending) await pending
    }
    this.#advanceTo(t)
    if (this.ended) return 'ended'
    return this.nextTime() === null ? 'idle' : 'time'
  }

  /** Applies a command now, or right after the current step if one is awaited. */
  apply(command: WorldCommand): void {
    if (this.ended) return
    if (this.#busy) this.#deferred.push(command)
    else applyCommand(this.#k, command)
  }

  /** The commands so far with their moments. A replay needs them besides the request. */
  recorded(): TimedCommand[] {
    return [...this.#k.state.recorded]
  }

  /** The recorded commands whose moments have not come yet. */
  stillToReplay(): TimedCommand[] {
    return this.#recording.slice(this.#k.state.replayed)
  }

  /** Drops the events that the log has so far but keeps their hash. For a run whose log is read as it grows. */
  forget(): void {
    this.log.letGo(this.#k.state.watched)
  }

  /**
   * Takes a checkpoint. One taken before `boot` holds the very beginning of the run: restore it, then boot again.
   * `earlier`: see Process.checkpoint.
   */
  checkpoint(earlier?: Checkpoint): Checkpoint | null {
    return this.#busy ? null : takeCheckpoint(this.#k, earlier)
  }

  /**
   * Restores a checkpoint. `commands` is a recording from the beginning of the run; the commands after this moment are
   * replayed.
   */
  restore(
    checkpoint: Checkpoint,
    options: { seed?: number; commands?: readonly TimedCommand[] } = {},
  ): void | Promise<void> {
    if (this.#busy) throw new Error('a step is under way: await it before going back')
    const pending = restoreCheckpoint(this.#k, checkpoint, options.seed)
    if (options.commands !== undefined) {
      this.#recording = options.commands
      this.#k.state.replayed = this.#k.state.recorded.length
    }
    return pending && this.#await(pending)
  }

  /** Closes the log. The processes stay as they are, so that a checkpoint can be restored; `dispose` releases them. */
  end(reason: string, detail: string): void {
    if (this.ended) return
    for (const process of this.#k.state.processes) flushPendingOutput(this.#k, process)
    this.#k.state.ended = { reason, detail }
    emit(this.#k, 'run.end', '', { reason, detail })
  }

  /** Releases the resources of all processes. Nothing runs in this world afterwards. */
  dispose(): void {
    this.end('disposed', 'the world was let go')
    this.releaseProcesses()
  }

  /** Nothing can run afterwards, until a checkpoint is restored. */
  releaseProcesses(): void {
    this.#k.handles.forEach((handle, p) => {
      handle?.kill()
      this.#k.handles[p] = null
    })
  }

  process(name: string): ProcessView | undefined {
    const process = this.#k.state.processes.find((p) => p.name === name)
    if (!process) return undefined
    const { service, restarting, ready, healthy, generation, exitCode } = process
    return { service, running: process.phase === 'running', restarting, ready, healthy, generation, exitCode }
  }

  /** The processes of the lab's services, without pods and the environments of functions, which come and go. */
  processes(): string[] {
    return this.#k.state.processes.filter(({ execution, pod }) => !execution && !pod).map(({ name }) => name)
  }

  /** The pods that the lab's cluster has now. */
  pods(): string[] {
    return this.#k.state.processes.filter(({ pod }) => pod && !pod.isRemoved).map(({ name }) => name)
  }

  /** What keeps the lab's cluster, or one of its workloads, from being rolled out; null if nothing does. */
  unsettled(workload?: string): Unsettled | null {
    const { cluster } = this.#k
    return cluster?.plane.unsettled(cluster.host, workload) ?? null
  }

  #createFrom(p: number): void | Promise<void> {
    for (let at = p; at < this.#k.state.processes.length; at++) {
      const pending = create(this.#k, at)
      if (pending) return this.#await(pending.then(() => this.#createFrom(at + 1)))
    }
    startDependents(this.#k)
    this.#k.cluster?.plane.boot(this.#k.cluster.host)
  }

  async #await(pending: Promise<void>): Promise<void> {
    this.#busy = true
    try {
      await pending
    } finally {
      this.#busy = false
    }
    this.#settle()
    for (const command of this.#deferred.splice(0)) this.apply(command)
  }

  /** The earliest event among the queue and the processes' own deadlines, by (t, seq). */
  #earliest(): { t: Ns; seq: number; p: number } | null {
    const { queue, processes } = this.#k.state
    const head = queue[0]
    let t = head?.t ?? Infinity
    let seq = head?.seq ?? Infinity
    let p = -1
    for (let i = 0; i < processes.length; i++) {
      const wake = processes[i]?.wake
      if (wake && (wake.t < t || (wake.t === t && wake.seq < seq))) {
        t = wake.t
        seq = wake.seq
        p = i
      }
    }
    return t === Infinity ? null : { t, seq, p }
  }

  #nextQueued(): Ns | null {
    return this.#earliest()?.t ?? null
  }

  #take(): KernelEvent | null {
    const next = this.#earliest()
    if (next === null) return null
    if (next.p < 0) return pop(this.#k.state.queue) ?? null
    return this.#wakeOf(next)
  }

  #wakeOf({ t, seq, p }: { t: Ns; seq: number; p: number }): KernelEvent {
    return { t, seq, kind: 'wake', p, generation: this.#k.state.processes[p]?.generation ?? 0 }
  }

  #nextReplayed(): TimedCommand | undefined {
    return this.#recording[this.#k.state.replayed]
  }

  /**
   * Applies the recorded commands that are due by `t`. A command is due when the clock has reached its time and as many
   * steps have run, or when nothing is left to do before it.
   */
  #replay(t: Ns): void {
    for (;;) {
      const next = this.#nextReplayed()
      if (next === undefined || next.t > t || this.ended) return
      const queued = this.#nextQueued()
      const { state } = this.#k
      if (queued !== null && queued <= next.t && !(state.now >= next.t && state.steps >= next.step)) return
      this.#advanceTo(next.t)
      if (this.ended) return
      state.replayed++
      applyCommand(this.#k, next.command)
    }
  }

  #advanceTo(t: Ns): void {
    const { state, request } = this.#k
    if (!Number.isFinite(t) || t <= state.now) return
    state.now = Math.min(t, Math.max(state.now, request.limits.virtualTime))
    state.stepsAtInstant = 0
    if (t > request.limits.virtualTime) {
      this.#endOfTime()
    }
  }

  /** Ends the run as one that somebody has stopped. */
  stop(): void {
    this.end('stopped', 'the run was stopped')
  }

  #endOfTime(): void {
    const { virtualTime, stoppedAfter } = this.#k.request.limits
    if (stoppedAfter !== undefined) this.stop()
    else this.end('virtual-time', `the run has reached its limit of ${virtualTime / 1e9} virtual seconds`)
  }

  /** At the end of a step, lets faults strike that wait for what has just happened. */
  #settle(): void {
    if (!this.ended) checkTriggers(this.#k)
    this.#checkBounds()
  }

  #checkBounds(): void {
    const { state, request } = this.#k
    if (this.ended) return
    if (this.log.length >= request.limits.events) {
      this.end(
        'events',
        `the run has reached its limit of ${formatThousands(request.limits.events)} events: let less happen in it, or end it earlier`,
      )
    } else if (state.stepsAtInstant >= request.limits.stepsPerInstant) {
      const detail =
        `${state.stepsAtInstant} steps without any time passing; the last process to run was ${state.lastStepped || 'none'}: ` +
        'it keeps waking itself, for example by a loop that awaits nothing that takes time'
      this.end('livelock', detail)
    }
  }
}

function firstState(request: WorldRequest): State {
  return {
    seed: request.seed,
    now: 0,
    steps: 0,
    stepsAtInstant: 0,
    lastStepped: '',
    ended: null,
    nextSeq: 1,
    queue: [],
    streams: {},
    processes: [],
    files: { ...request.files },
    volumes: createInitialVolumes({ request }),
    conns: new Map(),
    nextConn: 1,
    nextQuietConn: -1,
    nextExchange: 1,
    nextPort: 0,
    hosts: { outside: [], callers: [], turn: {} },
    faults: [],
    nextLookup: 1,
    watched: 0,
    calls: new Map(),
    nextCall: 1,
    sockets: new Map(),
    sqlSessions: [],
    nextSqlSession: 1,
    nextWorldRequest: 1,
    recorded: [],
    replayed: 0,
    abandoned: new Set(),
    unwanted: [],
    samples: [],
    trips: [],
    ...(request.lab.cluster ? { cluster: { data: null, wake: null, disks: {} } } : {}),
  }
}
