import type { LabEvent } from '../../contract/events.ts'
import type { Finding, Recording, Trial } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import { getInjectionDuration } from './random-faults.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { removeParts } from './shrink.ts'
import type { Swarm } from './swarm.ts'
import { nameCause, type Violation } from '../scenario/violation.ts'
import { narrateTrial, formatFindingTitle } from './finding-text.ts'

/** What is searched. */
export interface Subject {
  swarm: Swarm
  scenario: Scenario
  /** The line and the exception of a traceback among some events of a log. */
  locate(log: readonly LabEvent[], events: readonly LabEvent[]): Pick<Finding, 'code' | 'exception'>
  /** Adds what only a further run can tell. `log` is that of the finding's own run. */
  explain(finding: Finding, log: readonly LabEvent[]): Promise<Finding>
}

/** The most runs in search of the requests that a failure needs. */
const MAX_REPLAYS = 12
/** The quiet time before the first action of a shortened run, and after the last thing of interest. */
const MARGIN = SECOND / 2

type Origin = Pick<Finding, 'seed' | 'drawn' | 'cause'>

/** Runs variations of one seed, to shrink and describe one cause. */
export class Reproducer {
  readonly #swarm: Swarm
  readonly #origin: Origin
  readonly #locate: Subject['locate']
  readonly #explain: Subject['explain']
  /** The seed's run as it was drawn. */
  readonly whole: Trial

  constructor({ swarm, scenario, locate, explain }: Subject, { seed, drawn, cause }: Origin) {
    this.#swarm = swarm
    this.#locate = locate
    this.#explain = explain
    this.#origin = { seed, drawn, cause }
    this.whole = { faults: drawn, requests: scenario.requests }
  }

  attempt({ faults, requests }: Trial): Promise<Violation[]> {
    return this.#swarm.attempt(this.#origin.seed, faults, requests)
  }

  findSame(broken: Violation[]): Violation | undefined {
    return broken.find((violation) => nameCause(violation) === this.#origin.cause)
  }

  /** Removes and shortens faults, then removes requests, and at last the idle time at the beginning. */
  async shrink(violation: Violation): Promise<Finding | null> {
    const { seed, drawn } = this.#origin
    const fails = async (trial: Trial): Promise<boolean> => this.findSame(await this.attempt(trial)) !== undefined
    const faults = await this.#swarm.shrink({ seed, broken: [violation], injected: drawn })
    const requests = await removeParts(this.whole.requests, (fewer) => fails({ faults, requests: fewer }), {
      left: MAX_REPLAYS,
    })
    const few = { faults, requests }
    // With fewer requests the lab may fail by itself, and then the faults would be blamed wrongly.
    const needsFaults = faults.length === 0 || !(await fails({ faults: [], requests }))
    for (const trial of [...(needsFaults ? [earlier(few), few] : []), { ...this.whole, faults }, this.whole]) {
      const same = this.findSame(await this.attempt(trial))
      if (same) return this.explain(same, trial)
    }
    return null
  }

  /** Describes a violation of the last run in full, which may take another run. */
  explain(violation: Violation, trial: Trial): Promise<Finding> {
    return this.#explain(this.describe(violation, trial), this.#swarm.last()!.events)
  }

  /** Describes a violation of the last run, which was that of `trial`. */
  describe(violation: Violation, trial: Trial): Finding {
    const { events } = this.#swarm.last()!
    const ofService = (event: LabEvent): boolean =>
      event.process === violation.subject && event.kind.startsWith('process.')
    const moment = events[violation.seq ?? -1] ?? events.findLast(ofService) ?? events.at(-1)!
    const request = requestOf(moment)
    // Requests are numbered in the order in which they are sent.
    const sent = trial.requests[Number(/^request-(\d+)$/.exec(request ?? '')?.[1]) - 1]
    // If the lab does not start, no fault is injected.
    const isOfStart = violation.rule === 'stopped' && violation.subject === 'start'
    return {
      ...this.#origin,
      ...(isOfStart ? { drawn: [] } : {}),
      cause: nameCause(violation),
      rule: violation.rule,
      title: formatFindingTitle(violation),
      story: narrateTrial(isOfStart ? { faults: [], requests: [] } : trial, sent?.at),
      trial,
      ...(request === undefined ? {} : { request }),
      recording: this.#recording(trial, moment, violation.seq === null),
      ...this.#locate(events, aroundOf(moment, events)),
    }
  }

  /** The last run, which has passed, at the response that took the place of the failure, or else at its end. */
  recordPass({ trial, request }: Finding): Recording {
    const { events } = this.#swarm.last()!
    const outcome = request === undefined ? undefined : events.findLast((event) => requestOf(event) === request)
    return this.#recording(trial, outcome ?? events.at(-1)!, false)
  }

  /** The last run up to `moment` and the end of its faults. `isWhole`: the failure shows only in what comes after. */
  #recording({ faults }: Trial, { seq, t }: LabEvent, isWhole: boolean): Recording {
    const { seed, machinesDiffer, commands, until: end } = this.#swarm.last()!.schedule
    // The commands for faults come in the order of the faults, so the first one dates all of them.
    const began = commands.find(({ command }) => command.type !== 'http' && command.type !== 'kubectl')?.t ?? 0
    const over = Math.max(t, ...faults.map((fault) => began + fault.at - faults[0]!.at + getInjectionDuration(fault)))
    const until = isWhole ? end : Math.min(end, over + MARGIN)
    return {
      seed,
      machinesDiffer,
      commands: commands.filter((command) => command.t <= until),
      until,
      moment: { seq, t },
    }
  }
}

/** The events in which an exception behind this one would be printed: a server does so just after it has responded. */
function aroundOf(moment: LabEvent, events: LabEvent[]): LabEvent[] {
  const request = requestOf(moment)
  const sent = events.find(
    (event) => event.kind === 'http.request' && request !== undefined && event.request === request,
  )
  return events.filter(({ t }) => t >= (sent?.t ?? moment.t - MARGIN) && t <= moment.t + MARGIN / 10)
}

/** The id of the client's request whose outcome an event is. */
const requestOf = (event: LabEvent): string | undefined =>
  event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed'
    ? event.request
    : undefined

/** The same trial without most of the idle time before its first action. */
function earlier({ faults, requests }: Trial): Trial {
  const idle = Math.max(0, Math.min(...[...faults, ...requests].map(({ at }) => at)) - MARGIN)
  const move = <T extends { at: number }>(action: T): T => ({ ...action, at: action.at - idle })
  return { faults: faults.map(move), requests: requests.map(move) }
}
