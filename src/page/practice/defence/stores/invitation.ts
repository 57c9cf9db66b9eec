import type { Lesson } from '../../../shared/stores/contract.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import type { FollowUp } from '../../../lesson/stores/ports.ts'

/**
 * [DF10] Whether the files with which a lesson was passed are known, and have Python that the learner changed. After a
 * pass with the model solution, nobody can tell which lines those are.
 */
export const hasOwnPython = (progress: LessonProgress | undefined): boolean =>
  progress?.aid !== 'solution' &&
  Object.entries(progress?.work?.edits ?? {}).some(([path, file]) => path.endsWith('.py') && file !== null)

/** [DF18] A milestone ends with a defence, unless it was passed with the solution. It is due until one is finished. */
export function inviteToDefence({ id, milestone }: Lesson, progress?: LessonProgress): FollowUp {
  const link = { path: `/defend/${id}`, title: 'Defend your code' }
  const isDue = milestone && progress?.finished && progress.aid !== 'solution' && !progress.defences
  return {
    ...(isDue && { due: { ...link, note: 'Next, 15 min', button: 'Defend' } }),
    ...(hasOwnPython(progress) && { offer: { ...link, question: 'How well do you know what you wrote?' } }),
  }
}
