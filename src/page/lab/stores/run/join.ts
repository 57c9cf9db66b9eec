import type { ClockState, RunListener } from '../../../shared/stores/contract.ts'
import type { JoinRun } from '../ports.ts'
import { beginRun, type RunContext } from './context.ts'
import { NOTHING_RUNS, startFailure, type Failure } from './failures.ts'
import { createRunListener } from './listener.ts'
import { isSpeed, statusAt, STOPPED_CLOCK } from './state.ts'

/** How soon (ms) and how often the page looks for the next lab after the host has ended one. */
const FOLLOW_AFTER_MS = 500
const FOLLOW_ATTEMPTS = 6

/** Shows runs that run elsewhere, such as on a host, in place of starting one in the page. */
export class RunJoiner {
  readonly #context: RunContext
  readonly #join: JoinRun
  /** Detaches the page from the run that it joined last. */
  #leave: (() => void) | null = null

  constructor(context: RunContext, join: JoinRun) {
    this.#context = context
    this.#join = join
  }

  /** Looks for a run. The last one stays in view until it is found. */
  async start(): Promise<void> {
    const { ports, set } = this.#context
    this.leave()
    const { next: search } = beginRun(this.#context, ports.newId())
    set({ status: 'starting', runId: search.id, failure: null })
    const failure = await this.#find()
    if (failure === null || search.isReplaced) return
    search.end()
    set({ status: 'failed', failure })
  }

  leave(): void {
    this.#leave?.()
  }

  /**
   * Shows a run in place of the present one: first its log so far, then everything that follows. Returns the reason if
   * there is none. Returns null on success, or if the page no longer waits for a run.
   */
  async #find(): Promise<Failure | null> {
    const context = this.#context
    const runId = context.ports.newId()
    let shown = context.current
    let listener: RunListener | undefined
    /** The first news of a run makes it the current one. */
    const listening = (): RunListener | undefined => {
      if (shown.isReplaced) return undefined
      if (listener) return listener
      shown = beginRun(context, runId).next
      context.set({ runId, status: 'starting', clock: STOPPED_CLOCK, failure: null, summary: null })
      return (listener = createRunListener(context, shown, {
        clock: (clock) => this.#followClock(clock),
        stoppedElsewhere: () => this.#followNext(FOLLOW_ATTEMPTS),
      }))
    }
    try {
      const joined = await this.#join({
        events: (events) => listening()?.events(events),
        clock: (clock) => listening()?.clock(clock),
        socket: (socket, news) => listening()?.socket?.(socket, news),
        ended: (summary) => listening()?.ended(summary),
      })
      if (joined === null) return NOTHING_RUNS
      const { request, run, leave } = joined
      if (listening() === undefined) {
        leave()
        return null
      }
      this.#leave = leave
      context.set({ lab: request.lab, problems: [], began: request, seed: request.seed })
      if (shown.attach({ ...run, id: runId })) context.set({ status: 'running' })
      return null
    } catch (error) {
      return startFailure(error)
    }
  }

  /** A joined run keeps its own pace. */
  #followClock(clock: ClockState): void {
    const { current, set } = this.#context
    const { pace } = clock
    set({ clock, pace, ...(isSpeed(pace) && { speed: pace }), ...(current.run && { status: statusAt(pace) }) })
  }

  /** The host has ended the lab. Another may follow at once, for example after a change to compose.yaml. */
  #followNext(attempts: number): void {
    const { current: ended, ports, set } = this.#context
    ports.timers.after(FOLLOW_AFTER_MS, async () => {
      const failure = ended.isReplaced ? null : await this.#find()
      if (failure === null || ended.isReplaced) return
      if (failure === NOTHING_RUNS && attempts > 1) this.#followNext(attempts - 1)
      else set({ failure: { ...failure, title: 'The lab was stopped on its host' } })
    })
  }
}
