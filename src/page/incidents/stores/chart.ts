import type { Outcome } from './schemas.ts'

/** Where a chart draws a shift, from 0 to 100. All shifts of one incident have the same scale. */
export function scaleShifts(outcomes: readonly Outcome[]): { x(t: number): number; from: number; to: number } {
  const times = outcomes.flatMap(({ customers }) => customers.map(({ t }) => t))
  const [from, to] = times.length > 0 ? [Math.min(...times), Math.max(...times)] : [0, 0]
  return { x: (t) => Math.min(100, Math.max(0, 1.5 + (97 * (t - from)) / (to - from || 1))), from, to }
}
