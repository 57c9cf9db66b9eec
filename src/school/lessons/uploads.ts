import { sql } from 'kysely'
import * as z from 'zod/mini'
import { findLessonPlaceholders } from '../../authoring/placeholders.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { lessonFolderSchema, type LessonFolder } from '../../contract/lesson-folder.ts'
import type { Place, Upload } from '../../contract/school-lessons.ts'
import { formatProblem } from '../../contract/usage-error.ts'
import { findLimitViolations } from '../../course/lesson/untrusted/limits.ts'
import { action } from '../actions/action.ts'
import { lockClass } from '../classes/roster.ts'
import type { Db } from '../database/tables.ts'
import { reasonField, timeField } from '../http/fields.ts'
import { HttpError, requireUuid, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { recordPolicies } from '../teaching/policies.ts'
import {
  changingLessons,
  concludeEdition,
  entryWith,
  makeCurrent,
  positionLesson,
  assertCurrentEdition,
} from './change.ts'
import { lessonsOfClass } from './class-view.ts'
import type { BuiltEdition } from './tables.ts'

export const editionField = z.int().check(z.minimum(0), z.maximum(1e9))
export const placeSchema = z.object({ part: z.string(), after: z.nullable(z.string()) })

const unpublished = (db: Db, classId: string) =>
  db.selectFrom('lesson_editions').where('class_id', '=', classId).where('number', 'is', null)

/** A class's uploads that have not been published, the latest first. */
export async function listUnpublishedUploads(db: Db, classId: string, id?: string): Promise<Upload[]> {
  const rows = await unpublished(db, classId)
    .leftJoin('users', 'users.id', 'author_id')
    .select(['lesson_editions.id', 'lesson', 'based_on as basedOn', 'name as by', 'at', 'state', 'proof as rows'])
    .$if(id !== undefined, (all) => all.where('lesson_editions.id', '=', id!))
    .orderBy('at', 'desc')
    .execute()
  return rows.map((row) => ({ ...row, at: row.at.getTime() }))
}

const gone = (): HttpError => new HttpError(404, 'This upload has been published, replaced or discarded.')

function refuseFirst([problem]: readonly SourceProblem[]): void {
  if (problem) throw new HttpError(422, formatProblem(problem).replace(/\s*\n\s*/, '. '))
}

async function addUpload(call: Call<'instructor', { folder: LessonFolder; basedOn: number | null }>): Promise<Upload> {
  const { school, inClass, caller, body } = call
  refuseFirst(findLimitViolations(body.folder))
  refuseFirst(findLessonPlaceholders(body.folder.files))
  const own = { class_id: inClass.id, lesson: body.folder.id, author_id: caller.id }
  const folder = JSON.stringify(body.folder)
  return school.db.transaction().execute(async (db) => {
    await lockClass(db, inClass.id)
    const current = (await lessonsOfClass(school, inClass.id, db)).find(({ id }) => id === own.lesson)
    await assertCurrentEdition(db, inClass.id, current, body.basedOn)
    // An author who comes back with the same folder need not wait for another proof.
    const same = await db
      .updateTable('lesson_editions')
      .set({ based_on: body.basedOn })
      .where((is) => is.and(own))
      .where('number', 'is', null)
      .where('state', '!=', 'failed')
      .where(sql`folder::text`, '=', folder)
      .returning('id')
      .executeTakeFirst()
    if (same) return (await listUnpublishedUploads(db, inClass.id, same.id))[0]!
    const earlier = db.deleteFrom('lesson_editions').where((is) => is.and(own))
    await earlier.where('number', 'is', null).execute()
    const all = await db.selectFrom('lesson_editions').select('number').where('class_id', '=', inClass.id).execute()
    if (all.filter(({ number }) => number === null).length >= LIMITS.uploads)
      throw new HttpError(429, `A class can have ${LIMITS.uploads} unpublished uploads. Discard one under Lessons.`)
    if (all.length >= LIMITS.editions)
      throw new HttpError(
        422,
        `A class can have ${LIMITS.editions} editions. Copy the class to keep only the current ones.`,
      )
    const { id } = await db
      .insertInto('lesson_editions')
      .values({
        ...own,
        based_on: body.basedOn,
        at: new Date(school.now()),
        state: 'waiting',
        folder,
      })
      .returning('id')
      .executeTakeFirstOrThrow()
    await school.queue.send(db, 'prove', { upload: id })
    return (await listUnpublishedUploads(db, inClass.id, id))[0]!
  })
}

async function provedIn(db: Db, { inClass, params }: Call<'instructor'>) {
  const one = unpublished(db, inClass.id).where('id', '=', requireUuid(params['upload'], 'upload'))
  const row = await one.select(['id', 'lesson', 'built', 'folder']).forNoKeyUpdate().executeTakeFirst()
  if (row === undefined) throw gone()
  const { folder, ...found } = row
  // An earlier release may have proved it.
  refuseFirst(findLessonPlaceholders(folder.files))
  if (found.built === null) throw new HttpError(409, 'This upload has not passed the school’s tests.')
  return { ...found, built: found.built }
}

interface Confirmation {
  basedOn: number | null
  note: string
  place?: Place | undefined
  /** [SC133] Only for a new lesson, which then is not open for even a moment. */
  opens?: number | null | undefined
}

async function setOpening(call: Call<'instructor'>, db: Db, id: string, built: BuiltEdition, opens: number) {
  const { school, inClass, caller } = call
  const lesson = entryWith(school, id, built)
  await recordPolicies(school, db, { class_id: inClass.id, author_id: caller.id, reason: '' }, [
    { lesson, policy: { opens } },
  ])
}

const publish = changingLessons(async (call: Call<'instructor', Confirmation>, db, lessons) => {
  const { inClass, body } = call
  const { lesson, ...upload } = await provedIn(db, call)
  const current = lessons.find(({ id }) => id === lesson)
  await assertCurrentEdition(db, inClass.id, current, body.basedOn)
  if (body.opens != null) {
    if (current) throw new HttpError(422, 'The class has this lesson already. Change its dates under Dates.')
    await setOpening(call, db, lesson, upload.built, body.opens)
  }
  const { last } = await db
    .selectFrom('lesson_editions')
    .select(({ fn }) => fn.max('number').as('last'))
    .where((is) => is.and({ class_id: inClass.id, lesson }))
    .executeTakeFirstOrThrow()
  const edition = (last ?? 0) + 1
  const published = { number: edition, note: body.note, at: new Date(call.school.now()) }
  await db.updateTable('lesson_editions').set(published).where('id', '=', upload.id).execute()
  const text = `Published edition ${edition}.`
  const change = await makeCurrent(call, db, lesson, upload, { text, reason: body.note })
  const { id: after, part } = lessons.at(-1)!
  if (current === undefined)
    await positionLesson(db, inClass.id, lessons, lesson, body.place ?? { part: part.id, after })
  return { edition, ...change }
})

/** [SC101] [SC102] The way of a folder to a class: upload, proof, preview and publication. */
export const UPLOAD_ROUTES = [
  route({
    method: 'POST',
    path: '/api/classes/:class/uploads',
    access: 'instructor',
    limit: LIMITS.upload,
    body: z.object({ folder: lessonFolderSchema, basedOn: z.nullable(editionField) }),
    handle: addUpload,
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/uploads/:upload',
    access: 'instructor',
    async handle({ school, inClass, params }): Promise<Upload> {
      const [found] = await listUnpublishedUploads(school.db, inClass.id, requireUuid(params['upload'], 'upload'))
      if (found === undefined) throw gone()
      return found
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/classes/:class/uploads/:upload',
    access: 'instructor',
    async handle({ school, inClass, params }) {
      const own = { class_id: inClass.id, id: requireUuid(params['upload'], 'upload') }
      const one = school.db.deleteFrom('lesson_editions').where((is) => is.and(own))
      await one.where('number', 'is', null).execute()
    },
  }),
  action({
    method: 'POST',
    path: '/api/classes/:class/uploads/:upload/publication',
    access: 'instructor',
    body: z.object({
      basedOn: z.nullable(editionField),
      note: reasonField,
      place: z.optional(placeSchema),
      opens: z.optional(timeField),
    }),
    what: 'publication of a lesson',
    act: publish,
    conclude: concludeEdition,
  }),
]
