/**
 * Checks whether a badge is genuine. This file imports nothing and uses only functions that browsers and Node share.
 * The verifier's page contains all of it, so it works offline and gives the same result as the command line.
 */

export interface PublicKey {
  kty: string
  n: string
  e: string
}

/** The information about an issuer that is needed to check badges: issuer.json of its public folder. */
export interface TrustedIssuer {
  format: 'faultline-issuer'
  version: 1
  /** The URL of this file. */
  id: string
  /** The ids that it had at earlier addresses. Their keys are among `keys`. */
  formerIds?: string[]
  name: string
  /** `until`: the key signs nothing after this date. `revoked`: no signature of the key counts. */
  keys: { kid: string; jwk: PublicKey; from: string; until?: string; revoked?: string }[]
  /** The ids of revoked badges with the reasons, and the date of the list. */
  revoked: { at: string; badges: Record<string, string> }
}

export interface Badge {
  id: string
  name: string
  /** The course's title; '' if the badge names none. */
  course: string
  isExam: boolean
  skills: string[]
  learner: string
  /** The holder's email address, salted and hashed; null if the badge has none. */
  email: { hash: string; salt: string } | null
  issuer: string
  date: string
  conditions: string
  /** `value`: the points in words, such as "18 of 20". */
  results: { name: string; value: string; points: number; pointsMax: number }[]
  evidence: { id: string; name: string }[]
}

/** `problems`: why the badge is invalid; empty if it is valid. `notes`: further information. */
export interface BadgeCheck {
  problems: string[]
  notes: string[]
  badge: Badge | null
}

/** The tolerated difference between two clocks in seconds. */
const LEEWAY = 60

interface Credential {
  id?: unknown
  type?: unknown
  validFrom?: unknown
  validUntil?: unknown
  name?: unknown
  issuer?: { id?: unknown; name?: unknown }
  credentialSubject?: {
    id?: unknown
    achievement?: Achievement
    identifier?: { identityType?: unknown; identityHash?: unknown; salt?: unknown }[]
    result?: { resultDescription?: unknown; value?: unknown }[]
  }
  credentialStatus?: { statusListIndex?: unknown }
  evidence?: { id?: unknown; name?: unknown }[]
  iss?: unknown
  jti?: unknown
  sub?: unknown
  nbf?: unknown
  exp?: unknown
}
interface Achievement {
  id?: unknown
  name?: unknown
  achievementType?: unknown
  fieldOfStudy?: unknown
  tag?: unknown[]
  criteria?: { narrative?: unknown }
  resultDescription?: { id?: unknown; name?: unknown; valueMax?: unknown }[]
}

const DAMAGED = 'The badge is damaged or incomplete. Ask its holder for the file as it was issued.'
const NO_BADGE =
  'There is no badge in this file. Screenshots and converted images lose the badge: use the file ' +
  'as it was issued, or the certificate number.'

export async function checkBadge(token: string, issuers: readonly TrustedIssuer[], now: Date): Promise<BadgeCheck> {
  const parts = token.trim().split('.')
  const [header, credential] = [parsed(parts[0]), parsed(parts[1]) as Credential | null]
  if (parts.length !== 3 || header === null || credential === null) return refused(token === '' ? NO_BADGE : DAMAGED)
  const signer = text(credential.issuer?.id)
  // No issuer can take over the badges of another that is trusted too.
  const issuer = issuers.find(({ id }) => id === signer) ?? issuers.find(({ formerIds }) => formerIds?.includes(signer))
  if (!issuer) {
    return refused('The badge is from an issuer that you have not trusted: ' + `${signer || 'none'}.`)
  }
  // The algorithm is fixed here. The token must not choose it.
  if (header['alg'] !== 'RS256') {
    return refused(`The badge uses the algorithm ${text(header['alg']) || 'none'}, but only RS256 is accepted.`)
  }
  const key = issuer.keys.find(({ kid }) => kid === header['kid'])
  if (!key) return refused('The badge is signed with a key that does not belong to its issuer.')
  if (parts[2]!.length < key.jwk.n.length) return refused(DAMAGED)
  if (!(await isSigned(parts as [string, string, string], key.jwk)))
    return refused('The signature is invalid: the badge was forged, or changed after it was issued.')
  const problems = [...claimProblems(credential), ...keyProblems(key, credential), ...dateProblems(credential, now)]
  const reason = issuer.revoked.badges[text(credential.id)]
  if (reason !== undefined) problems.push(`The issuer has revoked this badge: ${reason}`)
  const days = Math.floor((now.getTime() - Date.parse(issuer.revoked.at)) / 86_400_000)
  const age = days < 1 ? 'from today' : days === 1 ? 'one day old' : `${days} days old`
  const moved = issuer.id === signer ? [] : [`The badge was issued from a previous address of ${issuer.name}.`]
  return { problems, notes: [...moved, `The list of revoked badges is ${age}.`], badge: badgeOf(credential) }
}

/** Reads a token without checking it. `index` is its place in the status list. Returns null if it is damaged. */
export function readToken(token: string): { badge: Badge; kid: string; achievement: string; index: number } | null {
  const [header, payload] = token.split('.').slice(0, 2).map(parsed)
  if (!header || !payload) return null
  const { credentialSubject, credentialStatus } = payload as Credential
  return {
    badge: badgeOf(payload),
    kid: text(header['kid']),
    achievement: text(credentialSubject?.achievement?.id),
    index: Number(credentialStatus?.statusListIndex),
  }
}

/** An IdentityHash of Open Badges 3.0: the SHA-256 of the identifier followed by the salt. */
export async function identityHash(identifier: string, salt: string): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(identifier + salt)))
  return `sha256$${[...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

/** Checks whether a badge was issued to this address. `matches` is null if the badge has no address. */
export async function checkEmail(
  { email }: Badge,
  typed: string,
): Promise<{ matches: boolean | null; message: string }> {
  if (email === null) return { matches: null, message: 'The badge was issued without an email address.' }
  const address = typed.trim().toLowerCase()
  const matches = (await identityHash(address, email.salt)) === email.hash
  return { matches, message: `The badge was ${matches ? '' : 'not '}issued to ${address}.` }
}

const refused = (problem: string): BadgeCheck => ({ problems: [problem], notes: [], badge: null })

const text = (value: unknown): string => (typeof value === 'string' ? value : '')

function bytesOf(base64url: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(base64url.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
    character.charCodeAt(0),
  )
}

function parsed(part: string | undefined): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytesOf(part ?? '')))
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? (value as Record<string, unknown>)
      : null
  } catch {
    return null
  }
}

async function isSigned(
  [header, payload, signature]: [string, string, string],
  { kty, n, e }: PublicKey,
): Promise<boolean> {
  try {
    const algorithm = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' }
    const key = await crypto.subtle.importKey('jwk', { kty, n, e }, algorithm, false, ['verify'])
    return await crypto.subtle.verify(
      algorithm.name,
      key,
      bytesOf(signature),
      new TextEncoder().encode(`${header}.${payload}`),
    )
  } catch {
    return false
  }
}

const secondsOf = (date: unknown): number => Math.floor(Date.parse(text(date)) / 1000)

/** The token's claims repeat the credential's. If they differed, two readers would see two different badges. */
function claimProblems({
  iss,
  jti,
  sub,
  nbf,
  exp,
  issuer,
  id,
  credentialSubject,
  validFrom,
  validUntil,
  type,
}: Credential): string[] {
  const types = Array.isArray(type) ? type : []
  if (!types.includes('VerifiableCredential') || !types.includes('OpenBadgeCredential')) {
    return ['The file is signed, but it is not an Open Badge.']
  }
  const isSame =
    iss === issuer?.id &&
    jti === id &&
    sub === credentialSubject?.id &&
    nbf === secondsOf(validFrom) &&
    (validUntil === undefined ? exp === undefined : exp === secondsOf(validUntil))
  return isSame ? [] : ['The badge is inconsistent: its JWT claims do not match its content.']
}

function keyProblems({ from, until, revoked }: TrustedIssuer['keys'][number], { validFrom }: Credential): string[] {
  const issued = secondsOf(validFrom)
  if (revoked !== undefined) return [`The issuer has revoked the key that signed this badge: ${revoked}`]
  if (issued < secondsOf(from) - LEEWAY) return ['The badge is dated before its signing key was created.']
  return until !== undefined && issued > secondsOf(until) + LEEWAY ? ['The badge was signed with an expired key.'] : []
}

function dateProblems({ validFrom, validUntil }: Credential, now: Date): string[] {
  const seconds = now.getTime() / 1000
  if (!(secondsOf(validFrom) <= seconds + LEEWAY)) return ['The badge is not valid yet.']
  return validUntil !== undefined && !(secondsOf(validUntil) >= seconds - LEEWAY)
    ? [`The badge was only valid until ${text(validUntil)}.`]
    : []
}

function badgeOf({ id, issuer, validFrom, credentialSubject, evidence }: Credential): Badge {
  const { achievement, identifier = [], result } = credentialSubject ?? {}
  const described = achievement?.resultDescription ?? []
  const [name, email] = ['name', 'emailAddress'].map((type) => identifier.find((one) => one.identityType === type))
  return {
    id: text(id),
    name: text(achievement?.name),
    course: text(achievement?.fieldOfStudy),
    isExam: achievement?.achievementType === 'Assessment',
    skills: (achievement?.tag ?? []).map(text),
    learner: text(name?.identityHash),
    email: email ? { hash: text(email.identityHash), salt: text(email.salt) } : null,
    issuer: text(issuer?.name),
    date: text(validFrom).slice(0, 10),
    conditions: text(achievement?.criteria?.narrative),
    results: (result ?? []).map(({ resultDescription, value }) => {
      const found = described.find((one) => one.id === resultDescription)
      const [points, most] = [text(value), text(found?.valueMax)]
      return {
        name: text(found?.name),
        value: most === '' ? points : `${points} of ${most}`,
        points: Number(points),
        pointsMax: Number(most),
      }
    }),
    evidence: (evidence ?? []).map((one) => ({ id: text(one.id), name: text(one.name) })),
  }
}
