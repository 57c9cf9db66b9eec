/**
 * A certificate's number is the first 100 bits of the SHA-256 of its signed badge. The issuer publishes each badge
 * encrypted, and both the file's name and its key are derived from the number. So the number is enough to verify a
 * badge on a static host, and someone who lists the host's files learns no names. The badge's id could not do this job,
 * because the list of revoked badges makes ids public. Part of the verifier's page.
 */

/** Crockford's Base32, which has no I, L, O or U to misread. */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const NONCE_BYTES = 12

const digestOf = async (text: string): Promise<Uint8Array<ArrayBuffer>> =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text)))
const grouped = (digits: string): string => digits.match(/.{5}/g)!.join('-')

/** Such as 7K2QD-M9X4B-0TRWA-5HC3E. */
export const computeCertificateNumber = async (token: string): Promise<string> =>
  formatCertificateNumber(await digestOf(token))

/** Writes the first 100 bits of a digest as a certificate's number. */
export function formatCertificateNumber(digest: Uint8Array): string {
  const bits = [...digest].map((byte) => byte.toString(2).padStart(8, '0')).join('')
  return grouped(bits.slice(0, 100).replace(/.{5}/g, (five) => DIGITS[Number.parseInt(five, 2)]!))
}

/** Reads a number as people type it, or from a certificate's address. Returns null if the text is neither. */
export function parseNumber(text: string): string | null {
  const digits = text
    .replace(/^.*(?:#|%23)/s, '')
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1')
  return /^[0-9A-TV-Z]{20}$/.test(digits) ? grouped(digits) : null
}

/** Finds the number in a certificate that was saved as a PDF, which keeps the address of its link as plain text. */
export function numberInPdf(file: Uint8Array): string | null {
  const [, number] = /verify\.html#([\w-]{23})/.exec(new TextDecoder().decode(file)) ?? []
  return number === undefined ? null : parseNumber(number)
}

/** The number follows a #, so browsers do not send it to the host. */
export const buildVerifyUrl = (url: string, number: string): string => `${url}/verify.html#${number}`

/** Where the badge with this number is, within the issuer's public folder. */
export async function publishedPath(number: string): Promise<string> {
  const name = [...(await digestOf(`name ${number}`)).subarray(0, 16)].map((byte) => byte.toString(16).padStart(2, '0'))
  return `badges/${name.join('')}.bin`
}

const keyOf = async (number: string): Promise<CryptoKey> =>
  crypto.subtle.importKey('raw', await digestOf(`key ${number}`), 'AES-GCM', false, ['encrypt', 'decrypt'])

/** A key only ever encrypts the one badge that it was derived from, so the nonce can be fixed. */
const CIPHER = { name: 'AES-GCM', iv: new Uint8Array(NONCE_BYTES) }

export async function encryptBadge(token: string): Promise<Uint8Array> {
  const key = await keyOf(await computeCertificateNumber(token))
  return new Uint8Array(await crypto.subtle.encrypt(CIPHER, key, new TextEncoder().encode(token)))
}

/** Returns null if the file is not the badge with this number. */
export async function decryptBadge(file: Uint8Array<ArrayBuffer>, number: string): Promise<string | null> {
  const plain = await crypto.subtle.decrypt(CIPHER, await keyOf(number), file).catch(() => null)
  const token = plain && new TextDecoder().decode(plain)
  return token !== null && (await computeCertificateNumber(token)) === number ? token : null
}
