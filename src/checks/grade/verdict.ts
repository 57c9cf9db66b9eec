import type { CheckResult, Verdict } from '../../contract/grade.ts'
import { sumPoints } from '../../contract/sum-points.ts'

/** Calculates the verdict. A check earns its points if it passed on every seed. A skipped one does not count at all. */
export function computeVerdict(results: CheckResult[], error: string): Verdict {
  const checks = new Map<string, { worth: number; passed: boolean }>()
  for (const { id, outcome, points: worth } of results) {
    if (outcome !== 'skipped')
      checks.set(id, {
        worth: checks.get(id)?.worth ?? worth,
        passed: outcome === 'passed' && checks.get(id)?.passed !== false,
      })
  }
  const all = [...checks.values()]
  const [points, pointsMax] = [all.filter(({ passed }) => passed), all].map((some) =>
    sumPoints(some.map(({ worth }) => worth)),
  ) as [number, number]
  return { results, points, pointsMax, error }
}
