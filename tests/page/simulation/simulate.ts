import { seedStream } from '../../../src/lib/random.ts'
import type { Browser } from './browser.ts'
import { drawStep, isPossible, kindOf, type Step } from './steps.ts'
import { Violation, Visit } from './visit.ts'

/** Returns a browser with an empty profile. The seed decides whatever the driver varies. */
export type Launch = (seed: number) => Promise<Browser>

export interface Outcome {
  seed: number
  /** The steps that were taken, without those of the final audit. */
  steps: Step[]
  /** What broke a law; null if nothing did. */
  violation: string | null
}

async function play(launch: Launch, seed: number, choose: (visit: Visit) => Iterable<Step>): Promise<Outcome> {
  await using browser = await launch(seed)
  const [visit, steps] = [new Visit(browser), [] as Step[]]
  try {
    await visit.take({ do: 'open a tab' })
    for (const step of choose(visit)) {
      steps.push(step)
      await visit.take(step)
    }
    await visit.audit()
    return { seed, steps, violation: null }
  } catch (error) {
    if (error instanceof Violation) return { seed, steps, violation: error.message }
    throw new Error(describe({ seed, steps, violation: 'The driver has failed.' }), { cause: error })
  }
}

/** Lets a person take `count` random steps in a new browser. */
export const simulate = (launch: Launch, seed: number, count: number): Promise<Outcome> =>
  play(launch, seed, function* (visit) {
    const random = seedStream(seed, 'steps')
    for (let i = 0; i < count; i++) yield drawStep(visit.situation, seed, random)
  })

/** Takes those of the steps that are possible when their turn comes. */
export const replay = (launch: Launch, seed: number, steps: readonly Step[]): Promise<Outcome> =>
  play(launch, seed, function* (visit) {
    for (const step of steps) if (isPossible(step, visit.situation)) yield step
  })

/** What a violation has in common with others of its kind. */
export const kindOfViolation = ({ violation }: Outcome): string | undefined => violation?.replaceAll(/\d+/g, 'N')

/** Leaves out ever smaller runs of steps, for as long as the same violation remains. */
export async function shrink(launch: Launch, failed: Outcome): Promise<Outcome> {
  let best = failed
  for (const size of [32, 16, 8, 4, 2, 1, 1])
    for (let end = best.steps.length; end > 0; end = Math.min(end - size, best.steps.length)) {
      const from = Math.max(0, end - size)
      const shorter = await replay(launch, best.seed, best.steps.toSpliced(from, end - from))
      if (kindOfViolation(shorter) === kindOfViolation(failed)) best = shorter
    }
  return best
}

export const describe = ({ seed, steps, violation }: Outcome): string =>
  [`Seed ${seed}: ${violation}`, ...steps.map((step) => `  ${JSON.stringify(step)},`)].join('\n')

export const countKinds = (steps: readonly Step[]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(steps, kindOf)].map(([kind, all]) => [kind, all.length] as const).sort())
