import type { Launched } from '../../contract/school-lti.ts'
import { signIn } from '../accounts/sessions.ts'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { refusedLaunch, type Message } from './message.ts'
import { admitMember, lock, nameFrom, roleOf } from './match-users.ts'
import { realmOf } from './platforms.ts'
import { queueScores } from './score-queue.ts'
import { SCOPES } from './services.ts'
import type { Platform } from './tables.ts'

/** [SC42] Signs in whoever has opened an activity, as a member of the class of its course. */
export async function enter(school: School, platform: Platform, message: Message): Promise<Launched> {
  const { sub, name, context, custom, endpoint, namesroleservice } = message
  const role = roleOf(message.roles)
  if (context === undefined) throw refusedLaunch('it does not come from a course')
  if (role === undefined) throw new HttpError(403, 'Only the learners and instructors of this course can open this.')
  const lesson = custom.lesson ? school.course.lessons.get(custom.lesson)?.lesson : null
  if (lesson === undefined)
    throw new HttpError(404, 'The school no longer has this activity’s lesson. Ask your instructor to choose it again.')
  const realm = realmOf(platform)
  return school.db.transaction().execute(async (db) => {
    const classId = await classOf(db, realm, context, school.now())
    if (namesroleservice) {
      const roster = { platform_id: platform.id, roster_url: namesroleservice.context_memberships_url }
      await db.updateTable('lti_courses').set(roster).where('class_id', '=', classId).execute()
    }
    const user = await admitMember(db, classId, { realm, subject: sub, name, role }, school.now())
    if (lesson && endpoint?.lineitem && endpoint.scope.includes(SCOPES.score)) {
      const column = { lesson: lesson.id, platform_id: platform.id }
      const changed = await db
        .insertInto('lti_columns')
        .values({ class_id: classId, url: endpoint.lineitem, ...column })
        .onConflict((earlier) =>
          earlier.columns(['class_id', 'url']).doUpdateSet(column).where('lti_columns.lesson', '!=', lesson.id),
        )
        .returning('id')
        .executeTakeFirst()
      // Learners may have handed the lesson in before anybody opened its activity.
      if (changed) await queueScores(school, db, { classId, lesson: lesson.id })
    }
    const home = role === 'instructor' ? `/school/teach/${classId}` : '/'
    const path = lesson ? `/${lesson.sitting ? 'sitting' : 'lesson'}/${lesson.id}` : home
    return { session: await signIn(db, user, school.now()), path }
  })
}

async function classOf(db: Db, realm: string, context: NonNullable<Message['context']>, now: number): Promise<string> {
  await lock(db, `course ${realm} ${context.id}`)
  const ofRealm = db.selectFrom('lti_courses').select('class_id').where('realm', '=', realm)
  const known = await ofRealm.where('context', '=', context.id).executeTakeFirst()
  if (known !== undefined) return known.class_id
  const { id } = await db
    .insertInto('classes')
    .values({ name: nameFrom(context.title) || nameFrom(`Course ${context.id}`), created_at: new Date(now) })
    .returning('id')
    .executeTakeFirstOrThrow()
  await db.insertInto('lti_courses').values({ class_id: id, realm, context: context.id }).execute()
  return id
}
