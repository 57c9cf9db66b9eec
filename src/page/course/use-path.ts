import type { LessonCard } from '../shared/stores/contract.ts'
import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import type { PathName } from '../shared/stores/settings.ts'
import { sortLessonCards } from './lesson-position.ts'
import { getLearnerPath, nextLesson, summariseProgress, selectCountedLessons } from './next-lesson.ts'
import { usePathName } from './use-path-name.ts'
import { useUnfinished } from './use-unfinished.ts'

/** [U45] The lessons of the learner's path, in order. */
export function usePath(): { path: LessonCard[]; name: PathName } {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const name = usePathName()
  return { path: sortLessonCards(getLearnerPath(selectCountedLessons(cards), byLesson, name)), name }
}

/** The lesson that Start or Continue opens; undefined once the path is finished. */
export function useNextLesson(): LessonCard | undefined {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const last = useSettings((settings) => settings.lastLesson)
  const edited = useUnfinished(({ lessons }) => lessons)
  const { path, name } = usePath()
  const { finished, lessons } = summariseProgress(path, byLesson)
  return finished === lessons
    ? undefined
    : nextLesson(getLearnerPath(cards, byLesson, name, last), last, byLesson, edited)
}

/** Those of the path's lessons that are in a part. For a part that lies beside the path, all of its own. */
export function onPath(path: readonly LessonCard[], part: readonly LessonCard[]): readonly LessonCard[] {
  const own = part.filter((card) => path.includes(card))
  return own.length > 0 ? own : part
}
