import type { Selectable } from 'kysely'
import { isFailure } from '../../contract/check-outcome.ts'
import { computeFileEdits, type Files } from '../../contract/files.ts'
import { computeFilesDigest } from '../../contract/link-encoding.ts'
import { LATEST_RUN, type Code, type Replay, type Work } from '../../contract/school-teach.ts'
import { selectLessonVariant, type Grade } from '../../grading/grader.ts'
import type { Tables } from '../database/tables.ts'
import { requireUuid, notFound, HttpError, route, type Call } from '../http/route.ts'
import { filesToGrade } from '../lessons/earlier-editions.ts'
import { requireLearnerParam, requireLessonParam } from './path-params.ts'
import { listFailedChecks } from '../grades/result-summary.ts'

/** The columns of a run without its code, which is much larger. */
const OF_RUN = ['at', 'points', 'points_max', 'failed'] as const

const workOfRun = (run: Pick<Selectable<Tables['check_runs']>, (typeof OF_RUN)[number]>): Work => ({
  id: LATEST_RUN,
  at: run.at.getTime(),
  points: run.points,
  pointsMax: run.points_max,
  failed: run.failed,
})

/** The submission must have been graded. */
function workOfSubmission(submission: { id: string; at: Date; grade: Grade | null }): Work {
  const grade = submission.grade!
  return {
    id: submission.id,
    at: submission.at.getTime(),
    points: grade.points,
    pointsMax: grade.pointsMax,
    failed: listFailedChecks(grade),
    ...(grade.uncounted && { uncounted: grade.uncounted }),
  }
}

function queriesFor({ school: { db }, inClass }: Call<'staff'>, user: string, lesson: string) {
  const cell = { class_id: inClass.id, user_id: user, lesson }
  return {
    run: db
      .selectFrom('check_runs')
      .select(OF_RUN)
      .where((is) => is.and(cell)),
    submissions: db
      .selectFrom('held_submissions')
      .select(['id', 'at', 'grade'])
      .where((is) => is.and(cell))
      .where('key', 'is not', null),
  }
}

/** A learner's graded submissions in a lesson and their latest run of Check, the latest first. */
export async function listLearnerWork(call: Call<'staff'>, user: string, lesson: string): Promise<Work[]> {
  const { run, submissions } = queriesFor(call, user, lesson)
  const works = [...(await submissions.execute()).map(workOfSubmission), ...(await run.execute()).map(workOfRun)]
  return works.sort((a, b) => b.at - a.at)
}

export const toCode = (start: Files, files: Files): Code => ({
  start: computeFilesDigest(start),
  edits: computeFileEdits(start, files),
})

/** [SC24] Gives an instructor a learner's code, to run in the sandbox of their own browser. */
export const REPLAY_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/members/:user/lessons/:part/:name/:work',
  access: 'staff',
  async handle(call): Promise<Replay> {
    const [{ id: user, name: learner }, graded] = [await requireLearnerParam(call), requireLessonParam(call)]
    if (graded.lesson.sitting) throw new HttpError(422, 'A drill or an exam has no checks to run again.')
    const { run, submissions } = queriesFor(call, user, graded.lesson.id)
    if (call.params['work'] === LATEST_RUN) {
      const found = await run.select('code').executeTakeFirst()
      if (found === undefined) throw notFound('run of the checks')
      if (found.code === null)
        throw new HttpError(404, 'The files of this run were too large to report. Ask the learner to hand them in.')
      return { ...workOfRun(found), learner, code: found.code }
    }
    const id = requireUuid(call.params['work'], 'submission')
    const found = await submissions.select('files').where('id', '=', id).executeTakeFirst()
    if (found === undefined) throw notFound('submission')
    const variant = selectLessonVariant(graded, found.files)
    const { start, checks } = variant.lesson
    const files = await filesToGrade(call.school, call.inClass.id, variant, found.files)
    // [G36] A check may have failed only on data from a seed that the lesson does not have.
    const failedOn = found.grade!.checks.filter(isFailure).map(({ seed }) => seed)
    return {
      ...workOfSubmission(found),
      learner,
      code: toCode(start, files),
      gradedWith: { checks, seeds: [...new Set([...variant.seeds, ...failedOn])] },
    }
  },
})
