import type { Exam, OfficialSitting } from '../../contract/school-exams.ts'
import type { Grade } from '../../grading/grader.ts'
import { findPendingReopening } from '../attempts/reopening.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import type { Call } from '../http/route.ts'
import type { School } from '../school.ts'
import { createHeldLookup } from '../submissions/held-lessons.ts'
import { isExamOpen } from './draw-exam.ts'
import { findCourseExam } from './editions.ts'
import { listReopenings } from './reopen.ts'
import type { Sitting } from './tables.ts'

/** The sittings of a class, the newest first. */
export const selectClassSittings = ({ db }: School, classId: string) =>
  db
    .selectFrom('sittings')
    .innerJoin('users', 'users.id', 'sittings.user_id')
    .leftJoin('submissions', 'submissions.id', 'sittings.submission_id')
    .select('users.name')
    .where('sittings.class_id', '=', classId)
    .orderBy('begun_at', 'desc')
    .orderBy('attempt', 'desc')

export const selectSittingsWithGrades = (school: School, classId: string) =>
  selectClassSittings(school, classId).selectAll('sittings').select('submissions.grade')

export function toOfficialSitting({ id, begun_at, ending, grade }: Sitting & { grade: Grade | null }): OfficialSitting {
  const sitting = { id, begun: begun_at.getTime(), ending, problem: grade?.problem ?? '' }
  if (grade?.sitting === undefined) return { ...sitting, result: null }
  const { passed, reason, points, pointsMax, skills, marks } = grade.sitting
  return { ...sitting, result: { passed, reason, points, pointsMax, skills, marks } }
}

/** The course's exams, and then those that have left it after these sittings began. */
export const listExamIds = (school: School, sittings: readonly { lesson: string }[]): string[] =>
  [...school.syllabus.keys()].filter((id) => findCourseExam(school, id) ?? sittings.some(({ lesson }) => lesson === id))

/** The caller's place in each exam. */
export async function listCallerExams(call: Call<'member'>): Promise<Exam[]> {
  const { school, inClass, caller } = call
  const sat = selectSittingsWithGrades(school, inClass.id).where('sittings.user_id', '=', caller.id)
  const all = await sat.select('submissions.at').execute()
  const [exams, isHeld] = [[] as Exam[], createHeldLookup(school, caller.id)]
  const toOwnSitting = async (row: (typeof all)[number]): Promise<OfficialSitting> => {
    const one = toOfficialSitting(row)
    return one.result && (await isHeld(inClass.id, row.lesson, row.at!)) ? { ...one, result: null, isHeld: true } : one
  }
  for (const lesson of listExamIds(school, all)) {
    const { standing } = await loadExplainedStanding(school, inClass.id, caller.id, lesson)
    const { title, attemptsAllowed, opens, due, extraMinutes } = standing
    const own = all.filter((one) => one.lesson === lesson)
    const reopenings = own[0] ? await listReopenings(school.db, own[0]) : []
    exams.push({
      ...{ lesson, title, attemptsAllowed, opens, due, extraMinutes },
      isOpen: isExamOpen(call, opens),
      sittings: await Promise.all(own.map(toOwnSitting)),
      reopened: findPendingReopening(reopenings, school.now()),
      wasContinued: reopenings.some(({ continued_at }) => continued_at !== null),
    })
  }
  return exams
}
