import { RESPONSE, TIME, type Observation } from './summarise-effects.ts'
import type { Outcome } from './trial.ts'

/** One thing that an action has brought about, without the change and with it. */
export interface EffectComparison {
  what: string
  main: string[]
  branch: string[]
  differs: boolean
}

/** Two times differ only if they are this far apart, both in ms and as a factor. */
const APART = { ms: 100, factor: 1.25 }

/** [RV2] Returns for each action its responses and their time, and whatever else differs. */
export const compareOutcomes = (main: Outcome, branch: Outcome): EffectComparison[][] =>
  main.steps.map(({ effects: before }, i) => {
    const after = branch.steps[i]?.effects ?? []
    const names = new Set([RESPONSE, TIME, ...[...before, ...after].map(({ what }) => what)])
    return [...names].flatMap((what) => {
      const [a, b] = [before, after].map((all) => all.find((one) => one.what === what))
      const differs = differ(a, b)
      const isShown = differs || (a !== undefined && (what === RESPONSE || what === TIME))
      return isShown ? [{ what, main: linesOf(a), branch: linesOf(b), differs }] : []
    })
  })

/** A pull request claims that callers notice nothing, so any difference disproves it. */
export const hasDifference = (compared: readonly EffectComparison[][]): boolean =>
  compared.flat().some(({ differs }) => differs)

function differ(a: Observation | undefined, b: Observation | undefined): boolean {
  if (!a || !b || !('ms' in a) || !('ms' in b)) return linesOf(a).join('\n') !== linesOf(b).join('\n')
  const [short, long] = [Math.min(a.ms, b.ms), Math.max(a.ms, b.ms)]
  return long - short > APART.ms && long > short * APART.factor
}

export function linesOf(seen: Observation | undefined): string[] {
  if (seen === undefined) return ['none']
  if ('lines' in seen) return seen.lines
  return [seen.ms < 1000 ? `${Math.round(seen.ms)} ms` : `${(seen.ms / 1000).toFixed(1)} s`]
}
