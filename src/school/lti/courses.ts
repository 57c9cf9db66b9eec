import type { Attention } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import { copyRules } from '../classes/copy.ts'
import { loadClassSettings } from '../classes/settings.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError } from '../http/route.ts'
import { DAY } from '../limits.ts'
import type { School } from '../school.ts'
import { sanitiseName } from '../http/fields.ts'
import { lock } from '../database/lock.ts'
import type { Message } from './launch-message.ts'

/** The custom parameters that a platform fills in, so that the school can recognise a copy of a course. */
export const COURSE_PARAMETERS = {
  course_history: '$Context.id.history',
  course_start: '$CourseSection.timeFrame.begin',
}

/** `history`: the ids of the courses from which it was copied, the latest first. */
export interface Course {
  realm: string
  id: string
  title: string | null | undefined
  history: string[]
  startsAt: Date | null
}

/**
 * A platform that does not know a variable leaves its name in place. Canvas has its own for the start, and leaves that of
 * a course empty if the course follows its term's dates.
 */
export function readCourseParameters({ course_history = '', ...custom }: Message['custom']) {
  const starts = [custom.course_start, custom.canvas_start, custom.canvas_term_start]
  const start = Date.parse(starts.find((text) => /^2\d{3}-\d\d-\d\d/.test(text ?? '')) ?? '')
  return { history: course_history.split(','), startsAt: Number.isNaN(start) ? null : new Date(start) }
}

/** [SC42] Returns the class of a platform's course, which is created if necessary. `db` is a transaction. */
export async function findOrCreateClass(school: School, db: Db, course: Course): Promise<string> {
  const { realm, id: context, startsAt } = course
  await lock(db, `course ${realm} ${context}`)
  const row = db.selectFrom('lti_courses').select(['class_id', 'copy_note'])
  const known = await row.where((is) => is.and({ realm, context })).executeTakeFirst()
  const id = known?.class_id ?? (await createClass(school, db, course))
  if (startsAt) await db.updateTable('lti_courses').set({ starts_at: startsAt }).where('class_id', '=', id).execute()
  // The first launch may come from an activity that lacks the parameters.
  if (!known?.copy_note) await inheritRules(school, db, id, course)
  return id
}

async function createClass({ now }: School, db: Db, { realm, id: context, title }: Course): Promise<string> {
  const name = sanitiseName(title) || sanitiseName(`Course ${context}`)
  const added = db.insertInto('classes').values({ name, holds_certificate: true, created_at: new Date(now()) })
  const { id } = await added.returning('id').executeTakeFirstOrThrow()
  await db.insertInto('lti_courses').values({ class_id: id, realm, context }).execute()
  return id
}

/** [SC82] Gives the class of a copied course the rules of the original's, unless it has rules, lessons or work of its own. */
async function inheritRules(school: School, db: Db, to: string, { realm, history, startsAt }: Course): Promise<void> {
  const earlier = await db
    .selectFrom('lti_courses')
    .select(['class_id', 'context', 'starts_at'])
    .where('realm', '=', realm)
    .where('context', 'in', history)
    .where('class_id', '!=', to)
    .execute()
  const [from] = earlier.sort((a, b) => history.indexOf(a.context) - history.indexOf(b.context))
  if (from === undefined) return
  for (const table of ['policies', 'submissions', 'sittings', 'class_lessons', 'lesson_editions'] as const)
    if (await db.selectFrom(table).select('class_id').where('class_id', '=', to).limit(1).executeTakeFirst()) return
  const days = startsAt && from.starts_at ? Math.max(0, Math.round((+startsAt - +from.starts_at) / DAY)) : 0
  const copying = copyRules(school, db, { from: from.class_id, to, days, timeZone: null, author: null })
  // A rule that is no longer allowed must not keep a whole class from signing in.
  const problem = await copying.then(
    () => '',
    (error: unknown) => {
      if (!(error instanceof HttpError)) throw error
      return ` Some rules could not be copied, because one in the earlier class is invalid. ${error.message}`
    },
  )
  const { handsInOnPass } = await loadClassSettings(db, from.class_id)
  await db.updateTable('classes').set({ hands_in_on_pass: handsInOnPass }).where('id', '=', to).execute()
  const dates =
    days === 0
      ? 'The dates have not been moved, so work may count as late until you change them.'
      : `The dates have moved by ${plural(days, 'day')}, to match the course’s start. Check them.`
  const text = `This course is a copy, so its class has the rules of the original. ${dates}${problem}`
  await db.updateTable('lti_courses').set({ copy_note: text }).where('class_id', '=', to).execute()
  await recordEvents(db, school.now(), [{ class_id: to, kind: 'class', text }])
}

/** [SC82] Returns what the first instructor who opens a copied course has to know. */
export async function announceCopy(db: Db, classId: string, now: number): Promise<string | undefined> {
  const told = await db
    .updateTable('lti_courses')
    .set({ copy_told_at: new Date(now) })
    .where('class_id', '=', classId)
    .where('copy_note', '!=', '')
    .where('copy_told_at', 'is', null)
    .returning('copy_note')
    .executeTakeFirst()
  return told?.copy_note
}

/** [SC82] The class's page repeats it, until an instructor changes a rule or it was announced before `since`. */
export async function uncheckedCopy(db: Db, classId: string, since: number): Promise<Attention[]> {
  const byHand = db
    .selectFrom('policies')
    .select('id')
    .where('class_id', '=', classId)
    .where('author_id', 'is not', null)
  const notes = await db
    .selectFrom('lti_courses')
    .select('copy_note')
    .where('class_id', '=', classId)
    .where('copy_note', '!=', '')
    .where((is) => is('copy_told_at', 'is', null).or('copy_told_at', '>', new Date(since)))
    .where(({ not, exists }) => not(exists(byHand)))
    .execute()
  return notes.map(({ copy_note }) => ({ kind: 'copied-rules', text: copy_note }))
}
