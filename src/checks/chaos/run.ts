import { type Activity, type Experiment, type Provider } from './experiment.ts'
import { ActivityFailed, FUNCTIONS } from './built-in-functions.ts'
import { runHttpProvider } from './http-provider.ts'
import { CHAOSLIB_VERSION, isoTime, toTotalSeconds, type HypothesisState, type Journal, type Run } from './journal.ts'
import type { ChaosLab } from './lab-port.ts'
import { substitute } from './substitute.ts'
import { CannotTell, isWithinTolerance } from './tolerance.ts'

interface ChaosContext {
  lab: ChaosLab
  /** Wall-clock ms of virtual time 0. */
  epoch: number
  /** The lab's name, for the journal's `node`. */
  node: string
  tell?: (line: string) => void
}

/**
 * Runs an experiment as chaoslib does. Unless its `runtime` says otherwise, the hypothesis has to hold before the
 * method and is checked again after it, and the rollbacks run unless a probe itself failed.
 */
export async function runExperiment(experiment: Experiment, context: ChaosContext): Promise<Journal> {
  return new Runner(experiment, context).run()
}

/**
 * Whether the experiment passed: it ran to its end, and the steady state held before the method and did not deviate.
 */
export const hasExperimentPassed = ({ status, deviated, steady_states: { before } }: Journal): boolean =>
  status === 'completed' && !deviated && before?.steady_state_met !== false

const BEFORE: readonly string[] = ['default', 'before-method-only', 'continuously']
const DURING: readonly string[] = ['during-method-only', 'continuously']
const AFTER: readonly string[] = ['default', 'after-method-only', 'continuously']
/**
 * Interval in seconds between two checks of the hypothesis during the method, and between two checks whether the method
 * is over.
 */
const EVERY = 1
const LOOK = 0.1

class Runner {
  readonly #experiment: Experiment
  readonly #context: ChaosContext
  readonly #journal: Journal

  constructor(experiment: Experiment, context: ChaosContext) {
    this.#experiment = experiment
    this.#context = context
    this.#journal = {
      'chaoslib-version': CHAOSLIB_VERSION,
      platform: 'Faultline, in virtual time',
      node: context.node,
      experiment: { ...experiment.raw, dry: null },
      start: this.#time(),
      status: null,
      deviated: false,
      steady_states: { before: null, after: null, during: [] },
      run: [],
      rollbacks: [],
    }
  }

  async run(): Promise<Journal> {
    const journal = this.#journal
    const begun = this.#context.lab.now()
    const { hypothesis, method, title, strategies } = this.#experiment
    this.#tell(`Experiment: ${title}`)
    const asks = hypothesis !== null && hypothesis.probes.length > 0
    const gate = asks && BEFORE.includes(strategies.hypothesis) ? await this.#hypothesis('before') : null
    if (gate?.steady_state_met !== false) {
      let isOver = false
      if (asks && DURING.includes(strategies.hypothesis)) this.#context.lab.start(() => this.#keepAsking(() => isOver))
      await this.#executeAll(method, journal.run, undefined, () => {
        isOver = true
      })
      if (asks && AFTER.includes(strategies.hypothesis))
        journal.deviated = (await this.#hypothesis('after')).steady_state_met === false
    }
    if (this.#plays(strategies.rollbacks))
      await this.#executeAll(this.#experiment.rollbacks, journal.rollbacks, 'Rollback')
    journal.status ??= 'completed'
    journal.end = this.#time()
    journal.duration = toTotalSeconds(this.#context.lab.now() - begun)
    return journal
  }

  #plays(rollbacks: Experiment['strategies']['rollbacks']): boolean {
    if (rollbacks === 'deviated') return this.#journal.deviated
    return rollbacks === 'always' || (rollbacks === 'default' && this.#journal.status !== 'failed')
  }

  async #hypothesis(when: 'before' | 'after'): Promise<HypothesisState> {
    this.#tell(`Steady state ${when} the method: ${this.#experiment.hypothesis!.title}`)
    const state = (this.#journal.steady_states[when] = await this.#ask())
    if (!state.steady_state_met)
      this.#journal.status = state.probes.at(-1)!.status === 'failed' ? 'failed' : 'completed'
    return state
  }

  /**
   * Checks the hypothesis while the method runs. The journal has the results, but they do not decide anything, as in
   * chaoslib without --fail-fast.
   */
  async #keepAsking(isOver: () => boolean): Promise<void> {
    const { lab } = this.#context
    while (!isOver()) {
      this.#journal.steady_states.during.push(await this.#ask())
      for (let waited = 0; waited < EVERY && !isOver(); waited += LOOK) await lab.sleep(LOOK)
    }
  }

  /** Runs the probes in order, until one fails or is outside its tolerance. */
  async #ask(): Promise<HypothesisState> {
    const state: HypothesisState = { steady_state_met: null, probes: [] }
    for (const probe of this.#experiment.hypothesis!.probes) {
      const run = await this.#execute(probe)
      state.probes.push(run)
      run.tolerance_met = run.status === 'succeeded' && (await this.#isWithin(probe, run.output))
      if (run.tolerance_met) continue
      state.steady_state_met = false
      this.#tell(
        `  ${probe.name}: ${run.status === 'failed' ? 'the probe itself failed' : `${shown(run.output)} is not within ${JSON.stringify(substitute(probe.tolerance, this.#experiment.configuration))}`}`,
      )
      return state
    }
    state.steady_state_met = true
    return state
  }

  async #isWithin(probe: Activity, output: unknown): Promise<boolean> {
    const tolerance = substitute(probe.tolerance, this.#experiment.configuration)
    try {
      return await isWithinTolerance(tolerance, output, async (asked, value) => {
        const { module, func, arguments: given } = asked['provider'] as Extract<Provider, { type: 'python' }>
        return this.#call({ type: 'python', module, func, arguments: { ...given, value } }).catch(() => false)
      })
    } catch (error) {
      if (!(error instanceof CannotTell)) throw error
      this.#tell(`  ${probe.name}: ${error.message}`)
      return false
    }
  }

  /**
   * Runs activities one after the other, except background ones, for which it waits at the end. The journal lists them
   * in the order in which they began.
   */
  async #executeAll(activities: Activity[], runs: Run[], as?: string, done: () => void = () => {}): Promise<void> {
    const { lab } = this.#context
    let left = 1
    const finish = (): void => {
      if (--left === 0) done()
    }
    for (const activity of activities) {
      if (activity.background) {
        left++
        lab.start(async () => {
          await this.#execute(activity, as, runs)
          finish()
        })
      } else await this.#execute(activity, as, runs)
    }
    finish()
    await lab.all()
  }

  async #execute(
    activity: Activity,
    as: string = activity.type === 'probe' ? 'Probe' : 'Action',
    runs: Run[] = [],
  ): Promise<Run> {
    const { lab } = this.#context
    if (Number(activity.pauses.before) > 0) await lab.sleep(Number(activity.pauses.before))
    const begun = lab.now()
    const run: Run = { activity: activity.raw, output: null, start: this.#time() }
    runs.push(run)
    this.#tell(`${as}: ${activity.name}${activity.background ? ' [in background]' : ''}`)
    try {
      run.output = await this.#call(activity.provider)
      run.status = 'succeeded'
    } catch (error) {
      if (!(error instanceof ActivityFailed)) throw error
      run.status = 'failed'
      run.exception = ['Traceback (most recent call last):\n', `chaoslib.exceptions.ActivityFailed: ${error.message}\n`]
      this.#tell(`  ${activity.background ? `${activity.name} ` : ''}failed: ${error.message}`)
    }
    run.end = this.#time()
    run.duration = toTotalSeconds(lab.now() - begun)
    if (Number(activity.pauses.after) > 0) await lab.sleep(Number(activity.pauses.after))
    return run
  }

  #call(provider: Provider): Promise<unknown> {
    return provider.type === 'http' ? this.#http(provider) : this.#function(provider)
  }

  async #function({ module, func, arguments: given }: Extract<Provider, { type: 'python' }>): Promise<unknown> {
    return FUNCTIONS[module]![func]!.run(
      this.#context.lab,
      substitute(given, this.#experiment.configuration) as Record<string, unknown>,
    )
  }

  #http(provider: Extract<Provider, { type: 'http' }>): Promise<unknown> {
    const { configuration } = this.#experiment
    return runHttpProvider(this.#context.lab, {
      ...provider,
      headers: substitute(provider.headers, configuration) as Record<string, unknown>,
      arguments: substitute(provider.arguments, configuration),
    })
  }

  #time(): string {
    return isoTime(this.#context.epoch, this.#context.lab.now())
  }

  #tell(line: string): void {
    this.#context.tell?.(line)
  }
}

function shown(output: unknown): string {
  const text = JSON.stringify(output) ?? 'null'
  return text.length <= 200 ? text : `${text.slice(0, 200)}...`
}
