import type { Executor, Stage } from '../../../contract/k6.ts'
import { msToNs, type Ns } from '../../../lib/time.ts'

export const sumStageDurations = (stages: readonly Stage[]): number =>
  stages.reduce((sum, { duration }) => sum + duration, 0)

/**
 * When the iteration `n` (from 0) begins, counted from the scenario's start; null if none does any more. That is when
 * the area below the rate has grown to a whole number. Source: k6's lib/executor/ramping_arrival_rate.go
 */
export function arrivalAt({ start, stages, atOnce }: Extract<Executor, { kind: 'arrivals' }>, n: number): Ns | null {
  let left = atOnce ? n : n + 1
  let [rate, begun] = [start, 0]
  for (const { target, duration } of stages) {
    const area = ((rate + target) / 2) * duration
    // 20 a second for 30 s are 600 iterations, although the product may be a little more or less.
    const rounding = 1e-9 * area
    if (area > 0 && (atOnce ? left < area - rounding : left <= area + rounding)) {
      const slope = (target - rate) / duration
      const after = left === 0 ? 0 : (2 * left) / (rate + Math.sqrt(Math.max(0, rate * rate + 2 * slope * left)))
      return msToNs(begun + Math.min(after, duration))
    }
    left -= area
    rate = target
    begun += duration
  }
  return null
}

/** How many virtual users there are from when on. They come and go one by one. */
export function buildVuSchedule({ start, stages }: Extract<Executor, { kind: 'vus' }>): { at: Ns; users: number }[] {
  const changes = [{ at: 0, users: start }]
  let [users, begun] = [start, 0]
  for (const { target, duration } of stages) {
    const steps = duration === 0 ? 1 : Math.abs(target - users)
    for (let i = 1; i <= steps; i++)
      changes.push({ at: msToNs(begun + (duration * i) / steps), users: users + ((target - users) * i) / steps })
    users = target
    begun += duration
  }
  return changes
}
