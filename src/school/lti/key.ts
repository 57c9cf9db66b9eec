import { randomUUID } from 'node:crypto'
import { calculateJwkThumbprint, exportJWK, generateKeyPair, SignJWT, type JWK, type JWTPayload } from 'jose'
import type { School } from '../school.ts'

/** The only algorithm that LTI requires of both sides. */
export const ALGORITHM = 'RS256'

/** The key is made at first use. Do not call this within a transaction. */
async function privateKey({ db }: School): Promise<JWK> {
  const stored = db.selectFrom('lti_keys').select('jwk')
  const known = await stored.executeTakeFirst()
  if (known !== undefined) return known.jwk
  const made = await exportJWK((await generateKeyPair(ALGORITHM, { extractable: true })).privateKey)
  // If another process was faster, its key counts.
  await db
    .insertInto('lti_keys')
    .values({ jwk: JSON.stringify({ ...made, kid: await calculateJwkThumbprint(made) }) })
    .onConflict((earlier) => earlier.doNothing())
    .execute()
  return (await stored.executeTakeFirstOrThrow()).jwk
}

export async function publicKeys(school: School): Promise<{ keys: object[] }> {
  const { kty, n, e, kid } = await privateKey(school)
  return { keys: [{ kty, n, e, kid, alg: ALGORITHM, use: 'sig' }] }
}

export async function signJwt(school: School, claims: JWTPayload): Promise<string> {
  const key = await privateKey(school)
  // Platforms refuse a token from the future, and their clock may be a little behind.
  const iat = Math.floor(school.now() / 1000) - 5
  return new SignJWT({ ...claims, iat, exp: iat + 300, jti: randomUUID() })
    .setProtectedHeader({ alg: ALGORITHM, typ: 'JWT', kid: key.kid! })
    .sign(key)
}
