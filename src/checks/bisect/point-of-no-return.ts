import type { LabEvent } from '../../contract/events.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { Happening, Remedy, PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import { lastSuccess } from './last-success.ts'
import type { Moment } from './moments.ts'
import type { Continuation, Departure, Steering } from './counterfactuals.ts'
import { happeningAt, isLastSignificantEvent } from './significant-event.ts'

/** A failed run that can be replayed, whoever drives and judges it. */
export interface FailedRun {
  steering: Steering
  /** Replays the run from its start. Resolves to whether it succeeds. */
  play(): Promise<boolean>
  /** The log of the last replay. */
  log(): readonly LabEvent[]
}

export interface Bounds {
  /** The most runs. */
  most: number
  isOver(): boolean
  /** Called after each run with the number of runs so far. */
  tell(runs: number): void
}

interface TurningPoint {
  position: number
  remedy: Remedy
  moment: Happening
  other: Happening | null
}

/** Changes of the whole run from a moment on. A change that helps from one moment also helps from every earlier one. */
const COURSES: readonly Continuation[] = [
  { kind: 'requests', gap: 50 * MS },
  { kind: 'requests', gap: SECOND },
  { kind: 'order', seed: 1 },
  { kind: 'order', seed: 2 },
]
const OTHER_CHANCE: readonly Continuation[] = [
  { kind: 'chance', seed: 1001 },
  { kind: 'chance', seed: 1002 },
]
/**
 * The longest delay of a message. It is short enough that a final request, which checks the message's effect, does not
 * overtake it.
 */
const MAX_LATER = 2 * SECOND
const NEW_CONNECTION = 10 * MS
/**
 * How many single messages to try after the best moment so far: all if there are at most FEW, otherwise one after the
 * other until MAX_MISSES in a row have not helped.
 */
const FEW = 24
const MAX_MISSES = 8
/**
 * How many crashes to try. A check may kill a service at each of its steps, and then it failed after one of the last.
 */
const MAX_CRASHES = 3

/** Finds the last moment from which a changed continuation of a failed run succeeds (SPEC E9). */
export async function findPointOfNoReturn(run: FailedRun, bounds: Bounds): Promise<PointOfNoReturn> {
  run.steering.begin(null)
  const passes = await run.play()
  bounds.tell(1)
  const none = { moment: null, remedy: null, other: null, isLast: false, isWhole: true }
  if (passes) return { outcome: 'passes', ...none, runs: 1 }
  return new Search(run, bounds, [...run.log()]).run()
}

class Search {
  readonly #run: FailedRun
  readonly #bounds: Bounds
  readonly #log: readonly LabEvent[]
  readonly #moments: readonly Moment[]
  #found: TurningPoint | null = null
  /** The range of kernel events to search. */
  #part = { from: 0, to: Infinity }
  #runs = 1
  #isWhole = true

  constructor(run: FailedRun, bounds: Bounds, log: readonly LabEvent[]) {
    this.#run = run
    this.#bounds = bounds
    this.#log = log
    this.#moments = run.steering.moments
  }

  async run(): Promise<PointOfNoReturn> {
    // A check that goes through many crashes failed at the last one. Everything before went well and takes long to
    // replay.
    const last = this.#run.steering.lastCrashPoint
    for (const part of last === null
      ? [{ from: 0, to: Infinity }]
      : [
          { from: last, to: Infinity },
          { from: 0, to: last },
        ]) {
      this.#part = part
      if (this.#found === null) await this.#search()
    }
    this.#part = { from: 0, to: Infinity }
    if (this.#found === null) await this.#follow({ kind: 'faults' }, this.#hasAdversity() ? this.#moments : [])
    const { moment = null, remedy = null, other = null } = this.#found ?? {}
    return {
      outcome: moment === null ? 'never' : 'found',
      moment,
      remedy,
      other,
      isLast: moment !== null && isLastSignificantEvent(this.#log, moment.event),
      runs: this.#runs,
      isWhole: this.#isWhole,
    }
  }

  async #search(): Promise<void> {
    // If no two messages can change places, there is no other order to try.
    if (this.#racing(0).length > 0)
      for (const way of COURSES)
        await this.#follow(
          way,
          this.#moments.filter(({ message }) => message?.isToProcess),
        )
    if (this.#log.some(({ kind }) => kind === 'fault.arm'))
      for (const way of OTHER_CHANCE) await this.#follow(way, this.#moments)
    await this.#crashEarlier()
    await this.#delayOne()
  }

  async #succeeds(departure: Departure): Promise<boolean> {
    if (this.#runs >= this.#bounds.most || this.#bounds.isOver()) {
      this.#isWhole = false
      return false
    }
    this.#run.steering.begin(departure)
    const succeeds = await this.#run.play()
    this.#bounds.tell(++this.#runs)
    return succeeds
  }

  /**
   * Finds the last moment from which this change helps, if it is later than the best so far. If it is not, a single run
   * shows that.
   */
  async #follow(way: Continuation, moments: readonly Moment[]): Promise<void> {
    const later = this.#after(moments)
    const first = later[0]
    if (first === undefined || !(await this.#succeeds({ position: first.position, way }))) return
    const place = await lastSuccess(
      later.length,
      async (i) => i === 0 || this.#succeeds({ position: later[i]!.position, way }),
    )
    this.#take(later[place]!, way.kind)
  }

  #after = (moments: readonly Moment[]): Moment[] =>
    moments.filter(({ position }) => position > (this.#found?.position ?? -1) && this.#isInPart(position))

  #isInPart = (position: number): boolean => position >= this.#part.from && position < this.#part.to

  /** Tries the crash at another moment: before each of the steps that the process made after its last start. */
  async #crashEarlier(): Promise<void> {
    const crashes = this.#log.filter((event) => event.kind === 'process.exit' && event.cause === 'crash')
    for (const crash of crashes.slice(-MAX_CRASHES).reverse()) {
      const { process, seq } = crash
      const born =
        this.#log.findLast((event) => event.seq < seq && event.kind === 'process.start' && event.process === process)
          ?.seq ?? 0
      const steps = this.#after(
        this.#moments.filter((moment) => moment.runs?.process === process && moment.seq > born && moment.seq < seq),
      )
      const place = await lastSuccess(steps.length, (i) =>
        this.#succeeds({ position: steps[i]!.position, way: { kind: 'crash', process } }),
      )
      if (place >= 0) this.#take(steps[place]!, 'crash', { t: crash.t, event: crash, message: null })
    }
  }

  /** Tries to delay a single message. */
  async #delayOne(): Promise<void> {
    // Tries the best moment again, because the name of a message says more than "another order helps".
    const isKnown = this.#found?.remedy === 'message' || this.#found?.remedy === 'crash'
    const all = this.#racing((this.#found?.position ?? -1) + (isKnown ? 1 : 0))
    if (all.length <= FEW || this.#found === null) {
      for (const moment of all.slice(-FEW).reverse()) if (await this.#helpsLater(moment)) return
      if (all.length > FEW) this.#isWhole = false
      return
    }
    let missesLeft = MAX_MISSES
    for (const moment of all) {
      if (missesLeft-- === 0) return
      if (await this.#helpsLater(moment)) missesLeft = MAX_MISSES
    }
  }

  /**
   * Whether it helps to delay a message until after one of the next. If so, finds the one after which it has to arrive.
   */
  async #helpsLater({ moment, next }: Race): Promise<boolean> {
    const helps = (other: Moment): Promise<boolean> =>
      this.#succeeds({ position: moment.position, way: { kind: 'message', ns: delayFor(moment, other) } })
    const first = next[0]!
    if (await helps(first)) {
      this.#take(moment, 'message', first)
      return true
    }
    const rest = next.slice(1).toReversed()
    if (rest.length === 0 || !(await helps(rest[0]!))) return false
    const place = await lastSuccess(rest.length, async (i) => i === 0 || helps(rest[i]!))
    this.#take(moment, 'message', rest[place]!)
    return true
  }

  /** Messages that reach a process shortly before others, so that they could change places. */
  #racing(from: number): Race[] {
    const arrivals = this.#moments.filter(({ message }) => message?.isToProcess)
    return arrivals.flatMap((moment, i) => {
      if (moment.position < from || !this.#isInPart(moment.position)) return []
      const { at, conn } = moment.message!
      const next: Moment[] = []
      for (let j = i + 1; j < arrivals.length && arrivals[j]!.t - moment.t <= MAX_LATER; j++) {
        const { message, t } = arrivals[j]!
        // On the same connection, only another request can overtake this one, because it would use a new connection.
        const canOvertake = message!.conn !== conn || message!.isRequest
        // If several messages arrive at one instant, the last one stands for all of them.
        if (message!.at === at && canOvertake) next.splice(next.at(-1)?.t === t ? -1 : next.length, 1, arrivals[j]!)
      }
      return next.length > 0 ? [{ moment, next }] : []
    })
  }

  #hasAdversity(): boolean {
    return this.#run.steering.ordered.length > 0 || this.#log.some(({ kind }) => kind === 'fault.arm')
  }

  #take(moment: Moment, remedy: Remedy, other: Moment | Happening | null = null): void {
    const shown = (moment: Moment): Happening | null => happeningAt(this.#log, this.#moments, moment)
    const ordered =
      remedy === 'faults' ? this.#run.steering.ordered.find(({ position }) => position === moment.position) : undefined
    const happened = ordered ? this.#orderedAt(ordered.seq) : shown(moment)
    if (happened)
      this.#found = {
        position: moment.position,
        remedy,
        moment: happened,
        other: other && 'position' in other ? shown(other) : other,
      }
  }

  /** The result of a crash or fault that was ordered: the event after the command. */
  #orderedAt(seq: number): Happening {
    const event = this.#log[seq + 1] ?? this.#log[seq]!
    return { t: event.t, event, message: null }
  }
}

/** A message, and the later ones that could overtake it. */
interface Race {
  moment: Moment
  next: Moment[]
}

/** If both are requests on the same connection, the other one needs a new connection, which takes time to open. */
const delayFor = (moment: Moment, other: Moment): Ns =>
  other.t - moment.t + (moment.message!.conn === other.message!.conn ? NEW_CONNECTION : 1)
