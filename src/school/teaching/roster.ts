import * as z from 'zod/mini'
import type { RosterImport } from '../../contract/school-teach.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { action } from '../actions/action.ts'
import { listClassLearners } from '../classes/learners.ts'
import { matchRoster } from '../classes/match-roster.ts'
import { readRoster } from '../classes/read-roster.ts'
import { selectImportedEntries, selectRosterEntries, lockClass } from '../classes/roster.ts'
import type { Db } from '../database/tables.ts'
import { learnersChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { nameField } from '../http/fields.ts'
import { HttpError, route, type Caller } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { dropRosterEntry } from '../lti/roster-entries.ts'
import { requireLearnerParam } from './path-params.ts'

const column = z.optional(z.nullable(z.int().check(z.minimum(0))))

export async function refuseRenamingStaff(db: Db, caller: Caller, user: string): Promise<void> {
  const teaches = db.selectFrom('members').select('role').where('user_id', '=', user).where('role', '!=', 'learner')
  const owns = db.selectFrom('users').select('id').where('id', '=', user).where('is_owner', '=', true)
  if (!caller.isOwner && ((await teaches.executeTakeFirst()) ?? (await owns.executeTakeFirst())))
    throw new HttpError(403, 'This account also teaches, so only the school’s owner can rename it.')
}

/** [SC63] The registrar's list of a class, and who is who on it. */
export const ROSTER_ROUTES = [
  route({
    method: 'PUT',
    path: '/api/classes/:class/roster',
    access: 'instructor',
    limit: LIMITS.submission,
    body: z.object({
      name: nameField,
      base64: z.string(),
      isPreview: z.boolean(),
      read: z.optional(z.object({ studentNumber: column, email: column })),
    }),
    async handle({ school, inClass: { id: class_id }, caller, body }): Promise<RosterImport> {
      const { people, ...read } = await readRoster(body.name, Buffer.from(body.base64, 'base64'), body.read).catch(
        (error: unknown) => {
          throw error instanceof UsageError ? new HttpError(422, error.message) : error
        },
      )
      return school.db.transaction().execute(async (db) => {
        await lockClass(db, class_id)
        const old = await selectRosterEntries(db, class_id).select('user_id').execute()
        const { entries, ...change } = matchRoster(people, old, await listClassLearners(db, class_id))
        // A later roster leaves the setting alone, because the instructor may have chosen it.
        const closesClass =
          (await selectImportedEntries(db, class_id).executeTakeFirst()) === undefined &&
          people.every(({ studentNumber, email }) => studentNumber !== '' || email !== '')
        if (!body.isPreview) {
          await db.deleteFrom('roster_entries').where('class_id', '=', class_id).execute()
          const rows = entries.map(({ studentNumber, ...entry }) => ({
            ...entry,
            class_id,
            student_number: studentNumber,
          }))
          if (rows.length > 0) await db.insertInto('roster_entries').values(rows).execute()
          if (closesClass)
            await db.updateTable('classes').set({ is_roster_only: true }).where('id', '=', class_id).execute()
          const counts = `${change.added.length} added, ${change.removed.length} removed`
          const text = `A roster of ${people.length} was imported: ${counts}.${closesClass ? ' Only its people can join now.' : ''}`
          await recordEvents(db, school.now(), [{ class_id, kind: 'class', text, author_id: caller.id }])
          await learnersChanged(school, db, class_id)
        }
        return { ...read, ...change, people: people.length, closesClass }
      })
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/members/:user',
    access: 'instructor',
    what: 'change of a name or a place on the roster',
    body: z.object({ name: nameField, entry: z.nullable(z.string()) }),
    async act(call, db) {
      const {
        school,
        inClass: { id: class_id },
        caller,
        body,
      } = call
      const learner = await requireLearnerParam(call)
      const entries = await selectRosterEntries(db, class_id).select('user_id').execute()
      const [present, wanted] = [
        entries.find((one) => one.user_id === learner.id),
        entries.find((one) => one.id === body.entry),
      ]
      if (body.entry !== null && wanted === undefined)
        throw new HttpError(409, 'The roster has changed. Reload the page.')
      const changes: string[] = []
      if (wanted !== present) {
        const roster = db.updateTable('roster_entries').where('class_id', '=', class_id)
        await dropRosterEntry(db, class_id, learner.id)
        await roster.set({ user_id: null }).where('user_id', '=', learner.id).execute()
        if (wanted) await roster.set({ user_id: learner.id }).where('id', '=', wanted.id).execute()
        changes.push(wanted ? 'Given a place on the roster.' : 'No longer has a place on the roster.')
      }
      if (body.name !== learner.name) {
        await refuseRenamingStaff(db, caller, learner.id)
        await db.updateTable('users').set({ name: body.name }).where('id', '=', learner.id).execute()
        changes.push(`The name was “${learner.name}”.`)
      }
      const about = { class_id, user_id: learner.id, kind: 'member', author_id: caller.id } as const
      await recordEvents(
        db,
        school.now(),
        changes.map((text) => ({ ...about, text })),
      )
      await learnersChanged(school, db, class_id)
    },
  }),
]
