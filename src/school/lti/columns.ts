import * as z from 'zod/mini'
import { TOTAL } from '../../contract/school-lti.ts'
import { resolveLessonId } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'
import { lock } from '../database/lock.ts'
import type { Message } from './launch-message.ts'
import { loadPlatform } from './platforms.ts'
import { describeLtiError } from './platform-errors.ts'
import { queueScores } from './score-queue.ts'
import { fetchAllPages, SCOPES } from './services.ts'

const TYPE = 'application/vnd.ims.lis.v2.lineitemcontainer+json'
const pageSchema = z.array(z.object({ id: z.string(), resourceId: z.nullish(z.string()) }))

/** A class, and the registration through which its columns are reached. */
type Link = Pick<Jobs['columns'], 'classId' | 'platform'>

const lockColumns = (db: Db, classId: string): Promise<unknown> => lock(db, `columns ${classId}`)

const columnsOf = (db: Db, classId: string) => db.selectFrom('lti_columns').selectAll().where('class_id', '=', classId)

/** A platform with several host names may use any of them for the same column. */
const withoutHost = (url: string): string => url.replace(/^https?:\/\/[^/]*/, '')

/** [SC81] Records the column of the activity that was opened, and has the course's others read. `db` is a transaction. */
export async function recordLaunchColumn(
  school: School,
  db: Db,
  link: Link,
  { scope: granted, lineitem, lineitems }: NonNullable<Message['endpoint']>,
  lesson: string | undefined,
): Promise<void> {
  if (!granted.includes(SCOPES.score)) return
  if (lesson !== undefined && lineitem) await setColumn(school, db, link, lineitem, lesson)
  const scope = [SCOPES.readColumns, SCOPES.columns].find((one) => granted.includes(one))
  if (scope === undefined || !lineitems) return
  // However many people launch at once, one job waits.
  const once = { singletonKey: `${link.classId} ${link.platform}` }
  await school.queue.send(db, 'columns', { ...link, url: lineitems, scope }, once)
}

async function setColumn(school: School, db: Db, { classId, platform }: Link, url: string, lesson: string) {
  await lockColumns(db, classId)
  const known = (await columnsOf(db, classId).execute()).find((one) => withoutHost(one.url) === withoutHost(url))
  if (known?.lesson === lesson && known.url === url) return
  const column = { url, lesson, platform_id: platform }
  await (known === undefined
    ? db
        .insertInto('lti_columns')
        .values({ class_id: classId, ...column })
        .execute()
    : db.updateTable('lti_columns').set(column).where('id', '=', known.id).execute())
  // Learners may have handed the lesson in before the school knew of its column.
  if (known?.lesson !== lesson) await queueScores(school, db, { classId, lesson })
}

/** [SC81] Reads a course's line items. Deep linking has given each the id of its lesson as its `resourceId`. */
export async function readColumns(school: School, { url, scope, ...link }: Jobs['columns']): Promise<void> {
  const course = school.db.updateTable('lti_courses').where('class_id', '=', link.classId)
  try {
    const platform = await loadPlatform(school.db, link.platform)
    const items = (
      await fetchAllPages(school, platform, { url, scope, type: TYPE }, pageSchema, 'a list of columns')
    ).flat()
    await school.db.transaction().execute((db) => matchColumns(school, db, link, items))
    await course.set({ columns_problem: '' }).execute()
  } catch (err) {
    school.log.warn({ err, ...link }, 'reading a platform’s gradebook columns failed')
    await course.set({ columns_problem: describeLtiError(err) }).execute()
    throw err
  }
}

async function matchColumns(school: School, db: Db, link: Link, items: z.infer<typeof pageSchema>): Promise<void> {
  await lockColumns(db, link.classId)
  const columns = await columnsOf(db, link.classId).execute()
  const known = new Set(columns.map(({ url }) => withoutHost(url)))
  const { syllabus } = await schoolOfClass(school, link.classId, db)
  for (const { id, resourceId } of items) {
    const lesson = resolveLessonId(syllabus, resourceId ?? '')
    // A launch says which lesson an activity really opens, so a known column stays as it is.
    if ((syllabus.has(lesson) || lesson === TOTAL) && !known.has(withoutHost(id)))
      await setColumn(school, db, link, id, lesson)
  }
  const listed = new Set(items.map(({ id }) => withoutHost(id)))
  for (const { id, url, lesson, platform_id } of columns) {
    if (platform_id !== link.platform || listed.has(withoutHost(url))) continue
    // A list may leave out a column that works, such as one that was added a moment ago.
    const refused = db.selectFrom('lti_scores').select('user_id').where('column_id', '=', id).where('problem', '!=', '')
    if (!(await refused.limit(1).executeTakeFirst())) continue
    await db.deleteFrom('lti_columns').where('id', '=', id).execute()
    const text = 'A column for this lesson was removed from the platform’s gradebook, so it no longer receives grades.'
    await recordEvents(db, school.now(), [{ class_id: link.classId, lesson, kind: 'class', text }])
  }
}
