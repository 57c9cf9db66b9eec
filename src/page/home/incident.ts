import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import type { LessonProgress } from '../shared/stores/ports.ts'
import { filterCoreLessons, getLearnerPath } from '../course/next-lesson.ts'

/** [D29] Whether the course has an incident of the day, and the learner knows the core of the parts before it. */
export function isReadyForIncident(
  cards: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
): boolean {
  const drill = cards.find(({ daily }) => daily)
  return (
    drill !== undefined &&
    getLearnerPath(filterCoreLessons(cards), byLesson, 'core').every(
      ({ id, part }) => part.order >= drill.part.order || isComplete(byLesson[id]),
    )
  )
}
