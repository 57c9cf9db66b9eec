import { nameOfCheck } from '../../../contract/check-names.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { codingSteps, type CodingStep } from '../../../course/diff/coding-steps.ts'
import { hasNamedPassed, type CheckSummary } from '../../shared/stores/progress/check-summary.ts'

/** How far a run of all checks shows the learner to have come. */
export interface Frontier {
  /** How many steps with checks of their own are done, and how many there are. */
  done: number
  of: number
  next: CodingStep
  /** Failures that only later work can fix. */
  later: CheckSummary[]
}

/**
 * [U71] Returns the frontier if the first steps pass and the later ones do not. A guard or a check of an earlier
 * milestone that fails is never left for later.
 */
export function findStepFrontier(lesson: Lesson, summaries: readonly CheckSummary[]): Frontier | null {
  const passedAtFirst = [...(lesson.guards ?? []), ...(lesson.milestone?.inherited ?? [])]
  const steps = codingSteps(lesson).filter(({ checks }) => checks?.some((name) => !passedAtFirst.includes(name)))
  const passes = ({ checks }: CodingStep): boolean => checks!.every((name) => hasNamedPassed(summaries, name))
  const done = steps.findIndex((step) => !passes(step))
  if (done < 1 || steps.slice(done).some(passes)) return null
  const next = steps[done]!
  const later = summaries.filter(
    ({ id, outcome }) => outcome === 'failed' && ![...next.checks!, ...passedAtFirst].includes(nameOfCheck(id)),
  )
  return { done, of: steps.length, next, later }
}
