import { CompactEncrypt, compactDecrypt, exportJWK, generateKeyPair, importJWK, SignJWT, type JWK } from 'jose'
import type { PublicKey } from './check-badge.ts'

/** The issuer's signing keys. Private keys are stored as a JWE, encrypted with a passphrase. */
export interface NewKey {
  jwk: PublicKey
  locked: string
}

const ALGORITHM = 'RS256'
/** OWASP recommends 210,000 for PBKDF2 with SHA-512. */
const ITERATIONS = 210_000

export async function makeKey(passphrase: string): Promise<NewKey> {
  const { publicKey, privateKey } = await generateKeyPair(ALGORITHM, { extractable: true, modulusLength: 2048 })
  const { kty, n, e } = (await exportJWK(publicKey)) as PublicKey
  const locked = await new CompactEncrypt(new TextEncoder().encode(JSON.stringify(await exportJWK(privateKey))))
    .setProtectedHeader({ alg: 'PBES2-HS512+A256KW', enc: 'A256GCM' })
    .setKeyManagementParameters({ p2c: ITERATIONS })
    .encrypt(new TextEncoder().encode(passphrase))
  return { jwk: { kty, n, e }, locked }
}

export type Sign = (credential: Record<string, unknown>) => Promise<string>

/**
 * Returns a function that signs credentials with a key, as VC-JWT for Open Badges 3.0. Throws if the passphrase is
 * wrong.
 */
export async function unlockSigningKey(locked: string, passphrase: string, kid: string): Promise<Sign> {
  const { plaintext } = await compactDecrypt(locked, new TextEncoder().encode(passphrase), {
    keyManagementAlgorithms: ['PBES2-HS512+A256KW'],
    maxPBES2Count: ITERATIONS,
  })
  const key = await importJWK(JSON.parse(new TextDecoder().decode(plaintext)) as JWK, ALGORITHM)
  return (credential) => {
    const { id, issuer, credentialSubject, validFrom } = credential as {
      id: string
      issuer: { id: string }
      credentialSubject: { id: string }
      validFrom: string
    }
    const claims = { iss: issuer.id, jti: id, sub: credentialSubject.id, nbf: Math.floor(Date.parse(validFrom) / 1000) }
    return new SignJWT({ ...credential, ...claims }).setProtectedHeader({ alg: ALGORITHM, kid, typ: 'JWT' }).sign(key)
  }
}
