import { randomInt } from 'node:crypto'
import { CODE_MINUTES, type DefenceRoll } from '../../contract/school-defences.ts'
import { countAttempt } from '../accounts/passwords/throttle.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError, type Call } from '../http/route.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'

const DIGITS = 8

/** The code that admits candidates now. */
export async function loadCode({ db, now }: School, class_id: string, lesson: string): Promise<DefenceRoll['code']> {
  const open = db.selectFrom('defences').select(['code', 'code_until']).where('code_until', '>', new Date(now()))
  const found = await open.where((is) => is.and({ class_id, lesson })).executeTakeFirst()
  return found ? { text: found.code!, until: found.code_until!.getTime() } : null
}

/** [DF23] Ends the present code, and gives out another if `isOpen`. Sittings that have begun go on. */
export function replaceCode(
  { school, inClass, caller }: Call<'staff'>,
  lesson: string,
  isOpen: boolean,
): Promise<void> {
  const [row, now] = [{ class_id: inClass.id, lesson }, school.now()]
  const next = isOpen
    ? { code: String(randomInt(10 ** DIGITS)).padStart(DIGITS, '0'), code_until: new Date(now + CODE_MINUTES * MINUTE) }
    : { code: null, code_until: null }
  return school.db.transaction().execute(async (db) => {
    await db
      .updateTable('defences')
      .set(next)
      .where((is) => is.and(row))
      .execute()
    const text = isOpen ? 'Gave out a new code for the defence.' : 'Closed the defence.'
    await recordEvents(db, now, [{ ...row, kind: 'exam', text, author_id: caller.id }])
  })
}

/** [DF23] Refuses a caller who has not typed the present code, or who has guessed too often. */
export async function requireCode(call: Call<'member'>, lesson: string, typed: string): Promise<void> {
  const code = await loadCode(call.school, call.inClass.id, lesson)
  if (code === null) throw new HttpError(409, 'This defence is closed. Ask your supervisor for a code.')
  // No username has a space, so nobody can use up these attempts by signing in.
  const forgive = await countAttempt(
    { school: call.school, address: '' },
    `defence ${call.caller.id}`,
    (minutes) => `There were too many wrong codes. Try again in ${minutes} min.`,
  )
  if (typed.replaceAll(/[\s-]/g, '') !== code.text)
    throw new HttpError(422, 'That code is wrong. Check it with your supervisor.')
  await forgive()
}
