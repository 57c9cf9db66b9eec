import * as z from 'zod/mini'
import type { RosterChange } from '../../contract/school-lti.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { idField } from './message.ts'
import { admitMember, roleOf, type Member } from './match-users.ts'
import { platformOf, realmOf } from './platforms.ts'
import { callService, jsonOf, SCOPES } from './services.ts'
import type { Platform } from './tables.ts'

const MOST_PAGES = 200
const TYPE = 'application/vnd.ims.lti-nrps.v2.membershipcontainer+json'

const pageSchema = z.object({
  members: z.array(
    z.object({
      user_id: z.pipe(z.coerce.string(), idField),
      roles: z.array(z.string()),
      name: z.nullish(z.string()),
      status: z.nullish(z.string()),
    }),
  ),
})

async function activeMembers(school: School, platform: Platform, first: string): Promise<Member[]> {
  const [members, realm] = [[] as Member[], realmOf(platform)]
  let url: string | undefined = first
  for (let pages = 0; url !== undefined; pages++) {
    if (pages === MOST_PAGES)
      throw new HttpError(502, `The roster has more than ${MOST_PAGES} pages, which is the limit.`)
    const response = await callService(school, platform, { url, scope: SCOPES.roster, type: TYPE })
    for (const { user_id, roles, name, status } of (await jsonOf(response, pageSchema, 'a roster')).members) {
      const role = roleOf(roles)
      if (role && (status ?? 'Active') === 'Active') members.push({ realm, subject: user_id, name, role })
    }
    url = /<([^>]*)>\s*;\s*rel="?next\b/.exec(response.headers.get('link') ?? '')?.[1]
  }
  return members
}

/** [SC46] Makes a class's members those of its course. People who joined by an invitation stay. */
export async function syncRoster(school: School, classId: string): Promise<RosterChange> {
  const { db, now } = school
  const course = await db.selectFrom('lti_courses').selectAll().where('class_id', '=', classId).executeTakeFirst()
  if (!course?.platform_id || course.roster_url === null)
    throw new HttpError(409, 'No platform offers this class’s roster. Allow that there, and open an activity again.')
  const ofPlatform = db.selectFrom('members').innerJoin('lti_identities', 'lti_identities.user_id', 'members.user_id')
  const rows = await ofPlatform
    .select('members.user_id')
    .where('class_id', '=', classId)
    .where('realm', '=', course.realm)
    .execute()
  const members = await activeMembers(school, await platformOf(db, course.platform_id), course.roster_url)
  if (members.length === 0) throw new HttpError(502, 'The platform’s roster is empty, so nothing was changed.')
  const [before, after] = [new Set(rows.map(({ user_id }) => user_id)), new Set<string>()]
  for (const member of members)
    after.add(await db.transaction().execute((trx) => admitMember(trx, classId, member, now())))
  const gone = [...before].filter((user) => !after.has(user))
  for (const user of gone)
    for (const table of ['check_runs', 'members'] as const)
      await db.deleteFrom(table).where('class_id', '=', classId).where('user_id', '=', user).execute()
  return { added: [...after].filter((user) => !before.has(user)).length, removed: gone.length }
}
