import type { Run } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import type { PastMoment } from './time-travel.ts'

/**
 *     starting -> live <-> returning -> stopping -> ended
 *
 * A run can skip phases on its way to `ended`, and can be `replaced` in any of them.
 * `goal` is the earlier moment to which the services are going back.
 */
type Phase =
  | { name: 'starting' }
  | { name: 'live'; run: Run }
  | { name: 'returning'; run: Run; goal: PastMoment }
  | { name: 'stopping'; goal: PastMoment | null }
  | { name: 'ended' }
  /** Another run has taken its place, or the page has been left. Nothing that it does matters any more. */
  | { name: 'replaced' }

/** The life of one run, from the press of Run on. Work that has had to wait asks it whether it is still wanted. */
export class Lifecycle {
  readonly id: string
  /** It replays a recording up to its end, so the pause there is not the learner's choice. */
  readonly pausesAtEnd: boolean
  /** The workspace as the running services know it. */
  deployed: ProjectFiles = {}
  #phase: Phase = { name: 'starting' }

  constructor(id: string, pausesAtEnd = false) {
    this.id = id
    this.pausesAtEnd = pausesAtEnd
  }

  /** Stands in before the first run. */
  static none(): Lifecycle {
    const lifecycle = new Lifecycle('')
    lifecycle.end()
    return lifecycle
  }

  get phase(): Phase['name'] {
    return this.#phase.name
  }

  /** The engine's run, for as long as it takes commands. */
  get run(): Run | null {
    return 'run' in this.#phase ? this.#phase.run : null
  }

  get goal(): PastMoment | null {
    return 'goal' in this.#phase ? this.#phase.goal : null
  }

  get isReplaced(): boolean {
    return this.#phase.name === 'replaced'
  }

  /** Returns false if the run has already ended or been replaced. */
  attach(run: Run): boolean {
    if (this.#phase.name !== 'starting') return false
    this.#phase = { name: 'live', run }
    return true
  }

  returnTo(goal: PastMoment): void {
    if (this.#phase.name === 'live') this.#phase = { name: 'returning', run: this.#phase.run, goal }
  }

  /** Returns the moment that has been reached; null if the run was not going back. */
  arrive(): PastMoment | null {
    const { goal, run } = this
    if (goal !== null) this.#phase = run ? { name: 'live', run } : { name: 'stopping', goal: null }
    return goal
  }

  /** Returns the run that has to be stopped, if there is one. */
  stop(): Run | null {
    const { goal, run } = this
    if (run !== null) this.#phase = { name: 'stopping', goal }
    return run
  }

  end(): void {
    if (!this.isReplaced) this.#phase = { name: 'ended' }
  }

  /** Returns the run that is left behind, if there is one. */
  replace(): Run | null {
    const { run } = this
    this.#phase = { name: 'replaced' }
    return run
  }
}
