import type { Lesson } from '../shared/stores/contract.ts'
import type { LessonProgress } from '../shared/stores/ports.ts'
import type { NextDestination } from './next-lesson.ts'

/** [DF18] A milestone ends with a defence, unless it was passed with the solution. Returns that, until the learner has finished one. */
export const findDueDefence = ({ id, milestone }: Lesson, progress?: LessonProgress): NextDestination | undefined =>
  milestone && progress?.finished && progress.aid !== 'solution' && !progress.defences
    ? { path: `/defend/${id}`, title: 'Defend your code', note: 'Next, 15 min', button: 'Defend' }
    : undefined
