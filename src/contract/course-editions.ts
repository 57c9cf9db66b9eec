import type { Lesson } from './lesson.ts'

/**
 * A course gets a new edition when lessons are added to it, or its core path changes. An edition is named by that date,
 * and the first is ''. The dates only put the editions in order: they are never compared with a clock.
 */
type Dated = Pick<Lesson, 'added' | 'isOptional' | 'isFurther' | 'pathChanges'>

/** [D19] The lessons that it takes to finish a part or a course. If all are optional, it takes them all. */
export function selectRequiredLessons<T extends Pick<Lesson, 'isOptional'>>(lessons: readonly T[]): T[] {
  const required = lessons.filter(({ isOptional }) => !isOptional)
  return required.length > 0 ? required : [...lessons]
}

/** The editions that these lessons belong to, the newest first. */
export const listCourseEditions = (lessons: readonly Dated[]): string[] =>
  [...new Set(selectRequiredLessons(lessons).flatMap(({ added = '', pathChanges = [] }) => [added, ...pathChanges]))]
    .sort()
    .reverse()

/** The lessons that an edition requires. */
export const selectEditionLessons = <T extends Dated>(lessons: readonly T[], edition: string): T[] =>
  selectRequiredLessons(lessons).filter(({ added = '' }) => added <= edition)

/** [D25] The lessons of an edition's core path. */
export const selectCoreLessons = <T extends Dated>(lessons: readonly T[], edition: string): T[] =>
  selectEditionLessons(lessons, edition).filter(
    ({ isFurther = false, pathChanges = [] }) =>
      isFurther === (pathChanges.filter((day) => day > edition).length % 2 === 1),
  )

/** [D24] Whether these checks of a split lesson's first half, by their ids, are those of the whole lesson. */
export const coversUnsplitLesson = (checks: readonly string[], { movedCheck }: Pick<Lesson, 'movedCheck'>): boolean =>
  checks.some((id) => id.split(/::|\[/).some((name) => name === movedCheck))
