import * as z from 'zod/mini'
import { filesSchema, type Files } from '../../contract/files.ts'
import { selectServiceFiles } from '../../contract/folder.ts'
import type { ExplainedTotal } from '../../contract/scheme.ts'
import type { Submission } from '../../contract/school.ts'
import { SITTING_FILE } from '../../contract/sitting.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { explainEarlierEdition } from '../../grading/exam-rules.ts'
import { requireUuid, notFound, HttpError, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { toLearnerSubmission } from './result-for-learner.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { loadMemberTotal } from '../grades/totals.ts'
import { enqueueSubmission } from './enqueue.ts'
import { createHeldLookup } from './held-lessons.ts'
import { ownStandings } from './own-standing.ts'
import { findSittingRecord } from '../../grading/replay-sitting.ts'

async function loadOwnSubmission({ school, inClass, caller }: Call<'member'>, id: string): Promise<Submission> {
  const found = await school.db
    .selectFrom('held_submissions')
    .select(['id', 'lesson', 'at', 'grade'])
    .where((is) => is.and({ id, class_id: inClass.id, user_id: caller.id }))
    .executeTakeFirst()
  if (found === undefined) throw notFound('submission')
  // A page asks again and again while it waits for the grader.
  const isHeld = found.grade !== null && (await createHeldLookup(school, caller.id)(inClass.id, found.lesson, found.at))
  return toLearnerSubmission(found, isHeld)
}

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
      const outdated = explainEarlierEdition(graded, body.files, school.course.withheld.policy(body.lesson).editions)
      if (outdated !== '') throw new HttpError(422, `Nothing was handed in, because ${outdated}`)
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
      return loadOwnSubmission(call, id)
    },
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/submissions/:submission',
    access: 'member',
    handle: (call) => loadOwnSubmission(call, requireUuid(call.params['submission'], 'submission')),
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/standings',
    access: 'member',
    handle: ({ school, inClass, caller }) => ownStandings(school, inClass.id, caller.id),
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/total',
    access: 'member',
    async handle({ school, inClass, caller }): Promise<ExplainedTotal> {
      const { standings: _standings, ...total } = await loadMemberTotal(school, inClass.id, caller.id)
      return total
    },
  }),
]
