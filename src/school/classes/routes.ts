import * as z from 'zod/mini'
import type { Invitation } from '../../contract/school.ts'
import { loadAccount } from '../accounts/sessions.ts'
import { action } from '../actions/action.ts'
import { recordEvents } from '../grades/events.ts'
import { nameField, timeZoneField } from '../http/fields.ts'
import { HttpError, route } from '../http/route.ts'
import {
  acceptInvitation,
  codeField,
  enrol,
  loadInvitation,
  invite,
  openClasses,
  studentIdField,
} from './invitations.ts'
import type { ClassSettings } from '../../contract/school-teach.ts'
import { ARCHIVE_ROUTE } from './archive.ts'
import { copyRules } from './copy.ts'
import { listClassMembers } from './learners.ts'
import { selectImportedEntries } from './roster.ts'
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
      const { role, className, classId } = await loadInvitation(school.db, body.code, school.now())
      if (role !== 'learner' || classId === null) return { role, className, studentId: null }
      if ((await loadClassSettings(school.db, classId)).isRosterOnly) return { role, className, studentId: 'required' }
      const hasRoster = (await selectImportedEntries(school.db, classId).limit(1).execute()).length > 0
      return { role, className, studentId: hasRoster ? 'optional' : null }
    },
  }),
  route({
    method: 'POST',
    path: '/api/invitations/accept',
    access: 'signed-in',
    body: z.object({ code: codeField, studentId: studentIdField }),
    async handle({ school, body: { code, studentId }, caller }) {
      await school.db.transaction().execute((db) => acceptInvitation(school, db, code, { ...caller, studentId }))
      return loadAccount(school.db, caller.id)
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes',
    access: 'owner',
    body: z.object({ name: nameField, holdsCertificate: flag }),
    handle: ({ school: { db, now }, body: { name, holdsCertificate = false } }) =>
      db
        .insertInto('classes')
        .values({ name, holds_certificate: holdsCertificate, created_at: new Date(now()) })
        .returning('id')
        .executeTakeFirstOrThrow(),
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class',
    access: 'instructor',
    what: 'change of settings',
    body: z.object({
      name: nameField,
      isOpen: z.boolean(),
      isRosterOnly: flag,
      handsInOnPass: flag,
      holdsCertificate: flag,
    }),
    async act({ school, inClass: { id }, caller, body }, db) {
      const present = await loadClassSettings(db, id)
      const settings = { ...present, ...body } as ClassSettings
      if (body.isRosterOnly && (await selectImportedEntries(db, id).limit(1).execute()).length === 0)
        throw new HttpError(409, 'This class has no roster yet, so nobody could join. Import one first.')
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
        const settings = { ...(await loadClassSettings(db, from)), name, isOpen: false, isRosterOnly: false }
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
    body: z.object({ role: z.enum(['learner', 'assistant', 'instructor']) }),
    handle: ({ school, origin, inClass, body }) => invite(school, origin, inClass.id, body.role),
  }),
  route({
    method: 'DELETE',
    path: '/api/classes/:class/invitations',
    access: 'instructor',
    handle: async ({ school, inClass }) =>
      void (await school.db.deleteFrom('invitations').where('class_id', '=', inClass.id).execute()),
  }),
]
