import { nextFloat, seedStream } from '../../lib/random.ts'
import type { ScenarioResult } from '../scenario/play-scenario.ts'
import type { Injected } from '../scenario/schedule.ts'

/**
 * Moves a schedule's first crash into the handling of a request, as `baseline` (a run without faults) shows it. A request
 * takes milliseconds, so a crash at a random time almost never comes between two of its writes. Returns null if there
 * is no crash or no request.
 */
export function aimCrash(seed: number, drawn: Injected[], baseline: ScenarioResult): Injected[] | null {
  const crash = drawn.find(({ kind }) => kind === 'crash')
  const finished = baseline.during.filter(({ outcome }) => outcome?.kind === 'http.response')
  const writes = finished.filter(({ request }) => request.method !== 'GET')
  const targets = writes.length > 0 ? writes : finished
  const target = targets.findLast(({ at }) => at - baseline.from <= (crash?.at ?? 0)) ?? targets[0]
  if (crash === undefined || target === undefined) return null
  const within = Math.round(nextFloat(seedStream(seed, 'aim')) * (target.outcome!.t - target.at))
  return [{ ...crash, at: target.at - baseline.from + within }]
}
