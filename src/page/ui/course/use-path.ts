import { selectRequiredLessons } from '../../../contract/course-editions.ts'
import type { LessonCard } from '../../stores/contract.ts'
import { useAppStores, useProgress, useSettings } from '../../stores/index.ts'
import { getLearnerPath } from './next-lesson.ts'

/** [U45] The lessons of the learner's path, and what to say when they have passed them all. */
export function usePath(): { path: LessonCard[]; isCore: boolean; finish: string } {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const isCore = useSettings(({ corePath }) => corePath) && cards.some(({ isFurther }) => isFurther)
  const finish = `You have finished ${isCore ? 'the core path' : 'the course'}`
  return { path: getLearnerPath(selectRequiredLessons(cards), byLesson, isCore), isCore, finish }
}

/** Those of the path's lessons that are in a part. For a part that lies beside the path, all of its own. */
export function onPath(path: readonly LessonCard[], part: readonly LessonCard[]): readonly LessonCard[] {
  const own = part.filter((card) => path.includes(card))
  return own.length > 0 ? own : part
}
