import { setImmediate } from 'node:timers/promises'
import type { Journal } from '../../checks/chaos/journal.ts'
import { runExperiment } from '../../checks/chaos/run.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { ProcessFactory } from '../../contract/process.ts'
import { DEFAULT_EPOCH } from '../../contract/run.ts'
import type { PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import { explore, type ExploreResult } from '../../checks/explore/explore.ts'
import { bisectBranch } from '../../checks/bisect/failed-branch.ts'
import { Histories } from '../../checks/explore/process-hashes.ts'
import { Planner } from '../../checks/search/discover/planner.ts'
import { Swarm, toWorldSeed } from '../../checks/search/swarm.ts'
import { createCauseFinder } from '../../checks/grade/cause/printed-cause.ts'
import type { CrashLines } from '../../contract/swarm.ts'
import { locateScheduledCrash } from '../../checks/rules/crash-finding.ts'
import { findWhatBreaks, type Deps, type Task } from '../../checks/rules/search.ts'
import { chaosLab } from '../../checks/grade/experiment/lab.ts'
import type { Call, Project } from './messages.ts'
import { showHostClock } from './host-clock.ts'
import { bootLab, type SearchInside } from './labs.ts'
import { createCheckRunner, requestsOfChecks } from './run-checks.ts'

/** The maximum number of runs in a search for a point of no return. */
const MAX_RUNS = 150

type Tell = (progress: unknown) => void

/** Lets a message go out, because it also serves as a heartbeat. */
const flush = (): Promise<void> => setImmediate()

/** Handles the calls in messages.ts. */
export class Searcher {
  readonly #inside: SearchInside
  readonly #honest: (factory: ProcessFactory) => ProcessFactory
  #swarm: Swarm | null = null
  #planner: Planner | null = null
  #subject: Pick<Deps, 'project' | 'scenario' | 'runCheck'> | null = null

  constructor(inside: SearchInside) {
    this.#inside = inside
    this.#honest = showHostClock(inside.platform)
  }

  async serve(call: Call, tell: Tell): Promise<unknown> {
    switch (call.kind) {
      case 'requests':
        return requestsOfChecks(this.#inside, call.project, call.checks)
      case 'swarm.plan':
        return this.#plannerOf(call.project).plan(toWorldSeed(call.seed), call.scenario, {
          sent: [],
          checks: call.checks,
        })
      case 'swarm.reach':
        return (await this.#opened().withoutFaults(call.seed)).reach
      case 'swarm.open':
        return this.#open(call)
      case 'swarm.search':
        return this.#search({ ms: call.ms }, tell)
      case 'swarm.seeds':
        return this.#searchSeeds(call, tell)
      case 'swarm.verify':
        return this.#verify(call, tell)
      case 'explore':
        return this.#explore(call, tell)
      case 'bisect':
        return this.#bisect(call, tell)
      case 'crash':
        return this.#locateCrash(call)
      case 'chaos':
        return this.#chaos(call, tell)
      case 'swarm.replay':
        return (await this.#opened().replay(call.seed, call.faults, call.requests)).events
    }
  }

  #open({ project, scenario }: Extract<Call, { kind: 'swarm.open' }>): null {
    this.#swarm?.dispose()
    this.#subject = { project, scenario, runCheck: createCheckRunner(this.#inside, project) }
    this.#swarm = new Swarm({
      lab: project.lab,
      scenario,
      causeIn: createCauseFinder(project),
      boot: this.#plannerOf(project).boot,
    })
    return null
  }

  /** A sandbox serves one project. */
  #plannerOf(project: Project): Planner {
    return (this.#planner ??= new Planner({ ...project, causeIn: createCauseFinder(project) }, (seed) =>
      bootLab(this.#inside, project, seed, { wrap: this.#honest }),
    ))
  }

  async #search(task: Partial<Task>, tell: Tell, more: Pick<Deps, 'onRun'> = {}): Promise<null> {
    const deps = { swarm: this.#opened(), ...this.#subject!, realNow: this.#inside.platform.realNow, tell, ...more }
    await findWhatBreaks({ firstSeed: 1, runs: Infinity, ms: Infinity, minRuns: 1, known: [], ...task }, deps)
    return null
  }

  #searchSeeds({ seeds, known, schedules }: Extract<Call, { kind: 'swarm.seeds' }>, tell: Tell): Promise<null> {
    return this.#search({ seeds, known }, tell, {
      onRun: (run, isDrawn) => {
        const last = (schedules && isDrawn) || run.broken.length > 0 ? this.#opened().last() : null
        tell({ kind: 'run', run, isDrawn, again: last && { schedule: last.schedule, count: last.events.length } })
        return flush()
      },
    })
  }

  #opened(): Swarm {
    if (!this.#swarm) throw new Error('swarm.open comes first')
    return this.#swarm
  }

  async #verify({ seeds, expected }: Extract<Call, { kind: 'swarm.verify' }>, tell: Tell): Promise<null> {
    const swarm = this.#opened()
    for (const seed of seeds) {
      const { hash } = await swarm.run(seed, true)
      tell({ seed, hash, events: hash === expected[seed] ? null : swarm.last()!.events })
      await flush()
    }
    return null
  }

  #explore(
    { project, scenario, setup, seed, bounds }: Extract<Call, { kind: 'explore' }>,
    tell: Tell,
  ): Promise<ExploreResult> {
    const histories = new Histories()
    const boot = () => bootLab(this.#inside, project, seed, { wrap: (factory) => histories.wrap(factory) })
    const deps = {
      lab: project.lab,
      scenario,
      setup,
      histories,
      boot,
      causeIn: createCauseFinder(project),
      tellReach: tell,
      realNow: this.#inside.platform.realNow,
    }
    return explore(
      deps,
      bounds,
      (failing) => tell(failing),
      () => {
        tell(null)
        return flush()
      },
    )
  }

  #bisect({ project, scenario, schedule }: Extract<Call, { kind: 'bisect' }>, tell: Tell): Promise<PointOfNoReturn> {
    const boot = () => bootLab(this.#inside, project, schedule.seed)
    return bisectBranch({ lab: project.lab, scenario, boot }, schedule, { most: MAX_RUNS, isOver: () => false, tell })
  }

  async #locateCrash({ project, schedule }: Extract<Call, { kind: 'crash' }>): Promise<CrashLines | null> {
    const boot = async () => (await bootLab(this.#inside, project, schedule.seed)).world
    return (await locateScheduledCrash(project, schedule, boot)) ?? null
  }

  async #chaos({ project, experiment, seed }: Extract<Call, { kind: 'chaos' }>, tell: Tell): Promise<Journal> {
    let onEvent: (event: LabEvent) => void = () => {}
    const { world, problem } = await bootLab(this.#inside, project, seed, { onEvents: (event) => onEvent(event) })
    try {
      if (problem !== null) throw new Error(problem)
      const { lab, api } = chaosLab(world, project.lab)
      onEvent = (event) => api.onEvent(event)
      return await runExperiment(experiment, { lab, epoch: DEFAULT_EPOCH, node: project.lab.name, tell })
    } finally {
      world.dispose()
    }
  }
}
