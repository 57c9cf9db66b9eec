import { BUILT_IN_DEMONSTRATION, type CourseFront } from '../../contract/course-front.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import type { CourseSettings } from './schema.ts'

const MOST_AIMS = 5

/** [D75] A course is an author's own if it has a lesson of theirs, and lacks the one that Faultline demonstrates. */
export function describeFront({ title, language }: CourseSettings, all: readonly LoadedLesson[]): CourseFront {
  const own = all.filter(({ chosenBy }) => chosenBy === undefined).map(({ lesson }) => lesson)
  if (own.length === 0 || all.some(({ lesson }) => lesson.id === BUILT_IN_DEMONSTRATION)) return { language }
  const perLesson = Math.ceil(MOST_AIMS / own.length)
  const aims = [...new Set(own.flatMap(({ objectives }) => objectives.slice(0, perLesson)))].slice(0, MOST_AIMS)
  return { language, own: { name: title ?? own[0]!.part.title, aims } }
}
