import type { Lesson, LoadedLesson } from '../../contract/lesson.ts'
import { UsageError } from '../../contract/usage-error.ts'

/**
 * [D14] Gives each lesson the title and the objectives of the edition that graded a class, so that a badge claims nothing
 * that a later edition has added. `editions`: their ids by lesson. Results of release 1.1 name none.
 */
export const nameLessonsAsGraded = (
  loaded: readonly LoadedLesson[],
  editions: Readonly<Record<string, string>>,
): Lesson[] =>
  loaded.map(({ lesson, earlier = [] }) => {
    const id = editions[lesson.id]
    if (id === undefined || id === lesson.edition) return lesson
    const names = earlier.find((edition) => edition.id === id)?.names
    if (names === undefined)
      throw new UsageError(
        `${lesson.id} has changed since this class was graded, and the edition that graded it is not archived. Grade the class again, or pass the course as it was then.`,
      )
    return { ...lesson, title: names.title, objectives: names.objectives }
  })
