import type { Pace, WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { TableChoice } from '../../contract/table-inspection.ts'
import type { RunRequest } from '../../contract/run.ts'
import { isConnectionEvent, matchesBreakpoint, type Stop } from '../../contract/breakpoint.ts'
import type { ClockState, TravelTarget, RunSummary } from '../../contract/runtime.ts'
import type { World } from '../../kernel/index.ts'
import type { MemoryBudget } from '../../process/memory-budget.ts'
import type { EngineHost } from './host.ts'
import { inspect } from './inspect.ts'
import { Loan } from './loan.ts'
import { resume, type Parts } from './saved/resume.ts'
import { Saver } from './saved/saver.ts'
import type { SqliteInspector } from './sqlite/inspector.ts'
import { TimeTravel } from './time-travel.ts'

/** Part of the summary of a run that was stopped because a check needed its memory. */
const MADE_ROOM = { reason: 'made-room', detail: 'the checks needed its memory' }

/** Milliseconds of work between two moments at which messages are handled. */
const SLICE = 8
/** Milliseconds between two clock messages while time runs. */
const FRAME = 33
/**
 * A run that only goes forward is a sitting. It lasts for hours, and the page draws after each message. So its news are
 * collected for this many ms.
 */
const SITTING_FRAME = 250
/** The same for any paced run while nobody attends to the page. */
const UNATTENDED_FRAME = 1000
/**
 * A lab that is at most this many ms behind the wall clock catches up. Beyond that, time continues from where it is.
 */
const MAX_LAG = 250
/**
 * The speed, relative to the wall clock, of a lab that is catching up with the date. It is low, so that timeouts do not
 * all expire at once.
 */
const CATCHING_UP = 2
/** Timers are only this exact (ms). A shorter wait is replaced by handling messages. */
const MIN_SLEEP_MS = 1.5
/** The most steps until the next event. A program that only wakes itself never logs one. */
const MAX_STEPS_PER_EVENT = 10_000
/**
 * The most virtual time in one slice at "as fast as possible", so that a lab with a heartbeat can still be controlled.
 */
const MAX_SLICE_NS = 16e9
/** For this many ms after a command or the start of a service, somebody is presumably waiting for the result. */
const AWAITED = 250
/** For this many ms after a check, a lab leaves its interpreters to the next one, unless somebody wants it to act. */
const NEXT_CHECK = 500

/** Runs a lab that somebody watches. It paces virtual time by the wall clock and applies commands between two steps. */
export class LiveRun {
  readonly id: string
  /** Null for a run that cannot return to a moment, such as a sitting. */
  readonly loan: Loan | null
  readonly #request: RunRequest
  readonly #world: World
  readonly #saver: Saver
  readonly #host: EngineHost
  readonly #realNow: () => number
  readonly #startedAt: number
  /** The run's limit of virtual time in ns. */
  readonly #limit: number
  #pace: Pace
  /** The moment at which the pace was set, in virtual ns and wall ms. */
  #anchor: { virtual: number; wall: number }
  /** The wall time (ms) of virtual time 0, if the lab keeps to the date. */
  #zero: number | null = null
  /** Actions that wait for the end of a step: commands, inspections, and returns to another moment. */
  #acts: (() => void | Promise<void>)[] = []
  readonly #timeTravel: TimeTravel | null
  /** The listener has received all events before this one. */
  #told = 0
  /** Requested single steps. true: run to the next event. */
  #singleSteps: boolean[] = []
  #stop: Stop | null = null
  /** The event that matched `#stop`. Nothing happens after it until the pace is set again. */
  #stoppedAt: number | undefined
  /** What the last single step did; undefined while time runs by itself. */
  #did: string | undefined
  /** The last event that does not merely concern a connection. */
  #lastTelling = -1
  #stopping = false
  #makesRoom = false
  #isLent = false
  #events: LabEvent[] = []
  #clockSent = ''
  #clockSentAt = -Infinity
  readonly #collects: boolean
  #isUnattended = false
  /** A command is among the events that the listener has not received. */
  #isUrgent = false
  #awaitedUntil = 0
  #wake: () => void = () => {}

  /** `budget`: for the checkpoints, if the run can return to earlier moments. */
  constructor(
    request: RunRequest,
    makeWorld: (onEvents: (event: LabEvent) => void) => World,
    host: EngineHost,
    realNow: () => number,
    budget?: MemoryBudget,
  ) {
    this.id = request.runId
    this.#request = request
    this.#host = host
    this.#realNow = realNow
    this.#startedAt = realNow()
    this.#limit = request.limits.virtualTime
    this.#pace = request.startsPaused ? { mode: 'paused' } : { mode: 'paced', speed: 1 }
    this.#collects = request.forwardOnly === true
    this.#anchor = { virtual: 0, wall: this.#startedAt }
    this.#world = makeWorld((event) => {
      if (event.seq >= this.#told) this.#events.push(event)
      if (event.kind === 'command') this.#isUrgent = true
      if (event.kind === 'command' || event.kind === 'process.ready') this.#awaitedUntil = realNow() + AWAITED
      if (!isConnectionEvent(event)) this.#lastTelling = event.seq
      if (this.#stopsAt(event)) this.#stoppedAt ??= event.seq
    })
    this.#timeTravel = budget ? new TimeTravel(this.#world, realNow, budget) : null
    this.loan = budget ? new Loan(() => this.#wake()) : null
    this.#saver = new Saver(this.#world, request, (message) => {
      // The listener stores its log and its clock with the checkpoint, so neither may be behind it.
      if (message.type === 'saved') {
        this.#flush()
        this.#tellClock()
      }
      host.post(message)
    })
  }

  #stopsAt(event: LabEvent): boolean {
    const { mode } = this.#pace
    if (this.isReturning || mode === 'paused') return false
    // A replay or an experiment runs to its end, whichever breakpoints were set on the way.
    if (event.kind === 'process.breakpoint' && (mode === 'paced' || mode === 'max')) return true
    return this.#stop !== null && matchesBreakpoint(event, this.#stop)
  }

  /** Whether the run is replaying events that have already happened. */
  get isReturning(): boolean {
    return this.#timeTravel?.isReturning ?? false
  }

  /** Identifies everything that has happened so far. */
  get history(): string {
    return this.#world.log.hash()
  }

  command(command: WorldCommand): void {
    this.#act(() => this.#world.apply(command))
  }

  goTo(place: TravelTarget): void {
    this.#act(() => this.#goTo(place))
  }

  inspect(id: number, process: string, table: TableChoice, sqlite: SqliteInspector): void {
    this.#act(async () => {
      const inspection = await inspect(this.#world, sqlite, process, table)
      this.#host.post({ type: 'inspected', runId: this.id, id, inspection })
    })
  }

  #act(act: () => void | Promise<void>): void {
    this.#acts.push(act)
    this.#wake()
  }

  pace(pace: Pace): void {
    this.#pace = pace
    if (pace.mode !== 'paused') this.#did = this.#stoppedAt = undefined
    const since = pace.mode === 'paced' ? pace.since : undefined
    // Date.now is the lab's own clock here (src/process/virtual-clocks.ts). This is the date at which `realNow` was 0.
    this.#zero = since === undefined ? null : since - performance.timeOrigin
    this.#anchorHere()
    this.#wake()
  }

  singleStep(toEvent = false): void {
    this.#singleSteps.push(toEvent)
    this.#wake()
  }

  stopAt(stop: Stop | null): void {
    this.#stop = stop
  }

  setUnattended(isUnattended: boolean): void {
    this.#isUnattended = isUnattended
    this.#wake()
  }

  /** Called once the run has ended, however it did. */
  dispose(): void {
    this.#timeTravel?.dispose()
    this.loan?.grant()
  }

  stop(): void {
    this.#stopping = true
    this.#wake()
  }

  save(afresh: boolean): void {
    this.#saver.want(afresh)
    this.#wake()
  }

  kept(): void {
    this.#saver.kept()
    this.#wake()
  }

  /**
   * Boots the lab, or continues from a stored checkpoint, and runs it until it ends. Resolves with the summary after
   * the whole log was sent.
   */
  async run(from?: Parts): Promise<RunSummary> {
    const world = this.#world
    this.#timeTravel?.begin()
    if (from === undefined || !(await this.#resume(from))) await world.boot()
    this.#anchorHere()
    this.#host.post({ type: 'started', runId: this.id })
    while (!world.ended) {
      const begun = this.#realNow()
      await this.#slice()
      const quiet = this.#quietMs()
      if (quiet === 0) this.#flush()
      this.#timeTravel?.worked(this.#realNow() - begun, begun < this.#awaitedUntil)
      if (this.loan?.isWanted && !this.#stopping && !world.ended) await this.#lend(this.loan)
      if (this.#stopping) world.stop()
      if (!world.ended) await (this.#saveSome() ? this.#host.turn() : this.#rest(quiet))
    }
    this.#saver.cancel()
    this.#flush()
    this.#tellClock()
    const summary = this.#summary()
    world.dispose()
    return this.#makesRoom ? { ...summary, ...MADE_ROOM } : summary
  }

  /** [K45] Stands still while checks use the interpreters, and then continues where it was. Commands wait meanwhile. */
  async #lend(loan: Loan): Promise<void> {
    this.#flush()
    const comeBack = this.#timeTravel!.suspend()
    if (comeBack === null) {
      this.#makesRoom = this.#stopping = true
      return
    }
    this.#isLent = true
    this.#tellClock()
    loan.grant()
    while (loan.isWanted && !this.#stopping) {
      await this.#sleep(Infinity)
      if (!loan.isWanted && this.#acts.length === 0) await this.#sleep(NEXT_CHECK)
    }
    this.#isLent = false
    if (this.#stopping) return
    loan.recall()
    this.#told = this.#world.log.length
    await comeBack(() => (this.#stopping ? null : this.#host.turn()))
    this.#told = 0
    this.#anchorHere()
  }

  async #resume(from: Parts): Promise<boolean> {
    const refusal = await resume(this.#world, this.#request, from)
    this.#host.post({ type: 'resumed', runId: this.id, refusal })
    return refusal === null
  }

  /** Commands come before the work on a checkpoint. */
  #saveSome(): boolean {
    return this.#acts.length === 0 && this.#saver.work()
  }

  async #slice(): Promise<void> {
    const world = this.#world
    await this.#beforeCommands()
    while (this.#acts.length > 0) await this.#acts.shift()!()
    for (const toEvent of this.#singleSteps.splice(0)) await this.#step(toEvent)
    const begun = this.#realNow()
    const stop = () =>
      this.#stoppedAt !== undefined || this.#realNow() - begun > SLICE || this.#acts.length > 0 || this.#stopping
    const pace = this.#pace
    if (pace.mode === 'paced') await this.#follow(pace.speed, stop)
    else if (pace.mode === 'max') await this.#race(stop)
    else if (pace.mode === 'finish') await world.runUntil(this.#limit + 1, { stop })
    else if (pace.mode === 'until') await this.#reach(pace.t, stop)
    if (this.#stoppedAt !== undefined) this.#pace = { mode: 'paused' }
  }

  async #step(toEvent: boolean): Promise<void> {
    const world = this.#world
    const last = this.#lastTelling
    this.#stoppedAt = undefined
    for (let left = toEvent ? MAX_STEPS_PER_EVENT : 1; left > 0 && !world.ended && this.#lastTelling === last; left--) {
      this.#did = world.nextInWords()
      await world.step()
      if (this.#did === '') return
    }
  }

  /** Runs everything that was due before a command arrived, so that the command applies to its own moment. */
  async #beforeCommands(): Promise<void> {
    if (this.#pace.mode !== 'paced' || this.#acts.length === 0 || this.#singleSteps.length > 0) return
    const begun = this.#realNow()
    await this.#world.runUntil(this.#followed(this.#pace.speed), {
      stop: () => this.#stoppedAt !== undefined || this.#realNow() - begun > SLICE,
    })
  }

  /** Returns to a moment of this log, or of another one with the same beginning. */
  async #goTo(place: TravelTarget): Promise<void> {
    if (this.#timeTravel === null) return
    this.#flush()
    this.#told = place.known
    await this.#timeTravel.goTo(place, () => (this.#stopping ? null : this.#host.turn()))
    this.#told = 0
    this.#did = this.#stoppedAt = undefined
    if (this.#pace.mode === 'until' || this.#pace.mode === 'finish') this.#pace = { mode: 'paused' }
    this.#anchorHere()
    this.#host.post({ type: 'returned', runId: this.id, events: this.#world.log.length })
    this.#flush()
    this.#clockSent = ''
    this.#tellClock()
    // Connections from outside are closed, because their other ends did not go back in time.
    for (const socket of [...this.#world.state.sockets.keys()])
      this.#world.apply({ type: 'socket', socket, act: { kind: 'reset' } })
  }

  /** Runs to a moment and stops there: everything at that moment has happened, and nothing after it. */
  async #reach(t: number, stop: () => boolean): Promise<void> {
    const result = await this.#world.runUntil(t, { stop })
    if (result !== 'budget' && this.#pace.mode === 'until') this.#pace = { mode: 'paused' }
  }

  /** Lets virtual time follow the wall clock. */
  async #follow(speed: number, stop: () => boolean): Promise<void> {
    const result = await this.#world.runUntil(this.#followed(speed), { stop })
    // A busy lab that is far behind the wall clock continues from here instead of racing to catch up.
    if (result === 'budget' && this.#followed(speed) - this.#world.now > MAX_LAG * 1e6 * speed) this.#anchorHere()
  }

  /** Runs from event to event, but never beyond the last one: the clock of an idle lab stands still. */
  async #race(stop: () => boolean): Promise<void> {
    const world = this.#world
    // The next event always runs, however far away it is. The last retry of a connection may be minutes away.
    const furthest = Math.max(world.now + MAX_SLICE_NS, world.nextTime() ?? 0)
    while (!world.ended && !stop()) {
      const next = world.nextTime()
      if (next === null || next > furthest) return
      await world.runUntil(next, { stop })
    }
  }

  #followed(speed: number): number {
    const passed = (this.#realNow() - this.#anchor.wall) * 1e6 * speed
    if (this.#zero === null) return Math.round(this.#anchor.virtual + passed)
    return Math.round(
      Math.min((this.#realNow() - this.#zero) * 1e6 * speed, this.#anchor.virtual + passed * CATCHING_UP),
    )
  }

  /**
   * For how many more ms the listener hears nothing. A command is told at once, because the page stores it only then.
   */
  #quietMs(): number {
    const batch = this.#isUrgent ? 0 : this.#batchMs()
    return batch === 0 ? 0 : Math.max(0, this.#clockSentAt + batch - this.#realNow())
  }

  /** For how many ms events are collected before they are sent; 0 if they are sent as they happen. */
  #batchMs(): number {
    const { mode } = this.#pace
    if (this.#isUnattended && mode === 'paced') return UNATTENDED_FRAME
    return this.#collects && (mode === 'paced' || mode === 'until') ? SITTING_FRAME : 0
  }

  /** Waits until there is something to do: the next event at this pace, a frame, or a command. */
  async #rest(quiet: number): Promise<void> {
    const awaited = this.#acts.length > 0 || this.#stopping || this.#singleSteps.length > 0 || this.loan?.isWanted
    const ms = awaited ? 0 : Math.min(this.#restMs(), quiet || Infinity)
    if (quiet === 0 && (ms >= MIN_SLEEP_MS || this.#realNow() - this.#clockSentAt >= FRAME)) this.#tellClock()
    return ms < MIN_SLEEP_MS ? this.#host.turn() : this.#sleep(ms)
  }

  async #sleep(ms: number): Promise<void> {
    const sleep = this.#host.sleep(ms)
    this.#wake = sleep.wake
    await sleep.done
    this.#wake = () => {}
  }

  #restMs(): number {
    const pace = this.#pace
    if (pace.mode === 'paused') return Infinity
    if (pace.mode === 'finish' || pace.mode === 'until') return 0
    const next = this.#world.nextTime()
    if (pace.mode === 'max') return next === null ? Infinity : 0
    const due = next === null ? Infinity : (next - this.#followed(pace.speed)) / 1e6 / pace.speed
    return Math.min(Math.max(due, 0), this.#host.frame ?? (this.#batchMs() || FRAME))
  }

  #anchorHere(): void {
    this.#anchor = { virtual: this.#world.now, wall: this.#realNow() }
  }

  #flush(): void {
    if (this.#events.length > 0) {
      this.#host.post({ type: 'events', runId: this.id, events: this.#events })
      this.#events = []
      this.#isUrgent = false
      this.#world.forget()
    }
  }

  #tellClock(): void {
    const clock: ClockState = {
      now: this.#world.now,
      steps: this.#world.steps,
      pace: this.#pace,
      idle: this.#world.nextTime() === null,
      ...(this.#did === undefined ? {} : { did: this.#did }),
      ...(this.#stoppedAt === undefined ? {} : { stoppedAt: this.#stoppedAt }),
      ...(this.#isLent && { isLent: true }),
    }
    const text = JSON.stringify(clock)
    if (text !== this.#clockSent) this.#host.post({ type: 'clock', runId: this.id, clock })
    this.#clockSent = text
    this.#clockSentAt = this.#realNow()
  }

  #summary(): RunSummary {
    const { log, now, ended } = this.#world
    return {
      runId: this.id,
      hash: log.hash(),
      events: log.length,
      virtualNs: now,
      wallMs: this.#realNow() - this.#startedAt,
      reason: ended?.reason ?? '',
      detail: ended?.detail ?? '',
      commands: this.#world.recorded(),
    }
  }
}
