import * as z from 'zod/mini'
import type { Invitation } from '../../contract/school.ts'
import { accountOf } from '../accounts/sessions.ts'
import { nameField } from '../http/fields.ts'
import { route } from '../http/route.ts'
import { accept, codeField, invitationOf, invite, openClasses } from './invitations.ts'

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
      const { role, className } = await invitationOf(school.db, body.code, school.now())
      return { role, className }
    },
  }),
  route({
    method: 'POST',
    path: '/api/invitations/accept',
    access: 'signed-in',
    body: z.object({ code: codeField }),
    async handle({ school, body, caller }) {
      await school.db.transaction().execute((db) => accept(db, body.code, caller.id, school.now()))
      return accountOf(school.db, caller.id)
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes',
    access: 'owner',
    body: z.object({ name: nameField }),
    handle: ({ school: { db, now }, body: { name } }) =>
      db
        .insertInto('classes')
        .values({ name, created_at: new Date(now()) })
        .returning('id')
        .executeTakeFirstOrThrow(),
  }),
  route({
    method: 'PUT',
    path: '/api/classes/:class',
    access: 'instructor',
    body: z.object({ name: nameField, isOpen: z.boolean() }),
    async handle({ school, inClass, body: { name, isOpen } }) {
      await school.db.updateTable('classes').set({ name, is_open: isOpen }).where('id', '=', inClass.id).execute()
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/invitations',
    access: 'instructor',
    body: z.object({ role: z.enum(['learner', 'instructor']) }),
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
