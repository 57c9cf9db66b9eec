import type { LaunchResult } from '../../contract/school-lti.ts'
import { signIn } from '../accounts/sessions.ts'
import { learnersChanged } from '../grades/changes.ts'
import { HttpError } from '../http/route.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { School } from '../school.ts'
import { findActivity } from './activity.ts'
import { recordLaunchColumn } from './columns.ts'
import { announceCopy, findOrCreateClass, readCourseParameters } from './courses.ts'
import { admitMember } from './members.ts'
import { refusedLaunch, type Message } from './launch-message.ts'
import { computePlatformRealm } from './platforms.ts'
import { canBuildCourse, toClassRole } from './roles.ts'
import type { Platform } from './tables.ts'

/** [SC42] Signs in whoever has opened an activity, with their role in the class of its course. */
export async function signInFromLaunch(school: School, platform: Platform, message: Message): Promise<LaunchResult> {
  const { sub: subject, name, email, lis, roles, context, custom, endpoint, namesroleservice } = message
  const role = toClassRole(roles)
  if (context === undefined) throw refusedLaunch('it does not come from a course')
  if (role === undefined && !canBuildCourse(roles))
    throw new HttpError(403, 'Only the learners and the staff of this course can open this activity.')
  const realm = computePlatformRealm(platform)
  return school.db.transaction().execute(async (db) => {
    const course = { realm, id: context.id, title: context.title, ...readCourseParameters(custom) }
    const classId = await findOrCreateClass(school, db, course)
    const own = await schoolOfClass(school, classId, db)
    const { column, path } = findActivity(own, classId, role, custom.lesson)
    if (namesroleservice) {
      const roster = { platform_id: platform.id, roster_url: namesroleservice.context_memberships_url }
      await db.updateTable('lti_courses').set(roster).where('class_id', '=', classId).execute()
    }
    const member = { realm, subject, name, email, studentNumber: lis.person_sourcedid, role, mayLower: true }
    const { user, changed } = await admitMember(school, db, classId, member)
    for (const id of changed) await learnersChanged(school, db, id)
    if (endpoint) await recordLaunchColumn(school, db, { classId, platform: platform.id }, endpoint, column)
    const notice = role === 'instructor' && (await announceCopy(db, classId, school.now()))
    // Signing out of the platform does not end this session, and another launch costs one click.
    const session = await signIn(db, user, school.now(), { isShort: true })
    return { session, path, ...(role && { classId }), ...(notice && { notice }) }
  })
}
