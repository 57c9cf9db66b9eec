import { createStore } from 'zustand/vanilla'
import { MAX_REPORT_LINE_LENGTH, type SittingRecord } from '../../../contract/sitting.ts'
import { UPDATED } from '../../../lib/site-update.ts'
import { MS, SECOND, type Ns } from '../../../lib/time.ts'
import { withManifests } from '../../../course/sitting/cluster.ts'
import { Observations } from '../../../course/sitting/observations.ts'
import type { Plan } from '../../../course/sitting/plan.ts'
import { computeSittingEnd } from '../../../course/sitting/ending.ts'
import { changesCode, getDeployedEdits, explainForbiddenCommand, withScript } from '../../../course/sitting/rules.ts'
import { DEFAULT_EPOCH, computeFileEdits, isSameContent } from '../../shared/stores/contract.ts'
import type { FileEdits, LabEvent, Pace } from '../../shared/stores/contract.ts'
import { onChange } from '../../lab/stores/follow-runs.ts'
import type { Replay } from '../../lab/stores/run/request.ts'
import { isLive, type RunState } from '../../lab/stores/run/state.ts'
import { createRun, type RunControl } from '../../lab/stores/run/index.ts'
import type { WorkspaceStore } from '../../lab/stores/workspace.ts'
import { Checkpoints, type WhyReplayed } from './checkpoints.ts'
import { ASLEEP, computePauseLeft } from './clock.ts'
import { deploy, deployedFiles } from './deploy.ts'
import { listDeployments } from './deployments.ts'
import type { Clock, SittingSnapshot, KeptSitting } from './saved-sitting.ts'
import { listMails } from './mailbox.ts'
import { failureNotice, frozenNotice, replayNotice } from './replay-notice.ts'
import { canWriteReport, type Phase, type SittingState, type SittingStore } from './state.ts'
import { lazyStorage } from './stored-checkpoint.ts'
import { isMachineFailure } from '../../../contract/machine-failure.ts'
import type { SittingPorts } from './ports.ts'

/** The most milliseconds between two saves of the clock. */
const TICK = 500
const REAL_TIME: Pace = { mode: 'paced', speed: 1 }
const NOT_STORED = 'The browser cannot store this sitting, so you will lose it if this tab closes.'
const REPLACED = 'You have begun a new sitting in another tab. Reload this page to open it.'
const ONLY_WHILE_RUNNING = 'You can change the platform only while the clock is running.'

interface Inputs {
  plan: Plan
  storage: KeptSitting
  kept: SittingSnapshot
  workspace: WorkspaceStore
  /** Those of this site. */
  versions: SittingRecord['versions']
  /** Called when the log has reached its end, and the lab has stopped. */
  onEnd(observations: Observations): Promise<void>
}

/**
 * [Z4] A sitting in the page: it keeps the lab's clock to the rules, records what the candidate does, and goes on where
 * a closed tab has left it.
 */
export class Session {
  readonly store: SittingStore
  readonly run: RunControl
  readonly #inputs: Inputs
  readonly #ports: SittingPorts
  /** The run's own actions. Those in its store are replaced by guarded ones. */
  readonly #free: Pick<RunState, 'start' | 'stop' | 'send' | 'setPace'>
  readonly #replay: Replay
  readonly #checkpoints: Checkpoints
  readonly #unsubscribe: (() => void)[]
  #clock: Clock
  #observations: Observations
  /** How many events of the log the observations have. */
  #read = 0
  /** The log of the run before this one. The store has it until the new run has begun. */
  #replaced: readonly LabEvent[] = []
  /** How often in a row the lab has ended by itself, and when it last did. */
  #ends = { count: 0, at: 0 }
  /** Whether the run replaces one that has ended by itself. */
  #isRecovering = false
  /** The ids of the kubectl commands of the last Deploy. No terminal shows their errors. */
  #deploying: readonly string[] = []
  #cancelTick = (): void => {}

  constructor(inputs: Inputs, ports: SittingPorts) {
    const {
      plan,
      kept: { record, clock },
      workspace,
    } = inputs
    this.#inputs = inputs
    this.#ports = ports
    this.#clock = clock
    this.#observations = new Observations(plan)
    this.#replay = {
      files: plan.files,
      epoch: DEFAULT_EPOCH,
      machinesDiffer: plan.machinesDiffer,
      commands: [],
      until: 0,
      forwardOnly: true,
    }
    const storage = lazyStorage(ports.checkpoints)
    this.#checkpoints = new Checkpoints({
      storage: {
        ...storage,
        // The clock is stored first, because a checkpoint that is ahead of it would be refused.
        commit: (...given) => {
          this.#tick()
          return storage.commit(...given)
        },
      },
      sitting: inputs.storage.name,
      runtime: ports.runtime,
      now: ports.now,
      goal: () => this.#state.goal,
      onStart: (from) => this.#explainReplay(from),
      onFailure: (isRefused) => this.store.setState({ notice: failureNotice(isRefused) }),
    })
    this.run = createRun(
      { lessonId: record.lesson, seed: plan.seed, pace: REAL_TIME, files: () => plan.files, replay: this.#replay },
      { ...ports, runtime: { ...ports.runtime, start: this.#checkpoints.start } },
    )
    this.#free = { ...this.run.store.getState() }
    this.store = createStore<SittingState>()((set, get) => ({
      plan,
      record,
      phase: 'elsewhere',
      now: 0,
      goal: 0,
      pauseLeft: null,
      mails: [],
      deployments: [],
      undeployed: [],
      notice: '',
      replaying: '',
      result: null,
      line: '',
      pointOfNoReturn: null,
      pause: () => {
        if (get().phase === 'running' && this.#pauseLeft() > 0) this.#enter('paused')
      },
      resume: () => {
        if (get().phase === 'paused') this.#enter('running')
      },
      skip: () => {
        const next = plan.tasks.find(({ mailed }) => mailed > this.#now)
        if (get().phase === 'running' && next) this.#hurry(next.mailed)
      },
      handIn: () => {
        if (get().phase === 'running') this.#handIn()
      },
      save: () => inputs.storage.save(get().record, this.#clock.draft),
      write: (line, text) => {
        if (canWriteReport(get()))
          this.keep({ report: { ...get().record.report, [line]: text.slice(0, MAX_REPORT_LINE_LENGTH) } })
      },
      dismiss: () => set({ notice: '' }),
    }))
    this.#guard()
    this.#unsubscribe = [
      this.run.store.subscribe(() => this.#follow()),
      onChange(
        workspace,
        ({ files }) => files,
        () => this.#compareFiles(),
      ),
      onChange(
        workspace,
        ({ hold }) => hold === 'reading',
        (isReading) => (isReading ? this.#leave() : this.#begin()),
      ),
    ]
    if (workspace.getState().hold !== 'reading') this.#begin()
  }

  keep(change: Partial<SittingRecord>): void {
    if (this.#leaveIfReplaced()) return
    const record = { ...this.#state.record, ...change }
    this.store.setState({ record, ...(this.#inputs.storage.writeRecord(record) ? {} : { notice: NOT_STORED }) })
  }

  /** Milliseconds of pause so far. */
  get paused(): number {
    return this.#clock.paused
  }

  /** Skips to the moment that a school's clock has reached. */
  catchUp(goal: Ns): void {
    if (['running', 'paused'].includes(this.#state.phase) && goal > this.#now) this.#hurry(goal)
  }

  dispose(): void {
    this.#tick()
    this.#cancelTick()
    if (this.#isActive) this.#inputs.storage.writeClock({ ...this.#clock, isRunning: false })
    this.#checkpoints.stop()
    for (const stop of this.#unsubscribe) stop()
    this.run.dispose()
  }

  get #state(): SittingState {
    return this.store.getState()
  }
  get #now(): Ns {
    return this.run.store.getState().clock.now
  }
  /** What the editor has, and the platform does not. */
  get #edits(): FileEdits {
    return computeFileEdits(
      deployedFiles(this.#inputs.plan, this.#observations),
      this.#inputs.workspace.getState().files,
    )
  }
  get #isActive(): boolean {
    return !['elsewhere', 'stuck', 'over'].includes(this.#state.phase)
  }

  /** Whatever the page offers for a lab that one plays with does nothing here. */
  #guard(): void {
    const nothing = async (): Promise<void> => {}
    this.run.store.setState({
      stop: nothing,
      bringBack: nothing,
      setPace() {},
      setSpeed() {},
      togglePause() {},
      step() {},
      stopAt() {},
      setSeed() {},
      start: async () => {
        if (this.#state.phase === 'stuck') this.#start(this.#state.goal)
      },
      send: (given) => {
        const command = given.type === 'kubectl' ? withManifests(given, this.#edits) : given
        const refusal =
          this.#state.phase === 'running' ? explainForbiddenCommand(command, this.#inputs.plan) : ONLY_WHILE_RUNNING
        if (refusal !== '' && command.type !== 'socket') this.store.setState({ notice: refusal })
        return refusal === '' && this.#free.send(command)
      },
      applyEdits: () => this.#deploy(),
    })
  }

  /** Takes the sitting over as the storage has it. The time since then was a pause. */
  #begin(): void {
    if (this.#leaveIfReplaced()) return
    const { record, clock } = this.#inputs.storage.read() ?? { record: this.#state.record, clock: this.#clock }
    this.store.setState({ record })
    this.#clock = clock
    this.#isRecovering = false
    // A sitting that goes on after an update of the site is finished under the new rules, in the new sandbox.
    const { versions } = this.#inputs
    if (record.handedIn === null && JSON.stringify(versions) !== JSON.stringify(record.versions))
      this.keep({ versions })
    const lost = this.#spendPause(Math.max(0, this.#ports.now() - clock.seen))
    this.#start(Math.max(clock.now, (record.commands.at(-1)?.t ?? 0) + MS) + lost)
  }

  #start(goal: Ns): void {
    const { plan } = this.#inputs
    this.#observations = new Observations(plan)
    this.#read = 0
    this.store.setState({ deployments: [] })
    this.#compareFiles()
    Object.assign(this.#replay, { commands: withScript(this.#state.record.commands, plan), until: 0 })
    this.#replaced = this.run.store.getState().events
    void this.#free.start()
    this.#hurry(goal)
    this.#tick()
  }

  #explainReplay(from: Ns | WhyReplayed): void {
    const { record, goal } = this.#state
    const isOver = from === 'none' && record.hash !== ''
    this.store.setState({ replaying: replayNotice(this.#isRecovering ? 'ended' : isOver ? 'over' : from, goal) })
  }

  #leave(): void {
    this.#cancelTick()
    this.#checkpoints.stop()
    this.store.setState({ phase: 'elsewhere', replaying: '' })
    void this.#free.stop()
  }

  /** [Z22] Another tab may have ended this sitting and begun the next, which is stored under the same name. */
  #leaveIfReplaced(): boolean {
    const draft = this.#inputs.storage.readClock()?.draft
    if (draft === undefined || draft === this.#clock.draft) return false
    this.#leave()
    this.store.setState({ notice: REPLACED })
    return true
  }

  /** [Z22] While this tab was frozen, another one may have gone on with the sitting. */
  #wasOvertaken(): boolean {
    const { seen } = this.#clock
    return (
      this.#isActive && this.#ports.now() - seen > ASLEEP && (this.#inputs.storage.readClock()?.seen ?? seen) > seen
    )
  }

  /** Waits for the candidate to start the lab again. */
  #stall(goal = this.#state.goal): void {
    this.store.setState({ phase: 'stuck', goal, replaying: '' })
  }

  #hurry(goal: Ns): void {
    const { handedIn } = this.#state.record
    this.store.setState({
      goal: handedIn === null ? Math.min(goal, this.#inputs.plan.limit) : computeSittingEnd(handedIn),
    })
    this.#enter(handedIn === null ? 'catching-up' : 'hands-off')
  }

  #enter(phase: Phase): void {
    const hasArrived = phase === 'running' || phase === 'paused'
    if (hasArrived) this.#keepPause(phase === 'paused')
    this.store.setState({ phase, ...(hasArrived ? { replaying: '' } : {}) })
    this.#steer()
  }

  /** [Z20] A pause outlasts this page and its lab, so it is stored at once. */
  #keepPause(isPaused: boolean): void {
    this.#clock = { ...this.#clock, isPaused, isRunning: !isPaused }
    this.#inputs.storage.writeClock(this.#clock)
  }

  /** [Z20] While the lab cannot run, neither the time nor the pause is spent, also if the page is then reloaded. */
  #standStill(): void {
    this.#clock = { ...this.#clock, seen: this.#ports.now(), isRunning: false }
    this.#inputs.storage.writeClock(this.#clock)
    this.#cancelTick = this.#ports.timers.after(TICK, () => this.#tick())
  }

  #handIn(): void {
    this.keep({ handedIn: Math.min(this.#now, this.#inputs.plan.limit) })
    this.#hurry(0)
  }

  #follow(): void {
    if (!this.#isActive) return
    const { status, events } = this.run.store.getState()
    if (events === this.#replaced && events.length > 0) return
    const isBroken = this.#isBrokenByCheckpoint(events)
    this.#readLog()
    if (isBroken) this.#replayAll(Math.max(this.#now, this.#clock.now))
    else if (status === 'ended') this.#recover()
    else if (status === 'failed') this.#stall()
    else this.#steer()
    // Timers of a tab in the background are slow, but the lab's news are not.
    const isDue = this.#ports.now() - this.#clock.seen >= TICK
    // A lab that has stalled can catch up by several seconds between two saves.
    const showsUnsavedTime = this.#state.phase === 'running' && this.#state.now > this.#clock.now
    if (isDue || showsUnsavedTime) this.#tick()
  }

  /** If an interpreter fails in a resumed run, only a replay can tell whether the checkpoint is to blame. */
  #isBrokenByCheckpoint(events: readonly LabEvent[]): boolean {
    const { restored } = this.#checkpoints
    const news = restored > 0 ? events.slice(Math.max(restored, this.#read)) : []
    return news.some((event) => event.kind === 'problem' && event.code === 'interpreter')
  }

  #readLog(): void {
    const { events } = this.run.store.getState()
    const { plan } = this.#inputs
    const { actions, deployments, seen } = this.#observations
    const [commands, observed] = [actions.length + deployments.length, seen.length]
    while (this.#read < events.length) {
      const event = events[this.#read++]!
      this.#observations.add(event)
      if (event.kind === 'kubectl' && event.stderr !== '' && this.#deploying.includes(event.id))
        this.store.setState({ notice: `kubectl says: ${event.stderr.trim()}` })
    }
    if (actions.length > this.#state.record.commands.length)
      this.keep({ commands: actions.map(({ t, step, command }) => ({ t, step, command })) })
    if (actions.length + deployments.length > commands) {
      this.store.setState({ deployments: listDeployments(plan.platform, this.#observations) })
      this.#deliver()
    }
    const now = Math.floor(this.#now / SECOND) * SECOND
    if (now === this.#state.now && seen.length === observed) return
    const mails = listMails(plan, this.#observations, Math.min(this.#now, this.#state.record.handedIn ?? Infinity))
    this.store.setState({ now, ...(mails.length === this.#state.mails.length ? {} : { mails }) })
  }

  /** Puts what colleagues have deployed into the editor. What it replaces can be brought back. */
  #deliver(): void {
    const { workspace, storage } = this.#inputs
    const news = this.#observations.deployments.slice(this.#clock.delivered)
    for (const { command } of news) {
      for (const [path, file] of Object.entries(getDeployedEdits(command))) {
        if (!isSameContent(workspace.getState().files[path], file ?? undefined))
          workspace.getState().correct(path, file)
      }
    }
    if (news.length > 0)
      storage.writeClock((this.#clock = { ...this.#clock, delivered: this.#observations.deployments.length }))
    this.#compareFiles()
  }

  #compareFiles(): void {
    const undeployed = Object.keys(this.#edits)
    if (undeployed.join() !== this.#state.undeployed.join()) this.store.setState({ undeployed })
  }

  async #deploy(): Promise<readonly string[]> {
    if (this.#state.phase !== 'running') {
      this.store.setState({ notice: ONLY_WHILE_RUNNING })
      return []
    }
    const { plan, workspace } = this.#inputs
    const { deployed, kubectl, refused } = await deploy(
      plan,
      deployedFiles(plan, this.#observations),
      workspace.getState().files,
      this.run.store,
      this.#ports,
    )
    this.#deploying = kubectl
    if (refused.length > 0)
      this.store.setState({
        notice: `Not deployed: ${refused.join(', ')}. In a sitting, you can change only the code of your own services.`,
      })
    return deployed
  }

  /** Gives the lab the pace that the phase needs, and goes on to the next phase once the lab is there. */
  #steer(): void {
    const { phase, goal } = this.#state
    const { status, pace } = this.run.store.getState()
    if (!isLive({ status })) return
    if (phase === 'hands-off' && status === 'paused' && this.#now >= goal) return void this.#end()
    if (phase === 'catching-up' && this.#now >= goal)
      return this.#enter(this.#clock.isPaused && this.#pauseLeft() > 0 ? 'paused' : 'running')
    if (phase === 'running' && this.#now >= this.#inputs.plan.limit) return this.#handIn()
    const wanted: Pace =
      phase === 'running' ? REAL_TIME : phase === 'paused' ? { mode: 'paused' } : { mode: 'until', t: goal }
    if (JSON.stringify(wanted) !== JSON.stringify(pace)) this.#free.setPace(wanted)
  }

  async #end(): Promise<void> {
    this.#cancelTick()
    this.#checkpoints.discard()
    this.store.setState({ phase: 'over', replaying: '' })
    await this.#free.stop()
    await this.#inputs.onEnd(this.#observations)
  }

  /**
   * The lab has ended by itself. The first time may be the fault of the machine or of a checkpoint. If it happens
   * again, the candidate's last change of code is taken back.
   */
  #recover(): void {
    const goal = Math.max(this.#now, this.#clock.now)
    // [K20] Only a reload helps, and the candidate's code is not to blame.
    const detail = this.run.store.getState().summary?.detail ?? ''
    if (detail === UPDATED) return this.#stall(goal)
    this.#ends = { count: goal - this.#ends.at > 60 * SECOND ? 1 : this.#ends.count + 1, at: goal }
    if (this.#ends.count > 1) {
      const { commands } = this.#state.record
      const last = commands.findLastIndex(({ command }) => changesCode(command))
      if (last < 0 || isMachineFailure(detail)) return this.#stall(goal)
      this.keep({ commands: commands.slice(0, last) })
      this.store.setState({
        notice: `Your last code change crashed the whole lab, so that change and your later actions were rolled back: ${detail}`,
      })
    }
    this.#replayAll(goal)
  }

  #replayAll(goal: Ns): void {
    this.#checkpoints.discard()
    this.#isRecovering = true
    this.#start(goal)
  }

  #pauseLeft(): number {
    return computePauseLeft(this.#inputs.plan, this.#clock)
  }

  /** Returns the virtual time that passes because the pause is used up. */
  #spendPause(ms: number): Ns {
    const spent = Math.min(ms, this.#pauseLeft())
    this.#clock = { ...this.#clock, paused: this.#clock.paused + spent }
    return Math.round((ms - spent) * MS)
  }

  #tick(): void {
    if (this.#state.phase !== 'over' && this.#leaveIfReplaced()) return
    if (this.#wasOvertaken()) return this.#begin()
    this.#cancelTick()
    if (this.#state.phase === 'stuck') return this.#standStill()
    if (!this.#isActive) return
    const { phase, goal } = this.#state
    const wall = this.#ports.now()
    const passed = Math.max(0, wall - this.#clock.seen)
    const stood = Math.max(0, passed - (this.#now - this.#clock.now) / MS)
    const lost = phase === 'paused' || (phase === 'running' && passed > ASLEEP) ? this.#spendPause(stood) : 0
    const now = Math.max(this.#now + lost, phase === 'catching-up' ? goal : 0)
    this.#clock = { ...this.#clock, seen: wall, now, isRunning: phase !== 'paused' }
    const isStored = this.#inputs.storage.writeClock(this.#clock)
    const left = this.#pauseLeft()
    // [Z23] Where the pause has no limit, a frozen tab has cost nothing.
    const wasFrozen = phase === 'running' && stood > ASLEEP && Number.isFinite(left)
    const notice = wasFrozen ? frozenNotice(stood * MS, lost) : this.#state.notice
    this.store.setState({
      pauseLeft: Number.isFinite(left) ? Math.ceil(left / 1000) : null,
      notice: !isStored ? NOT_STORED : notice === NOT_STORED ? '' : notice,
    })
    this.#cancelTick = this.#ports.timers.after(TICK, () => this.#tick())
    if (lost > 0) this.#hurry(this.#clock.now)
    else if (phase !== 'hands-off')
      this.#checkpoints.offer(this.#now, phase === 'catching-up', () => this.run.store.getState().events)
  }
}
