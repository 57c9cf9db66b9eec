import { HttpError, type Call } from '../../http/route.ts'
import { MINUTE } from '../../limits.ts'
import { lock } from '../../database/lock.ts'
import { hashOf } from '../../secrets.ts'

const WINDOW = 5 * MINUTE
/** One address cannot use up a username's attempts, so it cannot keep anybody out who is elsewhere. */
const MAX_ATTEMPTS = { ofAddress: 5, ofAll: 20 }

const tooManyPasswords = (minutes: number): string =>
  'There were too many wrong passwords for this username. ' +
  `Try again in ${minutes} min, or sign in another way, such as with a recovery code.`

/**
 * [SC70] Counts an attempt before its password is checked, so that many at once gain nothing, or refuses it. A refused
 * attempt does not prolong the wait. Returns a function to call if the password was right.
 */
export async function countAttempt(
  { school, address }: Pick<Call, 'school' | 'address'>,
  username: string,
  refusal = tooManyPasswords,
): Promise<() => Promise<unknown>> {
  const [username_hash, source_hash, now] = [hashOf(username), hashOf(`${username} ${address}`), school.now()]
  const attempts = school.db.deleteFrom('password_attempts')
  await attempts.where('at', '<=', new Date(now - WINDOW)).execute()
  await school.db.transaction().execute(async (db) => {
    await lock(db, `username ${username}`)
    const recent = db.selectFrom('password_attempts').selectAll().where('username_hash', '=', username_hash)
    const all = await recent.orderBy('at', 'desc').execute()
    const oldest =
      all.filter((one) => one.source_hash === source_hash)[MAX_ATTEMPTS.ofAddress - 1] ?? all[MAX_ATTEMPTS.ofAll - 1]
    if (oldest !== undefined) {
      const seconds = Math.ceil((oldest.at.getTime() + WINDOW - now) / 1000)
      throw new HttpError(429, refusal(Math.ceil(seconds / 60)), seconds)
    }
    await db
      .insertInto('password_attempts')
      .values({ username_hash, source_hash, at: new Date(now) })
      .execute()
  })
  return () => attempts.where('username_hash', '=', username_hash).where('source_hash', '=', source_hash).execute()
}
