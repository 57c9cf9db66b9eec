import type { Person } from '../../contract/school-teach.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import { requireUuid, notFound, type Call } from '../http/route.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'

type InClass = Pick<Call<'member'>, 'school' | 'inClass' | 'params'>

const learners = ({ school, inClass }: InClass) =>
  school.db
    .selectFrom('members')
    .innerJoin('users', 'users.id', 'user_id')
    .select(['users.id', 'name'])
    .where('class_id', '=', inClass.id)
    .where('role', '=', 'learner')

/** The learner whom a path names as `:user`. Those of other classes are not found. */
export async function requireLearnerParam(call: InClass): Promise<Person> {
  const id = requireUuid(call.params['user'], 'learner')
  const found = await learners(call).where('users.id', '=', id).executeTakeFirst()
  if (found === undefined) throw notFound('learner')
  return found
}

/** The lesson that a path names as `:part/:name`. */
export function requireLessonParam({ school, params }: InClass): GradedLesson {
  const found = school.course.lessons.get(`${params['part']}/${params['name']}`)
  if (found === undefined) throw notFound('lesson')
  return found
}

/** Likewise, but it may have left the course. */
export function requireSyllabusEntryParam({ school, params }: InClass): SyllabusEntry {
  const found = school.syllabus.get(`${params['part']}/${params['name']}`)
  if (found === undefined) throw notFound('lesson')
  return found
}
