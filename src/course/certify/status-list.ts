import { gunzipSync, gzipSync } from 'fflate'
import { base64url, decodeJwt } from 'jose'
import { CONTEXTS, dateText, type IssuerProfile } from './credential.ts'

/**
 * The W3C's Bitstring Status List 1.0, which has one bit for each badge. It has at least this many bits, so that it
 * does not reveal how many badges were issued.
 */
export const STATUS_LIST_BITS = 131_072

/** Verifiers reject a badge whose index lies beyond the list. It grows in whole steps, which reveal no badge's index. */
function encoded(revoked: readonly number[], issued: readonly number[]): string {
  const highest = [...revoked, ...issued].reduce((most, index) => Math.max(most, index), 0)
  const bits = new Uint8Array((Math.floor(highest / STATUS_LIST_BITS) + 1) * (STATUS_LIST_BITS / 8))
  // The first badge is the highest bit of the first byte.
  for (const index of revoked) bits[index >> 3]! |= 0x80 >> (index & 7)
  const packed = gzipSync(bits, { mtime: 0 })
  return `u${base64url.encode(packed)}`
}

/** The file that other verifiers request. It marks the `revoked` indexes, and has room for the `issued` ones. */
export const buildStatusList = (
  { id, name, statusList }: IssuerProfile,
  revoked: readonly number[],
  issued: readonly number[],
  now: Date,
): Record<string, unknown> => ({
  '@context': CONTEXTS.slice(0, 1),
  id: statusList,
  type: ['VerifiableCredential', 'BitstringStatusListCredential'],
  issuer: { id, type: ['Profile'], name },
  validFrom: dateText(now),
  credentialSubject: {
    id: `${statusList}#list`,
    type: 'BitstringStatusList',
    statusPurpose: 'revocation',
    encodedList: encoded(revoked, issued),
  },
})

/** The indexes that a signed status list marks as revoked. Throws if the list is damaged. */
export function readRevokedIndexes(token: string): number[] {
  const { encodedList } = decodeJwt<{ credentialSubject: { encodedList: string } }>(token.trim()).credentialSubject
  const bits = gunzipSync(base64url.decode(encodedList.slice(1)))
  return Array.from({ length: bits.length * 8 }, (_, index) => index).filter(
    (index) => bits[index >> 3]! & (0x80 >> (index & 7)),
  )
}
