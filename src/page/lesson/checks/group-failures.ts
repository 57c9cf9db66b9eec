import { isProvedFailure } from '../../../contract/check-outcome.ts'
import type { CheckSummary } from '../../shared/stores/progress/check-summary.ts'

/**
 * [U47] Groups failures with the same mistake, or the same message and hint, at the position of the first. Hidden checks
 * do not say why they failed, so they only join a mistake that another check shows, or a service that did not start.
 */
export function groupFailuresByReason(summaries: readonly CheckSummary[]): readonly (readonly CheckSummary[])[] {
  const shown = new Set(summaries.flatMap((one) => (one.hidden ? [] : (one.shown.cause?.mistake ?? []))))
  return [...Map.groupBy(summaries, (one) => reasonOf(one, shown)).values()]
}

function reasonOf({ id, hidden, shown }: CheckSummary, mistakes: ReadonlySet<string>): string {
  if (shown.notStarted) return `service ${shown.notStarted.service}`
  const mistake = shown.cause?.mistake
  if (mistake !== undefined && mistakes.has(mistake)) return `mistake ${mistake}`
  const isExplained = isProvedFailure(shown) && !hidden && shown.message !== ''
  return isExplained ? `${shown.message}\n${shown.hint}` : `check ${id}`
}
