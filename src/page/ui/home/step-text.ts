import type { LessonStep } from '../../../contract/lesson-steps.ts'

/** Names the first step of a lesson that is not done. Returns '' if the lesson has no steps. */
export function stepText(steps: readonly Pick<LessonStep, 'id' | 'title'>[], done: readonly string[]): string {
  const at = steps.findIndex(({ id }) => !done.includes(id))
  if (at >= 0) return `Step ${at + 1} of ${steps.length}: ${steps[at]!.title.replaceAll('`', '')}`
  return steps.length === 0 ? '' : 'Every step is done. Press Check to finish the lesson.'
}
