import type { WorldCommand } from '../../contract/commands.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'
import { hashToUnitFloat } from '../../lib/random.ts'
import { extractDeliveredMessage, peekNextMoment, type Message, type Moment } from './moments.ts'

/** How a run continues differently from the original (contract/point-of-no-return.ts). */
export type Continuation =
  | { kind: 'message'; ns: Ns }
  | { kind: 'requests'; gap: Ns }
  | { kind: 'order'; seed: number }
  | { kind: 'crash'; process: string }
  | { kind: 'chance'; seed: number }
  | { kind: 'faults' }

/** The kernel event from which a run takes another course. */
export interface Departure {
  position: number
  way: Continuation
}

/** A crash or a fault that the driver of the run has ordered. */
export interface OrderedFault {
  position: number
  seq: number
  command: Extract<WorldCommand, { type: 'crash' | 'arm' }>
}

type Apply = (command: WorldCommand) => void

/** Another order of messages delays each connection by one of these times, drawn by the connection's number. */
const DELAYS: readonly Ns[] = [0, 0, 20 * MS, SECOND]
/** A changed run is abandoned after this many times the steps of the failed one. */
const LONGER = 4
const MIN_EXTRA_STEPS = 20_000

/**
 * Replays one run again and again: exactly as it was up to a departure, and differently from there on. The driver of
 * the world (a check, a schedule) does not notice.
 */
export class Steering {
  /** The failed run, event by event. */
  readonly moments: Moment[] = []
  readonly ordered: OrderedFault[] = []
  readonly #isOver: () => boolean
  #departure: Departure | null = null
  #isRecording = false
  /** When the run departed from the original, and until when messages are delayed. */
  #leftAt: Ns | null = null
  #delayedUntil: Ns = 0
  /** Connections that were already delayed, and processes whose crash has already happened or is left out. */
  readonly #met = new Set<string>()
  readonly #spared = new Set<string>()
  /** How many crash points this run has had. */
  #crashPoints = 0

  constructor(isOver: () => boolean) {
    this.#isOver = isOver
  }

  /**
   * The position at which the failed run reached the last of its crash points, because a check may go through all of
   * them (`lab.crash_points`). Null if no crash waited for a point.
   */
  get lastCrashPoint(): number | null {
    return this.ordered.findLast(({ command }) => isCrashPoint(command))?.position ?? null
  }

  /** Called before each run. null for the first one, which is recorded. */
  begin(departure: Departure | null): void {
    this.#departure = departure
    this.#isRecording = departure === null
    this.#leftAt = null
    this.#delayedUntil = 0
    this.#met.clear()
    this.#spared.clear()
    this.#crashPoints = 0
  }

  attach(world: World): World {
    const runUntil = world.runUntil.bind(world)
    const apply = world.apply.bind(world)
    world.apply = (command) => {
      if (!this.#withholds(command, world, apply)) apply(command)
    }
    world.runUntil = async (t, budget = {}) => {
      for (;;) {
        let isTurn = false
        const stop = (): boolean => (budget.stop?.() ?? false) || (isTurn = this.#isTurn(world))
        const result = await runUntil(t, { ...budget, stop })
        if (result !== 'budget' || !isTurn) return result
        await this.#turn(world, apply)
      }
    }
    return world
  }

  /** Before each kernel event, checks whether something has to be done first. */
  #isTurn(world: World): boolean {
    if (this.#isOver() || this.#isEndless(world)) return true
    if (this.#isRecording && world.steps > (this.moments.at(-1)?.position ?? -1))
      this.moments.push(peekNextMoment(world)!)
    if (this.#departure === null || world.steps < this.#departure.position) return false
    return this.#leftAt === null || this.#nextDelay(world) !== null
  }

  #isEndless({ steps }: World): boolean {
    const [first, last] = [this.moments[0], this.moments.at(-1)]
    if (this.#departure === null || !first || !last) return false
    return steps - first.position > LONGER * (last.position - first.position) + MIN_EXTRA_STEPS
  }

  async #turn(world: World, apply: Apply): Promise<void> {
    if (this.#isOver() || this.#isEndless(world)) return world.end('given-up', 'this run was given up')
    if (this.#leftAt === null) return this.#leave(world, apply)
    const { message, t, ns, isLook } = this.#nextDelay(world)!
    if (isLook) return apply({ type: 'delay', conn: message.conn, to: message.to, ns })
    this.#met.add(keyOf(message))
    this.#delay(apply, message, t, ns)
  }

  async #leave(world: World, apply: Apply): Promise<void> {
    const { way } = this.#departure!
    const next = arriving(world)
    this.#leftAt = world.now
    if (way.kind === 'message' && next) this.#delay(apply, next.message, next.t, way.ns)
    else if (way.kind === 'requests') this.#queueUp(world, apply, way.gap)
    else if (way.kind === 'crash') {
      apply(crashNow(world, way.process))
      this.#spared.add(way.process)
    } else if (way.kind === 'faults') {
      for (const { id } of [...world.state.faults]) apply({ type: 'clear', id })
    } else if (way.kind === 'chance') {
      const here = world.checkpoint()
      if (here) await world.restore(here, { seed: way.seed })
    }
  }

  #delay(apply: Apply, { conn, to }: Message, t: Ns, ns: Ns): void {
    if (ns <= 0) return
    apply({ type: 'delay', conn, to, ns })
    this.#delayedUntil = Math.max(this.#delayedUntil, t + ns)
  }

  /** Makes the requests that are in flight arrive one after another. */
  #queueUp(world: World, apply: Apply, gap: Ns): void {
    for (const event of world.state.queue.toSorted((a, b) => a.t - b.t || a.seq - b.seq)) {
      const message = extractDeliveredMessage(event, world.state)
      if (!message?.isRequest || !message.isToProcess || this.#met.has(keyOf(message))) continue
      this.#met.add(keyOf(message))
      this.#delay(apply, message, event.t, this.#met.size * gap)
    }
  }

  /** The message that is about to arrive, and its delay; null if it has none. */
  #nextDelay(world: World): { message: Message; t: Ns; ns: Ns; isLook: boolean } | null {
    const next = arriving(world)
    if (!next?.message.isToProcess) return null
    const { message, t } = next
    // A request that looks at the effect of a delayed message must come after it. Otherwise the run would pass because
    // nobody saw it fail.
    const isNew = message.isRequest && message.isFromOutside && message.sent > this.#leftAt!
    if (isNew && t <= this.#delayedUntil) return { message, t, ns: this.#delayedUntil - t + 1, isLook: true }
    if (this.#met.has(keyOf(message))) return null
    const { way } = this.#departure!
    // Requests between services continue. Those from outside wait for their turn.
    if (way.kind === 'requests')
      return message.isRequest && message.isFromOutside
        ? { message, t, ns: this.#met.size * way.gap, isLook: false }
        : null
    if (way.kind !== 'order') return null
    const ns = DELAYS[Math.floor(hashToUnitFloat(way.seed, 'order', message.conn * 2 + message.to) * DELAYS.length)]!
    return { message, t, ns, isLook: false }
  }

  /** Whether the departure leaves out a command of the run's driver. */
  #withholds(command: WorldCommand, world: World, apply: Apply): boolean {
    if (this.#isRecording && (command.type === 'crash' || command.type === 'arm'))
      this.ordered.push({ position: world.steps, seq: world.log.length, command })
    const departure = this.#departure
    const isBeyond =
      isCrashPoint(command) && ++this.#crashPoints > this.ordered.filter((one) => isCrashPoint(one.command)).length
    if (departure === null || world.steps < departure.position) return false
    // The run has passed the crash point at which it failed. Without this, the check would go on through all later
    // points, which the failed run never reached.
    if (isBeyond) return true
    if (departure.way.kind === 'crash') {
      const { process } = departure.way
      // A check that goes through all crash points would try the next one.
      if (command.type === 'arm') return command.spec.type === 'crash'
      const isIt = command.type === 'crash' && [process, world.process(process)?.service].includes(command.process)
      return isIt && this.#spared.delete(process)
    }
    if (departure.way.kind !== 'faults') return false
    if (this.#leftAt === null) void this.#leave(world, apply)
    if (command.type === 'crash') this.#spared.add(command.process)
    // The process never crashed, so there is nothing to restart.
    if (command.type === 'restart') return command.files === undefined && this.#spared.delete(command.process)
    return command.type === 'crash' || command.type === 'arm'
  }
}

const isCrashPoint = (command: WorldCommand): boolean =>
  command.type === 'arm' && command.spec.type === 'crash' && command.spec.at !== undefined

/** Triggers a fault that is waiting to kill the process, because the caller that armed it waits for this event. */
function crashNow(world: World, process: string): WorldCommand {
  const fault = world.state.faults.find(({ spec, waiting }) => spec.type === 'crash' && process in waiting)
  return fault ? { type: 'arm', id: fault.id, spec: { type: 'crash' }, scope: fault.scope } : { type: 'crash', process }
}

function arriving(world: World): { message: Message; t: Ns } | null {
  const event = world.upcoming()
  const message = event && extractDeliveredMessage(event, world.state)
  return message ? { message, t: event.t } : null
}

const keyOf = ({ conn, to }: Pick<Message, 'conn' | 'to'>): string => `${conn}/${to}`
