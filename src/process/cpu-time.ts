import type { Ns } from '../lib/time.ts'
import { TICK } from '../contract/process.ts'

/** The steps in which time advances for a program that spins. */
const QUANTUM: Ns = 500_000
/** The cost of reading a clock, besides its ticks: about as much as writing a log record. */
const LOOK: Ns = 25_000

/**
 * The work of a signal check in C code and of a print that is flushed at once, relative to a tick of the eval loop
 * (about 2 µs). Measured.
 */
const [LOOK_IN_C, PRINT] = [0.125, 0.5]

/** How many further budgets a program may use up between its imports. */
const BUDGETS_FOR_IMPORTS = 9

/**
 * Counts the work of one process in ticks (see Instance.onTick), and detects whether it spins. A program spins if it
 * reads a clock again and again to wait for a certain time. Time would stand still for it, so it would wait for ever
 * (SPEC T4).
 */
export class CpuMeter {
  /** Ticks since the program last returned to its event loop, and ticks of this step. */
  ticks = 0
  stepTicks = 0
  /** The part of `stepTicks` that came from `compute`. */
  chargedTicks = 0
  /** Reads of a clock in this step, since Python last asked for them. */
  stepReads = 0
  /** Work since the program last returned, in units of about one tick of the eval loop. */
  work = 0
  /** Nanoseconds of processor time since the process started. */
  total: Ns = 0
  /** The program was interrupted because it spins, and has not reacted yet. */
  interrupted = false
  readonly #rounds: () => number
  /** The number of event loop rounds at the last check. */
  #seen = 0
  #reads = 0
  #spins = false
  /** The work at the last interruption for working too long. */
  #toldAt = 0
  /** The work before imports that no longer counts. */
  #forgiven = 0

  /**
   * `rounds` returns how many rounds the program's event loop has made. It distinguishes many small callbacks at one
   * instant from a single one that never ends.
   */
  constructor(rounds: () => number) {
    this.#rounds = rounds
  }

  /** Starts counting again, because the program has returned to its event loop or another of its threads runs. */
  renew(): void {
    this.ticks = this.#reads = this.work = this.#toldAt = this.#forgiven = 0
    this.#spins = this.interrupted = false
  }

  #look(): void {
    const rounds = this.#rounds()
    if (rounds === this.#seen) return
    this.#seen = rounds
    this.renew()
  }

  /**
   * Renews the budget of a program that begins another import: a large project needs more than one budget to start.
   * This is limited, because an endless loop may import something, too.
   */
  imports(limit: number): void {
    if (this.work < limit / 2 || this.#toldAt > 0 || this.#forgiven + this.work > limit * BUDGETS_FOR_IMPORTS) return
    this.#forgiven += this.work
    this.work = 0
  }

  /** Counts a print. */
  print(): void {
    this.#look()
    this.work += PRINT
  }

  /** Counts a read of a clock. */
  read(): void {
    this.#look()
    this.#reads++
    this.stepReads++
  }

  tick(inC: boolean): void {
    this.#look()
    this.work += inC ? LOOK_IN_C : 1
    this.ticks++
    this.stepTicks++
    this.total += TICK
  }

  /** Counts the time of a call that computes, such as a run of a model. */
  compute(time: Ns): void {
    this.stepTicks += Math.round(time / TICK)
    this.chargedTicks += Math.round(time / TICK)
    this.total += time
  }

  /**
   * Whether to interrupt the program now because it has worked for too long. Repeats, because the program may ignore
   * it.
   */
  isOver(limit: number): boolean {
    if (this.work <= limit || this.work < this.#toldAt + 1000) return false
    this.#toldAt = this.work
    return true
  }

  /** Whether the program has read a clock so often for its amount of work that it must be waiting for a time. */
  #looksOften(): boolean {
    if (this.#spins) return this.#reads > 0 && this.#owed() >= QUANTUM
    return (
      this.#reads >= 20_000 ||
      (this.#reads >= 1000 && this.ticks >= 60_000) ||
      (this.#reads >= 20 && this.ticks >= 300_000)
    )
  }

  /**
   * Whether to interrupt the program now because it spins. True only once, because handling the interruption is work,
   * too.
   */
  interruptSpin(): boolean {
    if (this.interrupted || !this.#looksOften()) return false
    this.interrupted = true
    return true
  }

  /** The time for the clock reads and the work since the program last returned. */
  #owed(): Ns {
    return this.ticks * TICK + this.#reads * LOOK
  }

  /**
   * How many nanoseconds the program has to wait now. Spinning is detected late, and the time before that is not
   * charged.
   */
  charge(): Ns {
    if (!this.#spins) {
      this.total += QUANTUM
      return QUANTUM
    }
    const cost = this.#owed()
    // Ticks were already added as they happened.
    this.total += cost - this.ticks * TICK
    return cost
  }

  /** The program continues in the middle of its loop. From now on its work takes time. */
  spinOn(): void {
    this.#spins = true
  }
}
