import type { Journal } from '../../checks/chaos/journal.ts'
import { runExperiment } from '../../checks/chaos/run.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { ProcessFactory } from '../../contract/process.ts'
import { DEFAULT_EPOCH } from '../../contract/run.ts'
import type { PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import { explore, type Explored } from '../../checks/explore/explore.ts'
import { bisectBranch } from '../../checks/explore/failed-branch.ts'
import { Histories } from '../../checks/explore/process-hashes.ts'
import { Planner } from '../../checks/explore/discover/planner.ts'
import { Swarm, worldSeedOf } from '../../checks/explore/swarm.ts'
import { printedCauseIn } from '../../checks/grade/cause/printed-cause.ts'
import { describeSeed } from '../../checks/search/search.ts'
import { findWhatBreaks, withLines, type Deps } from '../../checks/rules/search.ts'
import { chaosLab } from '../../checks/grade/experiment/lab.ts'
import type { Call, Project } from './messages.ts'
import { showHostClock } from './host-clock.ts'
import { bootLab, type SearchInside } from './labs.ts'
import { requestsOfChecks } from './requests-of-checks.ts'

/** The maximum number of runs in a search for a point of no return. */
const MAX_RUNS = 150

type Tell = (progress: unknown) => void

/** Handles the calls in messages.ts. */
export class Searcher {
  readonly #inside: SearchInside
  readonly #honest: (factory: ProcessFactory) => ProcessFactory
  #swarm: Swarm | null = null
  #planner: Planner | null = null
  #subject: Pick<Deps, 'project' | 'scenario'> | null = null

  constructor(inside: SearchInside) {
    this.#inside = inside
    this.#honest = showHostClock(inside.platform)
  }

  async serve(call: Call, tell: Tell): Promise<unknown> {
    switch (call.kind) {
      case 'requests':
        return requestsOfChecks(this.#inside, call.project, call.checks)
      case 'swarm.plan':
        return this.#plannerOf(call.project).plan(worldSeedOf(call.seed), call.scenario, {
          sent: [],
          checks: call.checks,
        })
      case 'swarm.reach':
        return (await this.#opened().withoutFaults(call.seed)).reach
      case 'swarm.open':
        return this.#open(call)
      case 'swarm.search':
        await findWhatBreaks({ firstSeed: 1, runs: Infinity, ms: call.ms, known: [] }, this.#searching(tell), 1)
        return null
      case 'swarm.describe':
        return describeSeed(call.seed, call.injected, withLines(this.#searching(tell)))
      case 'swarm.run':
        return this.#run(call, tell)
      case 'swarm.shrink':
        return this.#opened().shrink(call.run)
      case 'explore':
        return this.#explore(call, tell)
      case 'bisect':
        return this.#bisect(call, tell)
      case 'chaos':
        return this.#chaos(call, tell)
      case 'swarm.replay':
        return this.#opened().replay(call.seed, call.injected)
    }
  }

  #open({ project, scenario }: Extract<Call, { kind: 'swarm.open' }>): null {
    this.#swarm?.dispose()
    this.#subject = { project, scenario }
    this.#swarm = new Swarm({
      lab: project.lab,
      scenario,
      causeIn: printedCauseIn(project),
      boot: this.#plannerOf(project).boot,
    })
    return null
  }

  /** A sandbox serves one project. */
  #plannerOf(project: Project): Planner {
    return (this.#planner ??= new Planner({ ...project, causeIn: printedCauseIn(project) }, (seed) =>
      bootLab(this.#inside, project, seed, { wrap: this.#honest }),
    ))
  }

  #searching(tell: Tell): Deps {
    return { swarm: this.#opened(), ...this.#subject!, realNow: this.#inside.platform.realNow, tell }
  }

  #opened(): Swarm {
    if (!this.#swarm) throw new Error('swarm.open comes first')
    return this.#swarm
  }

  async #run({ seeds, anew, expected, schedules }: Extract<Call, { kind: 'swarm.run' }>, tell: Tell): Promise<null> {
    const swarm = this.#opened()
    for (const seed of seeds) {
      const run = await swarm.run(seed, anew)
      const differs = expected !== null && expected[seed] !== run.hash
      const last = differs || schedules ? swarm.last()! : null
      tell({
        ...run,
        events: differs ? last!.events : null,
        again: schedules ? { schedule: last!.schedule, count: last!.events.length } : null,
      })
      // Lets the message go out, because it also serves as a heartbeat.
      await new Promise((resolve) => {
        setImmediate(resolve)
      })
    }
    return null
  }

  #explore(
    { project, scenario, setup, seed, bounds }: Extract<Call, { kind: 'explore' }>,
    tell: Tell,
  ): Promise<Explored> {
    const histories = new Histories()
    const boot = () => bootLab(this.#inside, project, seed, { wrap: (factory) => histories.wrap(factory) })
    const deps = {
      lab: project.lab,
      scenario,
      setup,
      histories,
      boot,
      causeIn: printedCauseIn(project),
      tellReach: tell,
      realNow: this.#inside.platform.realNow,
    }
    return explore(
      deps,
      bounds,
      (failing) => tell(failing),
      () => {
        tell(null)
        return new Promise((resolve) => {
          setImmediate(resolve)
        })
      },
    )
  }

  #bisect({ project, scenario, schedule }: Extract<Call, { kind: 'bisect' }>, tell: Tell): Promise<PointOfNoReturn> {
    const boot = () => bootLab(this.#inside, project, schedule.seed)
    return bisectBranch({ lab: project.lab, scenario, boot }, schedule, { most: MAX_RUNS, isOver: () => false, tell })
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
