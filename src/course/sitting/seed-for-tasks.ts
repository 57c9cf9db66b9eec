import type { SittingRules } from '../../contract/sitting.ts'
import { drawTasks } from './draw-tasks.ts'

/** Enough to find one task among a hundred almost surely. */
const ATTEMPTS = 1000

/**
 * [D27] Returns a seed that draws only the `wanted` tasks, or any seed if none is found. The draw itself stays as it
 * is, so a grader needs to know nothing of this.
 */
export function findSeedForTasks(rules: SittingRules, wanted: readonly string[], randomSeed: () => number): number {
  for (let attempt = 1; ; attempt++) {
    const seed = randomSeed()
    if (attempt === ATTEMPTS || drawTasks(rules, seed).every(({ name }) => wanted.includes(name))) return seed
  }
}
