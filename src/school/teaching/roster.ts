import { sql } from 'kysely'
import * as z from 'zod/mini'
import type { RosterImport } from '../../contract/school-teach.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { action } from '../actions/action.ts'
import { listClassLearners } from '../classes/learners.ts'
import { matchRoster } from '../classes/match-roster.ts'
import { readRoster } from '../classes/read-roster.ts'
import { listNameClaims, selectRosterEntries } from '../classes/roster.ts'
import type { Db } from '../database/tables.ts'
import { learnersChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { nameField } from '../http/fields.ts'
import { HttpError, type Caller } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { dropRosterEntry } from '../lti/roster-entries.ts'
import { requireLearnerParam } from './path-params.ts'

const column = z.optional(z.nullable(z.int().check(z.minimum(0))))

export async function refuseRenamingStaff(db: Db, caller: Caller, user: string): Promise<void> {
  const teaches = db.selectFrom('members').select('role').where('user_id', '=', user).where('role', '!=', 'learner')
  const owns = db.selectFrom('users').select('id').where('id', '=', user).where('is_owner', '=', true)
  if (!caller.isOwner && ((await teaches.executeTakeFirst()) ?? (await owns.executeTakeFirst())))
    throw new HttpError(403, 'This is a staff account, so only the school’s owner can rename it.')
}

/** A place that has not changed keeps its row, so that an undo does not collide with whoever has joined since. */
async function replaceEntries(db: Db, class_id: string, entries: ReturnType<typeof matchRoster>['entries']) {
  const ids = entries.map(({ id }) => id)
  await db
    .deleteFrom('roster_entries')
    .where('class_id', '=', class_id)
    .where(sql<boolean>`id <> all(${ids}::uuid[])`)
    .execute()
  if (entries.length === 0) return
  await db
    .insertInto('roster_entries')
    .values(entries.map(({ studentNumber, ...entry }) => ({ ...entry, class_id, student_number: studentNumber })))
    .onConflict((known) =>
      known.column('id').doUpdateSet(({ ref }) => ({
        name: ref('excluded.name'),
        student_number: ref('excluded.student_number'),
        email: ref('excluded.email'),
        user_id: ref('excluded.user_id'),
        is_from_platform: false,
      })),
    )
    .execute()
}

const GIVEN_A_PLACE = 'Given a place on the roster.'

/** [SC63] The registrar's list of a class, and who is who on it. */
export const ROSTER_ROUTES = [
  action({
    method: 'PUT',
    path: '/api/classes/:class/roster',
    access: 'instructor',
    what: 'import of a roster',
    limit: LIMITS.submission,
    body: z.object({
      name: nameField,
      base64: z.string(),
      read: z.optional(z.object({ studentNumber: column, email: column })),
    }),
    async act(
      { school, inClass: { id: class_id }, caller, body },
      db,
    ): Promise<Omit<RosterImport, 'learners' | 'action'>> {
      const { people, ...read } = await readRoster(body.name, Buffer.from(body.base64, 'base64'), body.read).catch(
        (error: unknown) => {
          throw error instanceof UsageError ? new HttpError(422, error.message) : error
        },
      )
      const old = await selectRosterEntries(db, class_id).select('user_id').execute()
      const { entries, ...change } = matchRoster(people, old, await listClassLearners(db, class_id))
      await replaceEntries(db, class_id, entries)
      const text = `A roster of ${people.length} was imported: ${change.added.length} added, ${change.removed.length} removed.`
      await recordEvents(db, school.now(), [{ class_id, kind: 'class', text, author_id: caller.id }])
      await learnersChanged(school, db, class_id)
      return { ...read, ...change, people: people.length }
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/roster/claims',
    access: 'instructor',
    what: 'confirmation of places on the roster',
    body: z.object({ learners: z.array(z.string()) }),
    async act({ school, inClass: { id: class_id }, caller, body }, db) {
      const claims = (await listNameClaims(db, class_id)).filter(({ learner }) => body.learners.includes(learner.id))
      if (claims.length < new Set(body.learners).size)
        throw new HttpError(409, 'The roster has changed. Reload the page.')
      for (const { learner, entry } of claims)
        await db.updateTable('roster_entries').set({ user_id: learner.id }).where('id', '=', entry.id).execute()
      const event = { class_id, kind: 'member', text: GIVEN_A_PLACE, author_id: caller.id } as const
      await recordEvents(
        db,
        school.now(),
        claims.map(({ learner }) => ({ ...event, user_id: learner.id })),
      )
      await learnersChanged(school, db, class_id)
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/members/:user',
    access: 'instructor',
    what: 'change of a name or a place on the roster',
    body: z.object({ name: nameField, entry: z.nullable(z.string()), confirmsName: z.optional(z.boolean()) }),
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
        changes.push(wanted ? GIVEN_A_PLACE : 'No longer has a place on the roster.')
      }
      const isRenamed = body.name !== learner.name
      if (isRenamed || body.confirmsName) {
        await refuseRenamingStaff(db, caller, learner.id)
        await db
          .updateTable('users')
          .set({ name: body.name, is_name_confirmed: true })
          .where('id', '=', learner.id)
          .execute()
        changes.push(isRenamed ? `The name was “${learner.name}”.` : 'The name was confirmed.')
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
