import { acceptInvitation, codeField } from '../classes/invitations.ts'
import type { Joiner } from '../classes/admission.ts'
import type { Db } from '../database/tables.ts'
import { nameField } from '../http/fields.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'

/** What somebody says about themselves when they follow an invitation. */
export const joiningFields = { code: codeField, name: nameField }

/** [SC1] Makes an account, and gives it what an invitation offers. `db` is the transaction that adds its way in. */
export async function createAccount(school: School, db: Db, code: string, joiner: Joiner): Promise<void> {
  const created = await db
    .insertInto('users')
    .values({
      id: joiner.id,
      name: joiner.name,
      is_name_confirmed: joiner.vouched !== undefined,
      created_at: new Date(school.now()),
    })
    .onConflict((taken) => taken.doNothing())
    .returning('id')
    .executeTakeFirst()
  if (created === undefined) throw new HttpError(409, 'You already have an account. Sign in with it.')
  await acceptInvitation(school, db, code, joiner)
}
