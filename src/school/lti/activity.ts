import { isDefenceId, toDefenceAddress } from '../../contract/school-defences.ts'
import { TOTAL } from '../../contract/school-lti.ts'
import type { Role } from '../../contract/school.ts'
import { resolveLessonId } from '../course/syllabus.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'

/** `path`: the page to open. `column`: the lesson, the defence or the total that its column in the platform stands for. */
interface Activity {
  path: string
  column?: string
}

/** [SC170] What an activity opens. `named`: its custom parameter `lesson`. `school` has the class's lessons. */
export function findActivity(school: School, classId: string, role: Role | undefined, named?: string): Activity {
  const classPage = role === 'instructor' || role === 'assistant' ? `/school/teach/${classId}` : null
  if (!named || named === TOTAL) return { path: classPage ?? '/', ...(named && { column: TOTAL }) }
  const column = resolveLessonId(school.syllabus, named)
  const lesson = school.course.lessons.get(column)?.lesson
  if (lesson) return { column, path: `/${lesson.sitting ? 'sitting' : 'lesson'}/${column}` }
  if (!isDefenceId(column))
    throw new HttpError(404, 'The school no longer has this activity’s lesson. Ask your instructor to choose it again.')
  if (school.syllabus.get(column)?.isRetired !== false)
    throw new HttpError(
      404,
      'This defence is not scheduled in your class. An instructor can schedule it under Defences.',
    )
  if (classPage) return { column, path: `${classPage}/defences` }
  return { column, path: role === 'learner' ? toDefenceAddress(classId, column) : '/' }
}
