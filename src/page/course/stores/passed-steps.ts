import { listStepChecks, nameOfCheck } from '../../../contract/check-names.ts'
import { currentStepId, type LessonStep } from '../../../contract/lesson-steps.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'

/** [D71] The ids of a lesson's steps that are ticked. */
export const listDoneSteps = ({ steps }: Pick<Lesson, 'steps'>, stored: readonly string[] = []): string[] => [
  ...new Set(stored.map((id) => currentStepId(steps, id))),
]

/** The ids of the steps in a section of the text. */
export const listSectionSteps = (html: string): string[] =>
  [...html.matchAll(/ data-step="([^"]+)"/g)].map(([, step]) => step!)

/**
 * [U85] Returns the first open step after the last one that is done, because a learner may skip some. If there is
 * none, returns the first that they skipped.
 */
export function findCurrentStep(steps: readonly LessonStep[], done: readonly string[]): LessonStep | undefined {
  const isDone = ({ id }: LessonStep): boolean => done.includes(id)
  // A step that only sends requests can be ticked in passing, far ahead of the reader, so open code holds the place.
  const unwritten = steps.findIndex((step) => !isDone(step) && listStepChecks(step).length > 0)
  const reached = unwritten < 0 ? steps : steps.slice(0, unwritten)
  return steps[reached.findLastIndex(isDone) + 1] ?? steps.find((step) => !isDone(step))
}

/** [U86] Counts the checks of the best result, and those of the steps that are done. */
export function countPassedChecks({ steps = [] }: Pick<Lesson, 'steps'>, progress: LessonProgress | undefined): number {
  const [passed, done] = [progress?.passed ?? [], listDoneSteps({ steps }, progress?.steps)]
  const ofSteps = new Set(steps.filter(({ id }) => done.includes(id)).flatMap(listStepChecks))
  for (const id of passed) ofSteps.delete(nameOfCheck(id))
  return passed.length + ofSteps.size
}
