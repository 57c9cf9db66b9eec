import * as z from 'zod/mini'
import { filesSchema, type Files } from '../../contract/files.ts'
import { selectServiceFiles } from '../../contract/folder.ts'
import { SITTING_FILE } from '../../contract/sitting.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { requireUuid, notFound, HttpError, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { toLearnerSubmission } from './result-for-learner.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { enqueueSubmission } from './enqueue.ts'
import { ownStandings } from './own-standing.ts'
import { findSittingRecord } from '../../grading/replay-sitting.ts'

const ownSubmissions = ({ school, inClass, caller }: Call<'member'>) =>
  school.db
    .selectFrom('submissions')
    .select(['id', 'lesson', 'at', 'grade'])
    .where('class_id', '=', inClass.id)
    .where('user_id', '=', caller.id)

/** [SC25] Staff may try a lesson before it opens. */
async function refuseIfNotOpen({ school, inClass, caller, arrivedAt }: Call<'member'>, lesson: string, files: Files) {
  if (inClass.role !== 'learner') return
  const { standing, written } = await loadExplainedStanding(school, inClass.id, caller.id, lesson)
  if (arrivedAt < (standing.opens ?? 0)) throw new HttpError(409, 'This lesson has not opened yet in your class.')
  if (written.seed !== undefined && findSittingRecord(files)?.seed !== written.seed)
    throw new HttpError(
      422,
      `Your instructor has given you the seed ${written.seed}. Hand in a sitting with that seed.`,
    )
}

/** A member's own submissions and grades. */
export const SUBMISSION_ROUTES = [
  route({
    method: 'PUT',
    path: '/api/classes/:class/submissions/:submission',
    access: 'member',
    limit: LIMITS.submission,
    body: z.object({ lesson: z.string(), files: filesSchema }),
    async handle(call) {
      const { school, inClass, caller, params, body } = call
      const id = requireUuid(params['submission'], 'submission')
      const graded = school.course.lessons.get(body.lesson)
      if (graded === undefined) throw new HttpError(422, 'The course has no such lesson. Reload the page.')
      const { sitting } = graded.lesson
      if (sitting?.badge) throw new HttpError(422, 'An exam is handed in from its sitting.')
      if (Object.keys(body.files).length > LIMITS.filesInSubmission)
        throw new HttpError(413, `A submission can have up to ${LIMITS.filesInSubmission} files. Delete some.`)
      await refuseIfNotOpen(call, body.lesson, body.files)
      // In the order of their paths, the same files have the same key.
      const work = {
        id,
        class_id: inClass.id,
        user_id: caller.id,
        lesson: body.lesson,
        at: call.arrivedAt,
        files: sitting ? { [SITTING_FILE]: body.files[SITTING_FILE] ?? '' } : overlay(selectServiceFiles(body.files)),
      }
      await school.db.transaction().execute((db) => enqueueSubmission(school, db, work))
      return toLearnerSubmission(await ownSubmissions(call).where('id', '=', id).executeTakeFirstOrThrow())
    },
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/submissions/:submission',
    access: 'member',
    async handle(call) {
      const id = requireUuid(call.params['submission'], 'submission')
      const found = await ownSubmissions(call).where('id', '=', id).executeTakeFirst()
      if (found === undefined) throw notFound('submission')
      return toLearnerSubmission(found)
    },
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/standings',
    access: 'member',
    handle: ({ school, inClass, caller }) => ownStandings(school, inClass.id, caller.id),
  }),
]
