import type { LabEvent } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import type { ObservedOutput } from '../../contract/process.ts'
import type { Scenario, Trial } from '../../contract/swarm.ts'
import type { Step } from '../../contract/workload.ts'
import { MS, type Ns } from '../../lib/time.ts'
import { getInjectionDuration } from '../search/random-faults.ts'
import { numberRequest } from '../scenario/scenario.ts'
import { toRealisticCommands } from '../search/real-faults.ts'
import type { Schedule } from '../scenario/schedule.ts'
import { SentRequests, type SentRequest } from '../scenario/sent-requests.ts'
import type { Swarm } from '../search/swarm.ts'
import { Flow } from '../scenario/workload.ts'

/** All trials share the world of this seed, so the lab starts only once. */
export const TRIAL_SEED = 1
/** A server prints an exception only after it has responded. */
const LAST_WORDS = 50 * MS

/** What happened in one trial. */
export interface Run {
  trial: Trial
  /** When the trial began. Its times count from here. */
  from: Ns
  /** The whole log, and the part of it that belongs to the trial. */
  log: readonly LabEvent[]
  events: readonly LabEvent[]
  /** By their places in the trial. A request is missing if it needed a value that no response had yielded. */
  sent: (SentRequest | undefined)[]
  /** The processes that run at the end. */
  running: string[]
  schedule: Schedule
  serviceOf(process: string): string
}

/** Runs trials on a started lab. A trial always goes the same way, so each is run only once. */
export class TrialRunner {
  readonly lab: Lab
  readonly scenario: Scenario
  readonly #swarm: Swarm
  readonly #runs = new Map<string, Run>()

  constructor(swarm: Swarm, lab: Lab, scenario: Scenario) {
    this.#swarm = swarm
    this.lab = lab
    this.scenario = scenario
  }

  async run(trial: Trial): Promise<Run> {
    const key = JSON.stringify(trial)
    if (!this.#runs.has(key)) this.#runs.set(key, await this.observe(trial, undefined))
    return this.#runs.get(key)!
  }

  /** The same requests without the faults. Whatever also happens there is not the faults' doing. */
  control({ trial }: Run): Promise<Run> {
    return this.run({ ...trial, faults: [] })
  }

  /** The world in which every trial begins. */
  atStart(): ReturnType<Swarm['atStart']> {
    return this.#swarm.atStart(TRIAL_SEED)
  }

  /** Runs a trial whose programs report what they do (SPEC G40). */
  async observe(trial: Trial, observer: ((observed: ObservedOutput) => void) | undefined): Promise<Run> {
    const world = await this.atStart()
    const { workload = { setup: [], steps: [] } } = this.scenario
    const [from, start] = [world.now, world.log.events.length]
    const [client, flow] = [new SentRequests(world), new Flow(workload, world)]
    const end = endOf(trial)
    const sent: Run['sent'] = trial.requests.map(() => undefined)
    const requests = trial.requests.map((request, i) => ({ ...request, i }))
    world.observe(observer)
    try {
      for (const act of [...toRealisticCommands(trial.faults, end), ...requests].sort((a, b) => a.at - b.at)) {
        await world.runUntil(from + act.at)
        if ('command' in act) world.apply(act.command)
        else {
          const id = `request-${act.i + 1}`
          sent[act.i] = act.of
            ? (flow.send(client, id, listScenarioSteps(this.scenario)[act.of.step]!, act.of.round) ?? undefined)
            : client.send(id, numberRequest(act.request, act.i + 1))
        }
      }
      await client.settle()
      await world.runUntil(Math.max(world.now + LAST_WORDS, from + end + (trial.rest ?? 0)))
    } finally {
      world.observe(undefined)
    }
    const { events: log, schedule } = this.#swarm.last()!
    const services = new Map(log.flatMap((one) => (one.kind === 'process.start' ? [[one.process, one.service]] : [])))
    const running = [...world.processes(), ...world.pods()].filter((name) => {
      const process = world.process(name)!
      return process.running || process.restarting
    })
    const serviceOf = (process: string): string => services.get(process) ?? process
    return { trial, from, log, events: log.slice(start), sent, running, schedule, serviceOf }
  }
}

/** What `of.step` counts in a trial: the steps of a round, then those of the set-up, then the aimed ones. */
export const listScenarioSteps = ({ workload }: Scenario): Step[] => [
  ...(workload?.steps ?? []),
  ...(workload?.setup ?? []),
  ...(workload?.aimed ?? []),
]

/** When the last fault of a trial is over. */
export const endOfFaults = ({ faults }: Trial): Ns =>
  Math.max(0, ...faults.map((fault) => fault.at + getInjectionDuration(fault)))

const endOf = (trial: Trial): Ns => Math.max(endOfFaults(trial), ...trial.requests.map(({ at }) => at))

/** The events from one of a trial's requests until a later one is sent. */
export function sliceTrialEvents({ sent, log }: Run, index: number): LabEvent[] {
  const own = sent[index]
  return own ? log.slice(own.seq, sent.find((other) => other && other.at > own.at)?.seq) : []
}

export const ofKind = <K extends LabEvent['kind']>(events: readonly LabEvent[], ...kinds: K[]) =>
  events.filter((event): event is Extract<LabEvent, { kind: K }> => (kinds as string[]).includes(event.kind))
