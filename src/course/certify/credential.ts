import { fullTitle } from './wording.ts'

/** The signed content of a badge: Open Badges 3.0. */

interface Result {
  name: string
  points: number
  pointsMax: number
}

export interface Award {
  /** urn:uuid:... */
  id: string
  /** `email`: the address as an IdentityHash, and its salt. */
  learner: { id: string; name: string; email?: { hash: string; salt: string } }
  /** `course`: the course's title, or '' if it has none. */
  achievement: { id: string; name: string; description: string; course: string; skills: string[]; isExam: boolean }
  /** How the badge was earned: time, attempts, and who supervised it, if anybody did. */
  conditions: string
  results: Result[]
  /** The files on which it is based, by their digests. */
  evidence: { name: string; sha256: string }[]
  date: Date
  /** The badge's index in the issuer's revocation list. */
  index: number
}

export interface IssuerProfile {
  id: string
  name: string
  url: string
  email?: string
  logo?: string
  statusList: string
}

/** Without fractions of a second, because the token's claims have none. */
export const dateText = (date: Date): string => `${date.toISOString().slice(0, 19)}Z`

export const CONTEXTS = [
  'https://www.w3.org/ns/credentials/v2',
  'https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json',
]

export function buildCredential(award: Award, issuer: IssuerProfile): Record<string, unknown> {
  const { id, learner, achievement, conditions, results, evidence, date, index } = award
  const resultId = (i: number): string => `${achievement.id}#result-${i + 1}`
  return {
    '@context': CONTEXTS,
    id,
    type: ['VerifiableCredential', 'OpenBadgeCredential'],
    name: fullTitle(achievement),
    issuer: {
      id: issuer.id,
      type: ['Profile'],
      name: issuer.name,
      url: issuer.url,
      ...(issuer.email && { email: issuer.email }),
      ...(issuer.logo && { image: { id: issuer.logo, type: 'Image' } }),
    },
    validFrom: dateText(date),
    credentialSubject: {
      id: learner.id,
      type: ['AchievementSubject'],
      identifier: identifiersOf(learner),
      achievement: {
        id: achievement.id,
        type: ['Achievement'],
        name: achievement.name,
        description: achievement.description,
        achievementType: achievement.isExam ? 'Assessment' : 'CertificateOfCompletion',
        ...(achievement.course && { fieldOfStudy: achievement.course }),
        tag: achievement.skills,
        criteria: { narrative: conditions },
        resultDescription: results.map(({ name, pointsMax }, i) => ({
          id: resultId(i),
          type: ['ResultDescription'],
          name,
          resultType: 'RawScore',
          valueMin: '0',
          valueMax: String(pointsMax),
        })),
      },
      result: results.map(({ points }, i) => ({
        type: ['Result'],
        resultDescription: resultId(i),
        value: `${points}`,
      })),
    },
    evidence: evidence.map(({ name, sha256 }) => ({
      id: `urn:sha256:${sha256}`,
      type: ['Evidence'],
      name,
      description: 'The files that were graded. Anyone who has them can run the checks again.',
    })),
    credentialStatus: {
      id: `${issuer.statusList}#${index}`,
      type: 'BitstringStatusListEntry',
      statusPurpose: 'revocation',
      statusListIndex: String(index),
      statusListCredential: issuer.statusList,
    },
  }
}

/** The name comes first, because verifier pages that issuers have already published show the first identifier. */
function identifiersOf({ name, email }: Award['learner']): Record<string, unknown>[] {
  const type = 'IdentityObject'
  return [
    { type, identityType: 'name', hashed: false, identityHash: name },
    ...(email
      ? [{ type, identityType: 'emailAddress', hashed: true, identityHash: email.hash, salt: email.salt }]
      : []),
  ]
}
