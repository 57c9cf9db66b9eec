import type { LabEvent } from '../../contract/events.ts'
import type { Finding, Recording, SwarmNews, SwarmTask, Trial } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import type { Played } from '../explore/play-scenario.ts'
import { lasts } from '../explore/random-faults.ts'
import type { Scenario } from '../explore/scenario.ts'
import type { Injected } from '../explore/schedule.ts'
import { removeParts } from '../explore/shrink.ts'
import type { Swarm } from '../explore/swarm.ts'
import { signatureOf, type Violation } from '../explore/violation.ts'
import { aimCrash } from './aim-crash.ts'
import { storyOf, titleOf } from './finding-text.ts'

export interface Deps {
  swarm: Swarm
  scenario: Scenario
  /** The host's clock in ms, only for the search's budget. */
  realNow(): number
  tell(news: SwarmNews): void
  /** The line and the exception of a traceback among some events of a log. */
  locate(log: readonly LabEvent[], events: readonly LabEvent[]): Pick<Finding, 'code' | 'exception'>
}

export type Search = Pick<Extract<SwarmTask, { kind: 'search' }>, 'firstSeed' | 'runs' | 'ms' | 'known'>

/** A search makes this many runs, however slow the machine is. */
const MIN_RUNS = 10
/** The most runs in search of the requests that a failure needs. */
const MAX_REPLAYS = 12
/** The quiet time before the first action of a shortened run, and after the last thing of interest. */
const MARGIN = SECOND / 2

/**
 * Names a violation without the numbers of replicas and of resources in a path, which vary from run to run. An
 * invariant with a wrong body has another cause than one whose request fails.
 */
function causeOf(violation: Violation): string {
  return signatureOf(violation).replaceAll(/(?<=[/-])\d+\b/g, 'N') + (violation.wrongBody ? ' (body)' : '')
}

async function report(
  quarry: Omit<Quarry, 'cause'>,
  violation: Violation,
  known: Set<string>,
  deps: Deps,
): Promise<void> {
  const { tell } = deps
  const cause = causeOf(violation)
  if (known.has(cause)) return
  known.add(cause)
  const hunt = new Hunt(deps, { ...quarry, cause })
  if (quarry.drawn.length > 0)
    tell({ kind: 'found', finding: hunt.findingOf(violation, hunt.whole), isShortest: false })
  tell({ kind: 'phase', phase: 'shrinking' })
  const finding = await hunt.shorten(violation)
  if (finding !== null) tell({ kind: 'found', finding, isShortest: true })
  tell({ kind: 'phase', phase: 'searching' })
}

/** Reports what fails without any fault. Returns that run, unless the lab does not start or stops by itself. */
export async function reportWithoutFaults(seed: number, known: Set<string>, deps: Deps): Promise<Played | null> {
  const { baseline, broken } = await deps.swarm.withoutFaults(seed)
  for (const violation of broken) await report({ seed, drawn: [] }, violation, known, deps)
  return broken.some(({ rule }) => rule === 'stopped') ? null : baseline
}

/** Describes the first violation of a seed that fails with these faults. */
export async function describeSeed(seed: number, faults: Injected[], deps: Deps): Promise<Finding> {
  const { baseline, broken } = await deps.swarm.withoutFaults(seed)
  const violation = (baseline === null ? broken : (await deps.swarm.replay(seed, faults)).broken)[0]!
  const hunt = new Hunt(deps, { seed, drawn: faults, cause: causeOf(violation) })
  return hunt.findingOf(violation, hunt.whole)
}

/** Runs seed after seed, and reports each new way of failing with the shortest run that it finds for it. */
export async function search(task: Search, deps: Deps): Promise<void> {
  const { swarm, scenario, tell } = deps
  const known = new Set(task.known)
  let until: number | undefined
  let runs = 0

  for (let seed = task.firstSeed; runs < task.runs && (runs < MIN_RUNS || deps.realNow() < until!); seed++) {
    const baseline = await reportWithoutFaults(seed, known, deps)
    if (baseline === null) return
    const { broken: anyway } = await swarm.withoutFaults(seed)
    if (until === undefined) tell({ kind: 'phase', phase: 'searching' })
    until ??= deps.realNow() + task.ms

    const judge = async (injected: Injected[], broken: Violation[]): Promise<void> => {
      const violation = broken.find((one) => !anyway.some((other) => causeOf(other) === causeOf(one)))
      const faults = injected.map((fault) => (fault.kind === 'crash' ? 'crash' : fault.command.spec.type))
      runs++
      tell({ kind: 'ran', seed, faults, cause: violation ? causeOf(violation) : null })
      if (violation) await report({ seed, drawn: injected }, violation, known, deps)
    }
    const { injected, broken } = await swarm.run(seed)
    await judge(injected, broken)
    const aimed = runs < task.runs ? aimCrash(seed, injected, baseline) : null
    if (aimed !== null) await judge(aimed, await swarm.attempt(seed, aimed, scenario.requests))
  }
}

/**
 * Repeats a finding on the present code. The shortest run only just fails, so a small change of timing may hide the
 * failure there. It counts as gone only if the run with all the faults that were drawn does not show it either.
 */
export async function retry(finding: Finding, deps: Deps): Promise<void> {
  const hunt = new Hunt(deps, finding)
  const broken = await hunt.attempt(finding.trial)
  // What fails even without faults is a finding of its own, unless it keeps the lab from running at all.
  const anyway = new Set((await deps.swarm.withoutFaults(finding.seed)).broken.map(causeOf))
  const violation = hunt.sameIn(broken) ?? broken.find((one) => one.rule === 'stopped' || !anyway.has(causeOf(one)))
  const outcome: SwarmNews = violation
    ? { kind: 'failed-again', finding: hunt.findingOf(violation, finding.trial) }
    : { kind: 'passed', recording: hunt.recordingOfPass(finding) }
  const inWhole = hunt.sameIn(broken) ? undefined : hunt.sameIn(await hunt.attempt(hunt.whole))
  const again = inWhole && (await hunt.shorten(inWhole))
  deps.tell(again ? { kind: 'failed-again', finding: again } : outcome)
}

type Quarry = Pick<Finding, 'seed' | 'drawn' | 'cause'>

/** Runs variations of one seed, in pursuit of one cause. */
class Hunt {
  readonly #swarm: Swarm
  readonly #quarry: Quarry
  readonly #locate: Deps['locate']
  /** The seed's run as it was drawn. */
  readonly whole: Trial

  constructor({ swarm, scenario, locate }: Deps, { seed, drawn, cause }: Quarry) {
    this.#swarm = swarm
    this.#locate = locate
    this.#quarry = { seed, drawn, cause }
    this.whole = { faults: drawn, requests: scenario.requests }
  }

  attempt({ faults, requests }: Trial): Promise<Violation[]> {
    return this.#swarm.attempt(this.#quarry.seed, faults, requests)
  }

  sameIn(broken: Violation[]): Violation | undefined {
    return broken.find((violation) => causeOf(violation) === this.#quarry.cause)
  }

  /** Removes and shortens faults, then removes requests, and at last the idle time at the beginning. */
  async shorten(violation: Violation): Promise<Finding | null> {
    const { seed, drawn } = this.#quarry
    const fails = async (trial: Trial): Promise<boolean> => this.sameIn(await this.attempt(trial)) !== undefined
    const faults = await this.#swarm.shrink({ seed, hash: '', broken: [violation], injected: drawn })
    const requests = await removeParts(this.whole.requests, (fewer) => fails({ faults, requests: fewer }), {
      left: MAX_REPLAYS,
    })
    const few = { faults, requests }
    // With fewer requests the lab may fail by itself, and then the faults would be blamed wrongly.
    const needsFaults = faults.length === 0 || !(await fails({ faults: [], requests }))
    for (const trial of [...(needsFaults ? [earlier(few), few] : []), { ...this.whole, faults }, this.whole]) {
      const same = this.sameIn(await this.attempt(trial))
      if (same) return this.findingOf(same, trial)
    }
    return null
  }

  /** Describes a violation of the last run, which was that of `trial`. */
  findingOf(violation: Violation, trial: Trial): Finding {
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
      ...this.#quarry,
      ...(isOfStart ? { drawn: [] } : {}),
      cause: causeOf(violation),
      rule: violation.rule,
      title: titleOf(violation),
      story: storyOf(isOfStart ? { faults: [], requests: [] } : trial, sent?.at),
      trial,
      ...(request === undefined ? {} : { request }),
      recording: this.#recording(trial, moment, violation.seq === null),
      ...this.#locate(events, aroundOf(moment, events)),
    }
  }

  /** The last run, which has passed, at the response that took the place of the failure, or else at its end. */
  recordingOfPass({ trial, request }: Finding): Recording {
    const { events } = this.#swarm.last()!
    const outcome = request === undefined ? undefined : events.findLast((event) => requestOf(event) === request)
    return this.#recording(trial, outcome ?? events.at(-1)!, false)
  }

  /** The last run up to `moment` and the end of its faults. `isWhole`: the failure shows only in what comes after. */
  #recording({ faults }: Trial, { seq, t }: LabEvent, isWhole: boolean): Recording {
    const { seed, commands, until: end } = this.#swarm.last()!.schedule
    // The commands for faults come in the order of the faults, so the first one dates all of them.
    const began = commands.find(({ command }) => command.type !== 'http' && command.type !== 'kubectl')?.t ?? 0
    const over = Math.max(t, ...faults.map((fault) => began + fault.at - faults[0]!.at + lasts(fault)))
    const until = isWhole ? end : Math.min(end, over + MARGIN)
    return { seed, commands: commands.filter((command) => command.t <= until), until, moment: { seq, t } }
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
