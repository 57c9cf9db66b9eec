import { nameOfCheck } from './check-names.ts'
import type { CheckResult, PlannedCheck, Verdict } from './grade.ts'
import { sumPoints } from './sum-points.ts'
import { WITHHELD_CHECKS } from './withheld.ts'

/**
 * [G23] A guard is a check that the starter already passes. It earns nothing, and costs its points if it fails. The
 * other checks share the guards' points, so a lesson's total stays the same. [G83] Withheld checks share only among
 * themselves, so that a check is worth as much in the grade as in the page.
 */
type Scored = Pick<PlannedCheck, 'id' | 'points' | 'guard' | 'cost'>

export const GUARDS_EXPLAINED =
  'A guard checks something that already worked. It earns no points, but you lose points if it fails.'

/** A check's id without its file, such as test_status or test_status[404]. */
export const shortName = (id: string): string => id.slice(id.indexOf('::') + 2)

/** A -k expression that selects these checks, by their ids or short names, with all their parameters. */
export const toKeywordExpression = (checks: readonly string[]): string => checks.map(nameOfCheck).join(' or ')

/** `guards`: short names, or ids where two files have a check of the same name. */
export const isGuard = (id: string, guards: readonly string[]): boolean =>
  guards.includes(id) || guards.includes(shortName(id))

/** Scores a verdict by a lesson's guards. Without any, it stays as it is. */
export function withGuards(verdict: Verdict, guards: readonly string[] = []): Verdict {
  const counted = verdict.results.filter(({ outcome }) => outcome !== 'skipped')
  if (!counted.some(({ id }) => isGuard(id, guards))) return verdict
  const worth = worthOf(counted, guards)
  const failed = new Set(counted.filter(({ outcome }) => outcome !== 'passed').map(({ id }) => id))
  const checks = [...worth.values()]
  const earned = sumPoints(checks.map(({ id, points, cost = 0 }) => (failed.has(id) ? -cost : points)))
  return {
    ...verdict,
    points: Math.max(0, earned),
    pointsMax: sumPoints(checks.map(({ points }) => points)),
    results: verdict.results.map((result) => ({ ...result, ...worth.get(result.id) })),
  }
}

/**
 * Gives some checks the points that they have in the verdict on `all` of them: those that are still running, or those
 * of one step.
 */
export function plannedWithGuards<T extends Scored>(
  planned: readonly T[],
  guards: readonly string[] = [],
  all: readonly Scored[] = planned,
): T[] {
  const worth = worthOf(all, guards)
  return planned.map((check) => ({ ...check, ...worth.get(check.id) }))
}

/** `runs` may name a check once for each seed. */
function worthOf(runs: readonly Scored[], guards: readonly string[]): Map<string, Scored> {
  const checks = [...new Map(runs.map(({ id, points }) => [id, { id, points }])).values()]
  const apart = [...Map.groupBy(checks, ({ id }) => id.startsWith(WITHHELD_CHECKS)).values()]
  // Where all withheld checks are guards, only the lesson's own can earn their points, and the maximum must not change.
  const canEarn = (some: Scored[]): boolean => some.some(({ id, points }) => points > 0 && !isGuard(id, guards))
  const scored = (apart.every(canEarn) ? apart : [checks]).flatMap((some) => scoreTogether(some, guards))
  return new Map(scored.map((check) => [check.id, check]))
}

function scoreTogether(checks: readonly Scored[], guards: readonly string[]): Scored[] {
  const guarding = checks.filter(({ id }) => isGuard(id, guards))
  const earning = checks.filter((check) => !guarding.includes(check))
  return [
    ...guarding.map(({ id, points }) => ({ id, points: 0, guard: true as const, cost: points })),
    ...shareOut(sumPoints(guarding.map(({ points }) => points)), earning),
  ]
}

/** Adds `extra` to the checks in proportion to their points, by the largest remainder, in whole points. */
function shareOut(extra: number, checks: readonly Scored[]): Scored[] {
  const total = sumPoints(checks.map(({ points }) => points))
  if (total === 0) return [...checks]
  const shares = checks
    .map(({ id, points }) => ({
      id,
      points,
      whole: Math.floor((extra * points) / total),
      rest: (extra * points) % total,
    }))
    .sort((a, b) => b.rest - a.rest || (a.id < b.id ? -1 : 1))
  const left = extra - sumPoints(shares.map(({ whole }) => whole))
  return shares.map(({ id, points, whole }, i) => ({
    id,
    points: sumPoints([points, whole, Math.min(1, Math.max(0, left - i))]),
  }))
}

/** The ids of the checks that earn their points with these results. */
export function passedOnEverySeed(results: readonly Pick<CheckResult, 'id' | 'outcome'>[]): string[] {
  const counted = results.filter(({ outcome }) => outcome !== 'skipped')
  return [...Map.groupBy(counted, ({ id }) => id)]
    .filter(([, runs]) => runs.every(({ outcome }) => outcome === 'passed'))
    .map(([id]) => id)
}
