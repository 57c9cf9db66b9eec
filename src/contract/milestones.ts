import type { Files } from './files.ts'
import type { Lesson } from './lesson.ts'

/** [D16] The files of a learner who brings none of their own. They earn no points. */
export const buildStarterFiles = ({ start, milestone }: Pick<Lesson, 'start' | 'milestone'>): Files => ({
  ...start,
  ...milestone?.model,
})
