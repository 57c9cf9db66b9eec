import type { LessonProgress } from '../../shared/stores/ports.ts'

/**
 * [DF10] Whether the files with which a lesson was passed are known, and have Python that the learner changed. After a
 * pass with the model solution, nobody can tell which lines those are.
 */
export const hasOwnPython = (progress: LessonProgress | undefined): boolean =>
  progress?.aid !== 'solution' &&
  Object.entries(progress?.work?.edits ?? {}).some(([path, file]) => path.endsWith('.py') && file !== null)
