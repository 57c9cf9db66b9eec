import type { LessonStep } from '../../contract/lesson-steps.ts'
import { findCurrentStep } from '../course/stores/passed-steps.ts'

/** Names a lesson's current step. Returns '' if the lesson has no steps. */
export function stepText(steps: readonly LessonStep[], done: readonly string[]): string {
  const step = findCurrentStep(steps, done)
  if (step) return `Step ${steps.indexOf(step) + 1} of ${steps.length}: ${step.title.replaceAll('`', '')}`
  return steps.length === 0 ? '' : 'Every step is done. Press Check to finish the lesson.'
}
