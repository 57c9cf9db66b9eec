import type { TimedCommand } from '../../contract/commands.ts'
import { isMeasurable } from '../../contract/process.ts'
import type { TravelTarget } from '../../contract/runtime.ts'
import type { Checkpoint, World } from '../../kernel/index.ts'
import { MemoryBudget, type Cache } from '../../process/memory-budget.ts'
import { estimateSize } from './estimate-size.ts'

/** How many checkpoints there may be. */
const MAX_CHECKPOINTS = 60
/** Replaying this many milliseconds of work is preferred to another checkpoint. */
const NEAR = 50
/** The same while somebody is waiting for the lab, which stands still during a checkpoint. */
const NEAR_IF_AWAITED = 500
/** The largest share of a lab's time for making checkpoints. */
const SHARE = 0.015

/** A checkpoint in the tree of everything that was done since the run began. */
interface Kept {
  checkpoint: Checkpoint
  before: Kept | null
  /** Milliseconds of work from the beginning of the run to here, which is how long a replay would take. */
  work: number
  /** Bytes that it shares with no other checkpoint. */
  own: number
}

/**
 * The checkpoints of a watched run (SPEC C3). They are dense for the recent past and sparser further back. If somebody
 * returned to an earlier moment and continued differently, both branches have checkpoints.
 */
export class Checkpoints implements Cache {
  readonly #realNow: () => number
  readonly #budget: MemoryBudget
  #kept: Kept[] = []
  /** The latest checkpoint on the current branch. */
  #last: Kept | null = null
  /** How many checkpoints contain each part. */
  readonly #holders = new Map<ArrayBufferView, number>()
  #bytes = 0
  /** The earliest time (ms) for the next checkpoint. */
  #next = 0

  constructor(realNow: () => number, budget = new MemoryBudget()) {
    this.#budget = budget
    this.#realNow = realNow
    budget.add(this, 'checkpoints')
  }

  dispose(): void {
    this.#budget.remove(this)
  }

  get bytes(): number {
    return this.#bytes
  }
  get count(): number {
    return this.#kept.length
  }

  /** Whether a checkpoint can be put off while somebody is waiting for the lab. `work`: as for `look`. */
  canWait(work: number): boolean {
    return this.#last !== null && work - this.#last.work < NEAR_IF_AWAITED
  }

  /**
   * Saves a checkpoint of this moment if it is time for one. `work`: how many milliseconds the run has worked.
   * `anyway`: even if it is too soon.
   */
  look(world: World, work: number, anyway = false): void {
    const begun = this.#realNow()
    if (!anyway && this.#last !== null && (begun < this.#next || work - this.#last.work < NEAR)) return
    const checkpoint = world.checkpoint(this.#last?.checkpoint)
    if (checkpoint === null) return
    this.#add({ checkpoint, before: this.#last, work, own: ownBytes(checkpoint) })
    this.#next = begun + (this.#realNow() - begun) / SHARE
  }

  /**
   * Returns the latest checkpoint on the way to a place, from which the run will continue. There is always one, because
   * the beginning of the run is kept.
   */
  take(place: TravelTarget): Pick<Kept, 'checkpoint' | 'work'> {
    const before = this.#kept.filter(({ checkpoint }) => leadsTo(checkpoint, place))
    const nearest = before.reduce((one, other) => (isLater(other.checkpoint, one.checkpoint) ? other : one))
    this.#last = nearest
    return nearest
  }

  #add(kept: Kept): void {
    this.#kept.push(kept)
    this.#last = kept
    this.#bytes += kept.own
    for (const part of partsOf(kept.checkpoint)) {
      const holders = this.#holders.get(part) ?? 0
      if (holders === 0) this.#bytes += part.byteLength
      this.#holders.set(part, holders + 1)
    }
    if (this.#kept.length > MAX_CHECKPOINTS) this.dropOne()
    this.#budget.makeRoom('checkpoints')
  }

  dropOne(): boolean {
    const least = this.#last && this.#leastUseful()
    if (least) this.#drop(least)
    return least !== null
  }

  #drop(kept: Kept): void {
    this.#kept = this.#kept.filter((other) => other !== kept)
    if (this.#last === kept) this.#last = kept.before
    for (const other of this.#kept) if (other.before === kept) other.before = kept.before
    this.#bytes -= kept.own
    for (const part of partsOf(kept.checkpoint)) {
      const holders = this.#holders.get(part)! - 1
      if (holders > 0) this.#holders.set(part, holders)
      else {
        this.#holders.delete(part)
        this.#bytes -= part.byteLength
      }
    }
  }

  /**
   * The checkpoint to drop next. Abandoned branches go first, the oldest before others. Then follows the one whose
   * neighbours are closest together relative to its age. The latest one goes last.
   */
  #leastUseful(): Kept | null {
    const way = new Set<Kept>()
    for (let at = this.#last; at !== null; at = at.before) way.add(at)
    const left = this.#kept.find((kept) => !way.has(kept))
    if (left !== undefined) return left
    const [last, ...earlier] = way
    let least: Kept | null = null
    let leastGap = Infinity
    let after = last!
    for (const kept of earlier) {
      const gap = (after.work - (kept.before?.work ?? 0)) / (last!.work - kept.work + 1)
      // The beginning of the run has no predecessor and is always kept.
      if (kept.before !== null && gap < leastGap) [least, leastGap] = [kept, gap]
      after = kept
    }
    return least ?? (last!.before === null ? null : last!)
  }
}

/** Whether a checkpoint lies on the way to this place: all commands before it are the same. */
function leadsTo({ state, log }: Checkpoint, { t, seq = Infinity, commands, known }: TravelTarget): boolean {
  if (
    state.now > t ||
    log.gone + log.events.length > Math.min(seq + 1, known) ||
    state.recorded.length > commands.length
  )
    return false
  const next = commands[state.recorded.length]
  if (next !== undefined && (next.t < state.now || (next.t === state.now && next.step < state.steps))) return false
  return state.recorded.every((command, i) => keyOf(command) === keyOf(commands[i]!))
}

/** Compares two checkpoints on the same branch. */
const isLater = ({ state: a }: Checkpoint, { state: b }: Checkpoint): boolean =>
  a.now === b.now && a.steps === b.steps ? a.recorded.length > b.recorded.length : a.now >= b.now && a.steps >= b.steps

const keys = new WeakMap<TimedCommand, string>()
function keyOf(command: TimedCommand): string {
  let key = keys.get(command)
  if (key === undefined) keys.set(command, (key = JSON.stringify([command.t, command.step, command.command])))
  return key
}

function* partsOf({ state, processes }: Checkpoint): Iterable<ArrayBufferView> {
  for (const saved of processes) if (isMeasurable(saved?.image)) yield* saved.image.parts()
  for (const files of Object.values(state.volumes)) yield* Object.values(files)
}

function ownBytes({ state, processes }: Checkpoint): number {
  const images = processes.map((saved) => (isMeasurable(saved?.image) ? null : saved?.image))
  return estimateSize([images, state.queue, state.conns, state.processes.map(({ left, disk }) => [left, disk])])
}
