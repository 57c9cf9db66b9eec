import * as z from 'zod/mini'
import { getFileText, type Files } from '../../contract/files.ts'
import {
  MARKING_LIMITS,
  pointsOfMark,
  type ChangedFile,
  type Mark,
  type WorkToMark,
} from '../../contract/school-marking.ts'
import { selectLessonVariant } from '../../grading/grader.ts'
import { selectLearnerFiles } from '../../grading/learner-files.ts'
import { plural } from '../../lib/plural.ts'
import { action } from '../actions/action.ts'
import type { Db } from '../database/tables.ts'
import { submissionChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { markOf } from '../grades/facts.ts'
import { listFailedChecks } from '../grades/result-summary.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { selectSameHandIn } from '../groups/holders.ts'
import { textField } from '../http/fields.ts'
import { HttpError, notFound, route, type Call } from '../http/route.ts'
import { lessonsOfClass } from '../lessons/class-view.ts'
import { LIMITS } from '../limits.ts'
import { requireLearnerParam, requireSyllabusEntryParam } from '../teaching/path-params.ts'
import { loadRubric, pointsField } from './rubrics.ts'

const { comments: MAX_COMMENTS, text: MAX_TEXT, fileLength } = MARKING_LIMITS
const commentField = textField('comment', MAX_TEXT).check(z.trim())

const markSchema = z.object({
  submission: z.string(),
  items: z.array(z.string()),
  adjustment: pointsField,
  text: commentField,
  comments: z
    .array(z.object({ path: z.string(), line: z.int().check(z.minimum(1)), text: commentField }))
    .check(z.maxLength(MAX_COMMENTS, `A submission can have up to ${MAX_COMMENTS} line comments.`)),
  follows: z.int(),
})

export async function loadMark(db: Db, revision: number): Promise<Mark> {
  const { choice, feedback, submission_id, name, at } = await db
    .selectFrom('marks')
    .leftJoin('users', 'users.id', 'author_id')
    .select(['choice', 'feedback', 'submission_id', 'name', 'at'])
    .where('marks.id', '=', revision)
    .executeTakeFirstOrThrow()
  return { ...choice, ...feedback, submission: submission_id, by: name, at: at.getTime() }
}

export const loadSubmittedFiles = async (db: Db, id: string): Promise<Files> =>
  (await db.selectFrom('submissions').select('files').where('id', '=', id).executeTakeFirstOrThrow()).files

/** The line of a file that a comment is about; undefined if there is none. */
export const findCommentedLine = (files: Files, { path, line }: { path: string; line: number }): string | undefined =>
  Object.hasOwn(files, path) ? getFileText(files, path)?.split(/\r?\n/)[line - 1] : undefined

/** A lesson that has left the course has no starter to compare with, so all files count as changed. */
async function listChangedFiles(
  { school, inClass }: Call<'staff'>,
  lesson: string,
  files: Files,
): Promise<ChangedFile[]> {
  const graded = (await lessonsOfClass(school, inClass.id)).find(({ id }) => id === lesson)?.graded
  const starter = graded ? selectLessonVariant(graded, files).lesson.start : {}
  return Object.keys(graded ? selectLearnerFiles(graded, files) : files).map((path) => {
    const text = getFileText(files, path)
    return {
      path,
      starter: getFileText(starter, path) ?? null,
      text: text !== undefined && text.length <= fileLength ? text : null,
    }
  })
}

/** `db` is a transaction. */
async function recordMark(call: Call<'staff', z.infer<typeof markSchema>>, db: Db): Promise<void> {
  const [user, lesson] = [(await requireLearnerParam(call)).id, requireSyllabusEntryParam(call).id]
  const [{ school, caller }, class_id] = [call, call.inClass.id]
  const { submission, items, adjustment, text, comments, follows } = call.body
  const { standing, facts } = await loadExplainedStanding({ ...school, db }, class_id, user, lesson)
  if ((facts.mark?.revision ?? 0) !== follows) {
    const by = facts.mark && (await loadMark(db, facts.mark.revision)).by
    throw new HttpError(409, `${by ?? 'Somebody'} has just marked this work, so nothing was saved.`)
  }
  if (standing.best !== submission) throw new HttpError(409, 'Another submission counts now, so nothing was saved.')
  const { rubric } = await loadRubric(db, class_id, lesson)
  if (items.some((id) => !rubric?.items.some((item) => item.id === id)) || (rubric === null && adjustment !== 0))
    throw new HttpError(409, 'The rubric has just changed, so nothing was saved.')
  const files = await loadSubmittedFiles(db, submission)
  const stray = comments.find((comment) => findCommentedLine(files, comment) === undefined)
  if (stray) throw new HttpError(422, `The submission has no line ${stray.line} in ${stray.path}.`)

  const choice = { items: [...new Set(items)], adjustment }
  const feedback = JSON.stringify({ text, comments: comments.filter((comment) => comment.text !== '') })
  const summary = rubric
    ? `Marked: ${pointsOfMark(rubric, choice)} of ${plural(rubric.pointsMax, 'point')}.`
    : 'Commented on the code.'
  const row = { class_id, lesson, author_id: caller.id }
  // Whoever has left the group has a personal copy, which gets the mark too.
  for (const { id } of await selectSameHandIn(db, submission)
    .where('class_id', '=', class_id)
    .orderBy('id')
    .execute()) {
    await db
      .insertInto('marks')
      .values({ ...row, submission_id: id, choice: JSON.stringify(choice), feedback, at: new Date(school.now()) })
      .execute()
    for (const user_id of await submissionChanged(school, db, id))
      await recordEvents(db, school.now(), [{ ...row, user_id, kind: 'mark', text: summary }])
  }
}

const PATH = '/api/classes/:class/members/:user/marks/:part/:name'

/** [SC117] A mark is refused unless it `follows` the latest, so two markers never overwrite each other. */
export const MARK_ROUTES = [
  route({
    method: 'GET',
    path: PATH,
    access: 'staff',
    async handle(call): Promise<WorkToMark> {
      const [{ db }, user, lesson] = [
        call.school,
        (await requireLearnerParam(call)).id,
        requireSyllabusEntryParam(call).id,
      ]
      const { standing, facts } = await loadExplainedStanding(call.school, call.inClass.id, user, lesson)
      if (standing.best === null) throw notFound('graded submission')
      const best = db.selectFrom('submissions').select(['files', 'grade']).where('id', '=', standing.best)
      const { files, grade } = await best.executeTakeFirstOrThrow()
      const mark = markOf(facts, standing.best)
      return {
        submission: standing.best,
        standing,
        failed: listFailedChecks(grade!),
        files: await listChangedFiles(call, lesson, files),
        mark: mark && (await loadMark(db, mark.revision)),
        revision: facts.mark?.revision ?? 0,
      }
    },
  }),
  action({
    method: 'PUT',
    path: PATH,
    access: 'staff',
    limit: LIMITS.submission,
    body: markSchema,
    what: 'mark',
    act: recordMark,
  }),
]
