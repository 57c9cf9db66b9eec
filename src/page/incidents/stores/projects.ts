import { applyEdits, type Files, type Lesson } from '../../shared/stores/contract.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import { canLoseUnaidedPass, isComplete } from '../../shared/stores/progress/progress.ts'

/** The files for which a learner is on call. */
export interface Project {
  lesson: Lesson
  files: Files
  isModel: boolean
  /** Showing the files counts as a use of the solution, so the learner has to agree to that. */
  usesSolution: boolean
}

/** [IP7] The files that have passed the milestone, or else its model solution. Null if the site withholds that. */
export function findProject(lesson: Lesson, progress: LessonProgress | undefined): Project | null {
  if (progress?.work && isComplete(progress)) {
    const files = applyEdits(lesson.start, progress.work.edits)
    return { lesson, files, isModel: progress.aid === 'solution', usesSolution: false }
  }
  if (lesson.hidesSolution) return null
  const files = { ...lesson.start, ...lesson.solution }
  return { lesson, files, isModel: true, usesSolution: canLoseUnaidedPass(progress) }
}
