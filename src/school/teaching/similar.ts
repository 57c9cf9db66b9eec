import { setImmediate as nextTurn } from 'node:timers/promises'
import type { SimilarPair } from '../../contract/school-teach.ts'
import { findSimilarInThread, listLessonPrograms, extractLearnerProgram } from '../../grading/compare-submissions.ts'
import { toPerson } from '../classes/learners.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { loadOriginals } from '../groups/holders.ts'
import { HttpError, route } from '../http/route.ts'
import { requireLessonParam } from './path-params.ts'

/** A row can hold megabytes. */
const AT_A_TIME = 20

/** [SC62] Compares the submissions that count, as `faultline grade` does. */
export const SIMILAR_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/similar/:part/:name',
  access: 'staff',
  async handle(call): Promise<SimilarPair[]> {
    const [{ db, syllabus }, graded] = [call.school, requireLessonParam(call)]
    if (graded.lesson.sitting) throw new HttpError(422, 'Sittings are not compared: each has its own tasks.')
    const { rows } = await computeClassGrades(db, call.inClass.id, [syllabus.get(graded.lesson.id)!])
    // [SC120] A group's hand-in is compared once. Otherwise, it would make what another group has taken look common.
    const originalOf = await loadOriginals(db, call.inClass.id, graded.lesson.id)
    const counting = rows.flatMap(({ learner, standings: [own] }) =>
      own!.best === null ? [] : [[own!.best, learner] as const],
    )
    const authors = new Map([...Map.groupBy(counting, ([best]) => originalOf(best)).values()].map(([first]) => first!))
    const memberships = db
      .selectFrom('group_members')
      .select(['user_id', 'group_name'])
      .where('class_id', '=', call.inClass.id)
    const groups = new Map(
      (await memberships.where('lesson', '=', graded.lesson.id).execute()).map((one) => [one.user_id, one.group_name]),
    )
    const groupOf = (submission: string): string => groups.get(authors.get(submission)!.id) ?? submission
    const [ids, handedIn] = [[...authors.keys()], [] as { learner: string; program: string }[]]
    while (ids.length > 0) {
      const some = db.selectFrom('submissions').select(['id', 'files']).where('id', 'in', ids.splice(0, AT_A_TIME))
      for (const { id, files } of await some.execute())
        handedIn.push({ learner: id, program: extractLearnerProgram(graded, files) })
      await nextTurn()
    }
    const similar = await findSimilarInThread([
      { lesson: graded.lesson.id, given: listLessonPrograms(graded), handedIn },
    ])
    return similar
      .filter(({ learners: [a, b] }) => groupOf(a!) !== groupOf(b!))
      .map(({ share, learners }) => ({
        share,
        works: learners.map((submission) => ({ learner: toPerson(authors.get(submission)!), submission })),
      }))
  },
})
