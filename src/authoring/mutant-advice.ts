import type { CheckResult } from '../contract/grade.ts'
import { isNotStarted } from './service-log.ts'
import { getCheckName } from './results.ts'
import type { Variant } from './variants.ts'

/**
 * Explains what to write, and where, if a mutant does not behave as its mutant.yaml says. `failed`: the failing checks
 * of each seed.
 */
export function mutantAdvice(variant: Variant, failed: CheckResult[][]): string[] {
  if (variant.kind !== 'mutant' || failed.flat().some(isNotStarted)) return []
  const [names = [], ...others] = failed.map((results) => [...new Set(results.map(getCheckName))])
  return [`${variant.source}: ${adviceOn(variant, names, others)}`]
}

function adviceOn({ fails, partly }: Variant, names: string[], others: string[][]): string {
  const same = (a: string[], b: string[]): boolean => a.length === b.length && a.every((name) => b.includes(name))
  if (same(names, fails))
    return 'set `hint` to a part of the hint that is shown, or give the check a hint for this mistake (lab.hint)'
  if (!others.every((other) => same(other, names)))
    return 'the mutant must fail the same checks on every seed: change its files, or the checks'
  if (names.length === 0) return 'the mutant passes every check: change its files, or write a check that it fails'
  // If only some checks ran (-k), the full list of failing checks is not known.
  const written = partly
    ? ''
    : `: write \`fails: [${names.join(', ')}]\` if the mutant is meant to fail those; otherwise`
  return `\`fails\` does not match the failing checks${written === '' ? ': correct it, or' : written} change its files, or the checks`
}
