import { listStepChecks, nameOfCheck } from '../../../../contract/check-names.ts'
import { isProvedFailure } from '../../../../contract/check-outcome.ts'
import { partsOfFailure } from '../../../../contract/failure-text.ts'
import { getHelpLimit, HELP_STEPS, includesStep, type HelpStep } from '../../../../contract/help.ts'
import type { LessonStep } from '../../../../contract/lesson-steps.ts'
import { summariseChecks, type CheckSummary } from '../../../shared/stores/progress/check-summary.ts'
import type { ChecksState, Locating } from '../../../lab/stores/checks.ts'
import type { CheckResult, Lesson } from '../../../shared/stores/contract.ts'
import { findStepFrontier } from '../../../lab/stores/step-results.ts'

/** The number of the step that waits for a check by its name, counted from 1; 0 if there is none. */
export const getStepNumber = ({ steps = [] }: Pick<Lesson, 'steps'>, check: string): number =>
  steps.findIndex((step) => listStepChecks(step).includes(nameOfCheck(check))) + 1

/**
 * [U126] Puts failures in the order in which to fix them: what used to work, then step by step, then the rest. Hidden
 * checks do not say why they failed, so they come last.
 */
export function orderFailures(lesson: Lesson, failures: readonly CheckSummary[]): CheckSummary[] {
  const rank = ({ id, shown }: CheckSummary): number =>
    shown.guard || lesson.milestone?.inherited?.includes(nameOfCheck(id))
      ? 0
      : getStepNumber(lesson, id) || Number.MAX_SAFE_INTEGER
  return failures.toSorted((a, b) => Number(a.hidden) - Number(b.hidden) || rank(a) - rank(b))
}

/** The failure of the chosen check, or else the first in the Checks panel. */
export function findCurrentFailure(
  lesson: Lesson,
  { results, status, step }: Pick<ChecksState, 'results' | 'status' | 'step'>,
  chosen: string | undefined,
): CheckResult | undefined {
  const summaries = summariseChecks(results)
  const later = (status === 'done' && !step && findStepFrontier(lesson, summaries)?.later) || []
  const failures = orderFailures(lesson, summaries.filter(isProvedFailure))
  const now = failures.filter((one) => !later.includes(one))
  return (failures.find(({ id }) => id === chosen) ?? now[0])?.shown
}

/** The first exercise that waits for this check, by its name or as one of all. */
export const findStepOfCheck = ({ steps = [] }: Pick<Lesson, 'steps'>, check: string): LessonStep | undefined =>
  steps.find(({ when }) => when.some((one) => one.on === 'check' && [null, nameOfCheck(check)].includes(one.name)))

/** [U80] The step of help that follows `last`, if there is one to give. */
export function findNextHelp(
  lesson: Lesson,
  result: CheckResult,
  locating: Locating | null,
  last: HelpStep | undefined,
): HelpStep | undefined {
  const places = locating?.location?.places ?? []
  const isOffered: Record<HelpStep, boolean> = {
    hint: partsOfFailure(result).hint !== '',
    directions: findStepOfCheck(lesson, result.id)?.hasDirections === true,
    function: locating !== null,
    line: places.some(({ lines }) => lines || !locating!.isOver),
    change: places.length > 0,
  }
  const limit = getHelpLimit(lesson)
  return HELP_STEPS.find((step) => isOffered[step] && !includesStep(last, step) && includesStep(limit, step))
}

/** Whether the search has not found the function or the line yet, but still may. */
export function isSearchingFor(step: 'function' | 'line', locating: Locating | null): boolean {
  if (locating === null || locating.isOver) return false
  return !locating.location?.places.some(({ lines }) => step === 'function' || lines)
}
