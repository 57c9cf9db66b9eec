import { randomBytes } from 'node:crypto'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import { hashOf } from '../secrets.ts'

const COUNT = 6

/** People copy codes by hand, so case, spaces and dashes do not matter, nor does O for 0 or I for 1. */
const hashOfCode = (typed: string): string =>
  hashOf(
    typed
      .toLowerCase()
      .replaceAll('o', '0')
      .replace(/[il]/g, '1')
      .replace(/[^\da-z]/g, ''),
  )

/** Replaces an account's codes. Each has 96 random bits, which is too many to guess, even from its hash. */
export async function newRecoveryCodes(db: Db, user_id: string, count = COUNT): Promise<string[]> {
  const codes = Array.from({ length: count }, () => randomBytes(12).toString('hex').match(/.{4}/g)!.join('-'))
  await db.deleteFrom('recovery_codes').where('user_id', '=', user_id).execute()
  await db
    .insertInto('recovery_codes')
    .values(codes.map((code) => ({ hash: hashOfCode(code), user_id })))
    .execute()
  return codes
}

/** Uses up a code, and returns its account. */
export async function redeemRecoveryCode(db: Db, typed: string): Promise<string> {
  const used = db.deleteFrom('recovery_codes').where('hash', '=', hashOfCode(typed))
  const found = await used.returning('user_id').executeTakeFirst()
  if (found === undefined) throw new HttpError(400, 'This recovery code is wrong or already used. Try another.')
  return found.user_id
}
