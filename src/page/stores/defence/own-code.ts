import type { LessonProgress } from '../ports.ts'

/** [DF10] Whether the files with which a lesson was passed are known, and have Python that the learner changed. */
export const hasOwnPython = (progress: LessonProgress | undefined): boolean =>
  Object.entries(progress?.work?.edits ?? {}).some(([path, file]) => path.endsWith('.py') && file !== null)
