import * as z from 'zod/mini'
import type { RosterChange } from '../../contract/school-lti.ts'
import { learnersChanged } from '../grades/changes.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { admitMember, removeMember, type Membership } from './members.ts'
import { detailField, idField } from './launch-message.ts'
import { loadPlatform, computePlatformRealm } from './platforms.ts'
import { toClassRole } from './roles.ts'
import { fetchAllPages, SCOPES } from './services.ts'
import type { Platform } from './tables.ts'

const TYPE = 'application/vnd.ims.lti-nrps.v2.membershipcontainer+json'

const pageSchema = z.object({
  members: z.array(
    z.object({
      user_id: z.pipe(z.coerce.string(), idField),
      roles: z.array(z.string()),
      name: z.nullish(z.string()),
      email: detailField,
      lis_person_sourcedid: detailField,
      status: z.nullish(z.string()),
    }),
  ),
})

async function activeMembers(school: School, platform: Platform, url: string): Promise<Membership[]> {
  const pages = await fetchAllPages(school, platform, { url, scope: SCOPES.roster, type: TYPE }, pageSchema, 'a roster')
  return pages
    .flatMap(({ members }) => members)
    .filter(({ roles, status }) => toClassRole(roles) !== undefined && (status ?? 'Active') === 'Active')
    .map(({ user_id: subject, roles, name, email, lis_person_sourcedid: studentNumber }) => {
      const person = { realm: computePlatformRealm(platform), subject, name, email, studentNumber }
      // Moodle's non-editing teacher is an instructor in a launch, but a learner here.
      return { ...person, role: toClassRole(roles), mayLower: false }
    })
}

/**
 * [SC46] Makes a class's members those of its course. People who joined by an invitation stay, and so does the `caller`,
 * who may manage the course without being enrolled in it.
 */
export async function syncRoster(school: School, classId: string, caller: string): Promise<RosterChange> {
  const { db } = school
  const course = await db.selectFrom('lti_courses').selectAll().where('class_id', '=', classId).executeTakeFirst()
  if (!course?.platform_id || course.roster_url === null)
    throw new HttpError(409, 'No platform shares this class’s roster. Allow that there, then reopen an activity.')
  const ofPlatform = db.selectFrom('members').innerJoin('lti_identities', 'lti_identities.user_id', 'members.user_id')
  const rows = await ofPlatform
    .select('members.user_id')
    .where('class_id', '=', classId)
    .where('realm', '=', course.realm)
    .execute()
  const members = await activeMembers(school, await loadPlatform(db, course.platform_id), course.roster_url)
  if (members.length === 0) throw new HttpError(502, 'The platform’s roster is empty, so nothing was changed.')
  const [before, after, classes] = [new Set(rows.map(({ user_id }) => user_id)), new Set<string>(), new Set([classId])]
  for (const member of members) {
    const { user, changed } = await db.transaction().execute((trx) => admitMember(school, trx, classId, member))
    after.add(user)
    for (const id of changed) classes.add(id)
  }
  const gone = [...before].filter((user) => !after.has(user) && user !== caller)
  await db.transaction().execute(async (trx) => {
    for (const user of gone) await removeMember(school, trx, classId, user)
    for (const id of classes) await learnersChanged(school, trx, id)
  })
  return { added: [...after].filter((user) => !before.has(user)).length, removed: gone.length }
}
