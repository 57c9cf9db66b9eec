import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import type { LessonProgress } from '../shared/stores/ports.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { getLearnerPath } from '../course/next-lesson.ts'
import { hasOwnRecord, PATH_WORDS } from '../course/path-name.ts'
import { findPathAfter } from '../course/paths.ts'
import { sortLessonCards } from '../course/lesson-position.ts'
import { selectRequiredLessons } from '../../contract/course-editions.ts'

export interface Goal {
  title: string
  /** The lessons that lead to it, in order. */
  cards: LessonCard[]
}

/**
 * [D29] The nearest goal: the end of a path with its own record, or of the part that `next` is in. After a finished path, it is
 * the end of the next longer one. Undefined once the whole course is finished.
 */
export function findGoal(
  all: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
  name: PathName,
  next: LessonCard | undefined,
): Goal | undefined {
  const lessonsOf = (path: PathName) => sortLessonCards(getLearnerPath(selectRequiredLessons(all), byLesson, path))
  const path = lessonsOf(name)
  const open = path.filter(({ id }) => !isComplete(byLesson[id]))
  if (open.length === 0) {
    const longer = findPathAfter(all, name)
    const cards = longer ? lessonsOf(longer.name) : []
    return cards.every(({ id }) => isComplete(byLesson[id])) ? undefined : { title: longer!.title, cards }
  }
  if (hasOwnRecord(name)) return { title: `Your record of ${PATH_WORDS[name]}`, cards: path }
  const { part } = open.find((card) => card.part.id === next?.part.id) ?? open[0]!
  return { title: `Finish part ${part.order}: ${part.title}`, cards: path.filter((card) => card.part.id === part.id) }
}
