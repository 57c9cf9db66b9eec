import type { Edition } from '../../contract/edition.ts'
import type { Files } from '../../contract/files.ts'
import { editionOf } from '../../course/lesson/archive/edition-of.ts'
import { restoreLesson } from '../../course/lesson/archive/restore.ts'
import { withCurrentStarter } from '../../course/lesson/current-starter.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import { LIMITS } from '../limits.ts'
import type { School } from '../school.ts'
import { getBaseSchool } from './class-view.ts'

/**
 * [SC103] The editions on which a class's work in a lesson may have begun, the latest first: the class's own, and then
 * the course's. They have nothing that learners may not see.
 */
export async function listEarlierEditions(school: School, classId: string, graded: GradedLesson): Promise<Edition[]> {
  const lesson = graded.lesson.id
  const own = await school.db
    .selectFrom('lesson_editions')
    .select('as_earlier')
    .where((is) => is.and({ class_id: classId, lesson }))
    .where('number', 'is not', null)
    .orderBy('number', 'desc')
    .limit(LIMITS.earlierEditions)
    .execute()
  const original = getBaseSchool(school).course.lessons.get(lesson)
  const replaced = original && own.length > 0 ? (original.variants ?? [original]) : []
  const ofClass = own
    .flatMap(({ as_earlier }) => as_earlier!)
    .flatMap((stored) => ('id' in stored ? [stored] : restoreLesson(stored, editionOf(graded.lesson))))
  return [...ofClass, ...replaced.map(({ current }) => current!), ...(original?.earlier ?? [])]
}

/** A submission's files as they are graded: those that it left as an earlier starter had them are today's. */
export async function filesToGrade(
  ofClass: School,
  classId: string,
  graded: GradedLesson,
  files: Files,
): Promise<Files> {
  const earlier = ofClass.whole && (await listEarlierEditions(ofClass, classId, graded))
  return withCurrentStarter(earlier ? { ...graded, earlier } : graded, files)
}
