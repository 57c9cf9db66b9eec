import { editionOfLesson } from '../../contract/earlier-editions.ts'
import type { Files } from '../../contract/files.ts'
import type { EarlierEdition } from '../../contract/lesson.ts'
import { WITHHELD_CHECKS } from '../../contract/withheld.ts'
import { withCurrentStarter } from '../../course/lesson/earlier-editions.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import { LIMITS } from '../limits.ts'
import type { School } from '../school.ts'
import { getBaseSchool } from './class-view.ts'

/**
 * [SC103] The editions on which a class's work in a lesson may have begun, the latest first: the class's own, and then
 * the course's. They have nothing that learners may not see.
 */
export async function listEarlierEditions(school: School, classId: string, lesson: string): Promise<EarlierEdition[]> {
  const own = await school.db
    .selectFrom('lesson_editions')
    .select('as_earlier')
    .where((is) => is.and({ class_id: classId, lesson }))
    .where('number', 'is not', null)
    .orderBy('number', 'desc')
    .limit(LIMITS.earlierEditions)
    .execute()
  const original = getBaseSchool(school).course.lessons.get(lesson)
  const replaced = (original && own.length > 0 ? (original.variants ?? [original]) : []).map((graded) => {
    const checks = Object.entries(graded.lesson.checks).filter(([file]) => !file.startsWith(WITHHELD_CHECKS))
    return editionOfLesson({ ...graded.lesson, checks: Object.fromEntries(checks) })
  })
  return [...own.flatMap(({ as_earlier }) => as_earlier!), ...replaced, ...(original?.earlier ?? [])]
}

/** A submission's files as they are graded: those that it left as an earlier starter had them are today's. */
export async function filesToGrade(
  ofClass: School,
  classId: string,
  graded: GradedLesson,
  files: Files,
): Promise<Files> {
  const earlier = ofClass.whole && (await listEarlierEditions(ofClass, classId, graded.lesson.id))
  return withCurrentStarter(earlier ? { ...graded, earlier } : graded, files)
}
