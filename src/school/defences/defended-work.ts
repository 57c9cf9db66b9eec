import type { Files } from '../../contract/files.ts'
import { toDefendedId } from '../../contract/school-defences.ts'
import { selectLessonVariant, type GradedLesson } from '../../grading/grader.ts'
import { findGradedLesson, schoolOfClass } from '../lessons/class-view.ts'
import { filesToGrade } from '../lessons/earlier-editions.ts'
import type { School } from '../school.ts'
import type { SittingRow } from './tables.ts'

export interface DefendedWork {
  graded: GradedLesson
  files: Files
}

export const LESSON_GONE = 'the course no longer has the lesson'

/** The files that a sitting is about, as they are graded; undefined if their lesson has left the course. */
export async function loadDefendedWork(school: School, sitting: SittingRow): Promise<DefendedWork | undefined> {
  const ofClass = await schoolOfClass(school, sitting.class_id)
  const lesson = await findGradedLesson(ofClass, sitting.class_id, toDefendedId(sitting.lesson))
  const work = await school.db
    .selectFrom('submissions')
    .select('files')
    .where('id', '=', sitting.work_id)
    .executeTakeFirst()
  if (lesson === undefined || work === undefined) return undefined
  const graded = selectLessonVariant(lesson, work.files)
  return { graded, files: await filesToGrade(ofClass, sitting.class_id, graded, work.files) }
}
