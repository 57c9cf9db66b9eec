import * as z from 'zod/mini'
import { mayCreateClasses, type Invitation } from '../../contract/school.ts'
import { loadAccount } from '../accounts/sessions.ts'
import { action } from '../actions/action.ts'
import { recordEvents } from '../grades/events.ts'
import { nameField, timeZoneField } from '../http/fields.ts'
import { HttpError, route } from '../http/route.ts'
import { acceptInvitation, codeField, enrol, loadInvitation, invite, openClasses } from './invitations.ts'
import type { ClassSettings } from '../../contract/school-teach.ts'
import { ARCHIVE_ROUTE } from './archive.ts'
import { copyRules } from './copy.ts'
import { listClassMembers } from './learners.ts'
import { PERSONAL_LINKS_ROUTE } from './personal-links.ts'
import { hasImportedRoster, listFreeEntries } from './roster.ts'
import { describeSettings, toSettingsColumns, loadClassSettings } from './settings.ts'

/** A setting that is left out stays as it is. */
const flag = z.optional(z.boolean())
const DAYS = 'Move the dates by a whole number of days, from 0 to 3650.'

/** [SC1] Classes, and the ways into them. */
export const CLASS_ROUTES = [
  route({
    method: 'GET',
    path: '/api/open-classes',
    access: 'anyone',
    handle: ({ school }) => openClasses(school.db),
  }),
  route({
    method: 'POST',
    path: '/api/invitations/preview',
    access: 'anyone',
    body: z.object({ code: codeField }),
    async handle({ school, body }): Promise<Invitation> {
      const { role, className, classId, invitee } = await loadInvitation(school.db, body.code, school.now())
      if (role !== 'learner' || invitee !== null || !(await hasImportedRoster(school.db, classId!)))
        return { role, className, invitee, roster: null }
      const { isRosterOnly } = await loadClassSettings(school.db, classId!)
      return { role, className, invitee, roster: isRosterOnly ? 'only' : 'also-others' }
    },
  }),
  route({
    method: 'POST',
    path: '/api/invitations/accept',
    access: 'signed-in',
    body: z.object({ code: codeField }),
    async handle({ school, body: { code }, caller }) {
      await school.db.transaction().execute((db) => acceptInvitation(school, db, code, caller))
      return loadAccount(school.db, caller.id)
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes',
    access: 'signed-in',
    body: z.object({ name: nameField, holdsCertificate: flag }),
    handle: ({ school, caller, body: { name, holdsCertificate = false } }) =>
      school.db.transaction().execute(async (db) => {
        if (!mayCreateClasses(await loadAccount(db, caller.id)))
          throw new HttpError(403, 'Only the school’s owner and its instructors can create a class.')
        const added = db
          .insertInto('classes')
          .values({ name, holds_certificate: holdsCertificate, created_at: new Date(school.now()) })
        const { id } = await added.returning('id').executeTakeFirstOrThrow()
        if (!caller.isOwner) await enrol(db, id, caller.id, 'instructor', school.now())
        return { id }
      }),
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class',
    access: 'instructor',
    what: 'change of settings',
    body: z.object({
      name: z.optional(nameField),
      isOpen: flag,
      isRosterOnly: flag,
      handsInOnPass: flag,
      holdsCertificate: flag,
    }),
    async act({ school, inClass: { id }, caller, body }, db) {
      const present = await loadClassSettings(db, id)
      const settings = { ...present, ...body } as ClassSettings
      await db.updateTable('classes').set(toSettingsColumns(settings)).where('id', '=', id).execute()
      const text = describeSettings(present, settings)
      if (text !== '')
        await recordEvents(db, school.now(), [{ class_id: id, kind: 'class', text, author_id: caller.id }])
    },
  }),
  ARCHIVE_ROUTE,
  route({
    method: 'POST',
    path: '/api/classes/:class/copies',
    access: 'instructor',
    worksWhenArchived: true,
    body: z.object({
      name: nameField,
      days: z.int(DAYS).check(z.minimum(0, DAYS), z.maximum(3650, DAYS)),
      timeZone: z._default(timeZoneField, null),
    }),
    handle: ({ school, inClass: { id: from }, caller, body: { name, days, timeZone } }) =>
      school.db.transaction().execute(async (db) => {
        const settings = { ...(await loadClassSettings(db, from)), name, isOpen: false, isRosterOnly: true }
        const added = db
          .insertInto('classes')
          .values({ ...toSettingsColumns(settings), created_at: new Date(school.now()) })
        const { id } = await added.returning('id').executeTakeFirstOrThrow()
        for (const member of await listClassMembers(db, from))
          if (member.role === 'instructor') await enrol(db, id, member.id, 'instructor', school.now())
        await copyRules(school, db, { from, to: id, days, timeZone, author: caller.id })
        return { id }
      }),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/invitations',
    access: 'instructor',
    body: z.object({ role: z.enum(['learner', 'assistant', 'instructor']), entry: z.optional(z.string()) }),
    async handle({ school, origin, inClass, body: { role, entry } }) {
      if (entry === undefined) return invite(school, origin, inClass.id, role)
      if (role !== 'learner') throw new HttpError(422, 'Only learners have places on the roster.')
      if (!(await listFreeEntries(school.db, inClass.id)).some(({ id }) => id === entry))
        throw new HttpError(409, 'This place on the roster is taken. Its holder can join with the class’s link.')
      return invite(school, origin, inClass.id, role, entry)
    },
  }),
  PERSONAL_LINKS_ROUTE,
  route({
    method: 'DELETE',
    path: '/api/classes/:class/invitations',
    access: 'instructor',
    handle: async ({ school, inClass }) =>
      void (await school.db.deleteFrom('invitations').where('class_id', '=', inClass.id).execute()),
  }),
]
