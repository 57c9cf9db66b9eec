import type { Files } from './files.ts'
import { gradedFiles, type Task } from './learner-files.ts'

/** The files that a learner has changed or added in vain. */
export const listUncountedEdits = (lesson: Task, files: Readonly<Files>): string[] =>
  gradedFiles(lesson, files).putBack.filter((path) => Object.hasOwn(files, path))
