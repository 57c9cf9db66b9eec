import type { Clock } from '../../contract/process.ts'
import { nsToMs, type Ns } from '../../lib/time.ts'
import type { Kernel } from '../kernel.ts'
import type { ClockState, FaultState, ProcessState } from '../state.ts'
import { affectsProcess, logProcessHit } from './scope.ts'

export const newClock = (): ClockState => ({ at: 0, mono: 0, rate: 1, jump: 0, settled: 0 })

/** [F22] What a process's monotonic clock shows at a virtual time. It never goes back. */
export const toProcessTime = ({ at, mono, rate }: ClockState, t: Ns): Ns =>
  rate === 1 ? mono + t - at : mono + Math.round((t - at) * rate)

/** The virtual time at which the process's monotonic clock shows `due`, that is, when its deadline is reached. */
export const toVirtualTime = ({ at, mono, rate }: ClockState, due: Ns): Ns =>
  rate === 1 ? at + Math.ceil(due) - mono : at + Math.ceil((due - mono) / rate)

/** The error of the process's wall clock relative to its monotonic clock; undefined if there is none. */
export function wallClock(k: Kernel, process: ProcessState): Clock | undefined {
  if (k.state.faults.length === 0 && process.clock.jump === 0 && process.clock.settled === 0) return undefined
  const wall =
    process.clock.jump + sum(skewsIn(k, process).map((fault) => fault.spec.offset ?? 0)) - nsToMs(process.clock.settled)
  return wall === 0 ? undefined : { wall }
}

type Skew = FaultState & { spec: { type: 'clock_skew'; offset?: number; rate?: number } }

const skewsIn = (k: Kernel, process: ProcessState): Skew[] =>
  k.state.faults.filter((fault): fault is Skew => fault.spec.type === 'clock_skew' && affectsProcess(fault, process))

/**
 * Applies a change of the clock faults: every clock continues from its present time at its new rate, and deadlines move
 * accordingly.
 */
export function applyClockFaults(k: Kernel): void {
  const { now } = k.state
  for (const process of k.state.processes) {
    const { clock } = process
    const skews = skewsIn(k, process)
    for (const fault of skews) logProcessHit(k, fault, process, skewText(fault.spec))
    const rate = skews.reduce((product, fault) => product * (fault.spec.rate ?? 1), 1)
    const mono = toProcessTime(clock, now)
    Object.assign(clock, { at: now, mono, rate })
    // No clock fault is left: the wall clock is corrected, and the monotonic clock keeps its gain.
    if (skews.every((fault) => (fault.spec.rate ?? 1) === 1)) clock.settled = mono - now
    if (process.wake) process.wake.t = Math.max(now, toVirtualTime(clock, process.wake.due))
  }
}

/** [F23] Sets the wall clocks once. Clearing the fault does not set them back. */
export function jumpWallClocks(k: Kernel, fault: FaultState, offset: number): void {
  for (const process of k.state.processes) {
    if (!affectsProcess(fault, process)) continue
    process.clock.jump += offset
    logProcessHit(k, fault, process, `clock set ${offset < 0 ? 'back' : 'forward'} by ${Math.abs(offset)} ms`)
  }
}

function skewText({ offset = 0, rate = 1 }: Skew['spec']): string {
  const parts: string[] = []
  if (offset !== 0) parts.push(`wall clock ${Math.abs(offset)} ms ${offset < 0 ? 'slow' : 'fast'}`)
  if (rate !== 1) parts.push(`clocks run ${rate} times as fast`)
  return parts.join(', ') || 'clock as it is'
}

const sum = (numbers: number[]): number => numbers.reduce((total, n) => total + n, 0)
