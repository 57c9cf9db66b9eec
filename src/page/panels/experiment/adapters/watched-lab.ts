import type { WorldCommand } from '../../../../contract/commands.ts'
import type { LabEvent } from '../../../../contract/events.ts'
import { MS, type Ns } from '../../../../lib/time.ts'
import type { LabWorld, ProcessState } from '../../../../checks/grade/advance-time.ts'
import type { WatchedRun } from '../../../lab/stores/ports.ts'
import { fold, topology, type Fold, type ProcessView, type TopologyView } from '../../../../views/reducers/index.ts'

type RunState = ReturnType<WatchedRun['getState']>

/**
 * While waiting for a condition, time advances in steps, because the page sees events only between two steps. The steps
 * double from the shortest to the longest.
 */
const MIN_STEP_NS = 10 * MS
const MAX_STEP_NS = 250 * MS

/**
 * Makes the run that the learner watches a world for an experiment. Time advances as fast as it can, and stops between
 * steps.
 */
export class WatchedLab implements LabWorld {
  readonly #run: WatchedRun
  readonly #runId: string
  readonly #processes: Fold<TopologyView>
  readonly #wasPaused: boolean
  /** Commands that are not in the log yet. */
  #sent: { command: string; from: number }[] = []
  #piece = MIN_STEP_NS

  private constructor(run: WatchedRun) {
    const { runId, status, events } = run.getState()
    this.#run = run
    this.#runId = runId
    this.#wasPaused = status === 'paused'
    this.#processes = fold(topology, events)
  }

  /** Stops the run's clock and controls it until `release`. */
  static async take(run: WatchedRun): Promise<WatchedLab> {
    const lab = new WatchedLab(run)
    run.setState({ driven: true })
    run.getState().setPace({ mode: 'until', t: lab.now })
    await lab.#until(({ clock }) => clock.pace.mode === 'paused')
    return lab
  }

  /** Passes each new event to the listener. Returns a function that ends this. */
  hear(listener: (event: LabEvent) => void): () => void {
    const { events } = this.log
    let heard = events.length
    return this.#run.subscribe(() => {
      while (heard < events.length) listener(events[heard++]!)
    })
  }

  /** Lets time pass as it did before `take`. */
  release(): void {
    this.#run.setState({ driven: false })
    if (this.ended) return
    const { setPace, applyEdits, speed } = this.#run.getState()
    setPace(this.#wasPaused ? { mode: 'paused' } : speed)
    void applyEdits()
  }

  get now(): Ns {
    return this.#run.getState().clock.now
  }

  get ended(): LabWorld['ended'] {
    const { runId, status } = this.#run.getState()
    return runId === this.#runId && (status === 'running' || status === 'paused')
      ? null
      : { reason: 'stopped', detail: 'the lab was stopped' }
  }

  get log(): LabWorld['log'] {
    return { events: this.#run.getState().events }
  }

  nextTime(): Ns {
    return this.now + this.#piece
  }

  async runUntil(t: Ns, { stop = null }: { stop?: (() => boolean) | null } = {}): Promise<'time' | 'budget' | 'ended'> {
    while (!this.ended) {
      if (stop?.()) return 'budget'
      if (this.now >= t) return 'time'
      await this.#pass(stop === null ? t : Math.min(t, this.now + this.#piece))
      this.#piece = Math.min(MAX_STEP_NS, this.#piece * 2)
    }
    return 'ended'
  }

  apply(command: WorldCommand): void {
    this.#sent.push({ command: nameOf(command), from: this.log.events.length })
    this.#piece = MIN_STEP_NS
    this.#run.getState().send(command)
  }

  async applied(): Promise<void> {
    await this.#until(() =>
      this.#sent.every(({ command, from }) =>
        this.log.events.slice(from).some((event) => event.kind === 'command' && nameOf(event.command) === command),
      ),
    )
    this.#sent = []
  }

  processes(): string[] {
    return [...this.#views().keys()]
  }

  process(name: string): ProcessState | undefined {
    const view = this.#views().get(name)
    if (!view) return undefined
    const { service, state, exitCode } = view
    const running = state !== 'stopped' && state !== 'crashed'
    return {
      service,
      running,
      restarting: false,
      ready: running && state !== 'starting',
      healthy: state === 'healthy' ? true : state === 'unhealthy' ? false : null,
      exitCode,
    }
  }

  #views(): Map<string, ProcessView> {
    return this.#processes.at(this.log.events.length).processes
  }

  async #pass(t: Ns): Promise<void> {
    // The learner may have paused the lab; wait until it goes on.
    await this.#until(({ status }) => status !== 'paused')
    if (this.ended) return
    this.#run.getState().setPace({ mode: 'until', t })
    await this.#until(({ clock }) => clock.now >= t && clock.pace.mode !== 'until')
  }

  /** Resolves once the condition holds or the lab has ended. */
  #until(holds: (state: RunState) => boolean): Promise<void> {
    return new Promise((resolve) => {
      const look = (): boolean => this.ended !== null || holds(this.#run.getState())
      if (look()) {
        resolve()
        return
      }
      const stop = this.#run.subscribe(() => {
        if (!look()) return
        stop()
        resolve()
      })
    })
  }
}

/** Names a command, to tell it apart from the learner's own commands in the log. */
function nameOf(command: WorldCommand): string {
  if (command.type === 'http') return `http ${command.request.id}`
  return `${command.type} ${'id' in command ? command.id : 'process' in command ? command.process : ''}`
}
