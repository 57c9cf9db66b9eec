import { countKinds, describe, kindOfViolation, shrink, simulate, type Launch } from './simulate.ts'
import type { Step } from './steps.ts'

const STEPS_OF_A_VISIT = 100

/** Simulates one visit for each seed from `first` on. Returns each kind of violation once, in its shortest form. */
export async function explore(launch: Launch, first: number, count: number) {
  const steps: Step[] = []
  const violations = new Map<string, string>()
  for (let seed = first; steps.length < count && violations.size < 8; seed++) {
    const outcome = await simulate(launch, seed, STEPS_OF_A_VISIT)
    steps.push(...outcome.steps)
    const kind = kindOfViolation(outcome)
    if (kind !== undefined && !violations.has(kind))
      violations.set(kind, `After ${steps.length} steps. ${describe(await shrink(launch, outcome))}`)
  }
  return { violations: [...violations.values()], taken: countKinds(steps) }
}
