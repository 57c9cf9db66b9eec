import { sha256 } from '@noble/hashes/sha2.js'
import * as z from 'zod/mini'
import { fileEditsSchema } from '../../../contract/files.ts'
import { findJsonExcess } from '../../../lib/measure-json.ts'
import { aidSchema } from '../../../contract/lesson-progress.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { formatCertificateNumber } from '../certificate-number.ts'

export const FORMAT = 'faultline-certificate'
/** The second version adds `covers`, the third `aid` and `defence`, the fourth `edition`, and the fifth `incidents`. */
export const VERSION = 5
export const MAX_HOLDER_NAME_LENGTH = 100

const text = (longest: number) => z.string().check(z.maxLength(longest))
const points = z.number().check(z.minimum(0), z.maximum(1_000_000))

const workSchema = z.strictObject({
  id: text(200),
  title: text(500),
  /** The id of the lesson's edition when the work passed. */
  edition: z.optional(text(64)),
  /** Digests of the lesson's starter and checks, and of the sandbox's libraries, when the work passed. */
  version: text(64),
  sandbox: text(64),
  points,
  pointsMax: points,
  /** The learner's changes to the starter. For a drill or an exam, the file of the sitting. */
  edits: fileEditsSchema,
  /** [A23] As the holder's browser recorded them, which no verifier can confirm. No defence here was supervised. */
  aid: z.optional(aidSchema),
  defence: z.optional(
    z
      .strictObject({ score: points, challenges: points, attempts: z.int().check(z.minimum(1)) })
      .check(z.refine(({ score, challenges }) => score <= challenges)),
  ),
})
export type Work = z.infer<typeof workSchema>

/**
 * [A14] Everything that a certificate of self-study says, with the work behind it. Nobody signs it, so all of it is
 * only a claim until a verifier has compared it with its own course.
 */
const evidenceSchema = z.strictObject({
  format: z.literal(FORMAT),
  version: z.literal([1, 2, 3, 4, VERSION]),
  name: text(MAX_HOLDER_NAME_LENGTH).check(z.minLength(1)),
  /** The day on which the last of the lessons was finished. */
  date: z.iso.date(),
  kind: z.enum(['course', 'exam']),
  /** The course's title; '' if it has none. */
  course: text(500),
  title: text(1000),
  skills: z.array(text(1000)).check(z.maxLength(200)),
  /** [A19] Only for a course that has a core path, or parts to test out of. */
  covers: z.optional(
    z.strictObject({
      path: z.enum(['core', 'whole']),
      /** The course's estimate for `lessons`. */
      minutes: z.int().check(z.minimum(0), z.maximum(1_000_000)),
      /** The titles of the parts in which the holder has skipped lessons. */
      testedOut: z.array(text(500)).check(z.maxLength(200)),
    }),
  ),
  /** [IP8] Those that the holder has closed in their projects, as their browser recorded them. Absent for none. */
  incidents: z.optional(
    z
      .strictObject({
        closed: z.int().check(z.minimum(1), z.maximum(1_000_000)),
        resolved: z.int().check(z.minimum(0)),
      })
      .check(z.refine(({ closed, resolved }) => resolved <= closed)),
  ),
  /** The address of the course's site, without a #. */
  site: text(500).check(z.regex(/^https?:\/\/[\x21\x24-\x7e]+$/, 'must be the address of a site')),
  /** What that site was built from. */
  versions: z.strictObject({ faultline: text(64), course: text(64) }),
  lessons: z.array(workSchema).check(z.minLength(1), z.maxLength(1000)),
  fingerprint: text(23),
})
export type Evidence = z.infer<typeof evidenceSchema>
export type Covers = NonNullable<Evidence['covers']>

/** Whether a certificate says how its lessons were passed and defended. */
export const hasAccount = ({ kind, version }: Pick<Evidence, 'kind' | 'version'>): boolean =>
  kind === 'course' && version >= 3

/** The first 100 bits of the SHA-256 of all other fields, as JSON with sorted keys. It is a checksum, not a signature. */
function fingerprintOf(evidence: Omit<Evidence, 'fingerprint'>): string {
  const json = JSON.stringify({ ...evidence, fingerprint: undefined }, (_key, value: unknown) =>
    isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value,
  )
  return formatCertificateNumber(sha256(new TextEncoder().encode(json)))
}

export const withFingerprint = (evidence: Omit<Evidence, 'fingerprint'>): Evidence => ({
  ...evidence,
  fingerprint: fingerprintOf(evidence),
})

/** Why evidence cannot be used. `unrelated`: the file is something else, so there is nothing to judge. */
export class EvidenceError extends Error {
  readonly outcome: 'refused' | 'unrepeated' | 'unrelated'

  constructor(outcome: EvidenceError['outcome'], message: string) {
    super(message)
    this.name = 'EvidenceError'
    this.outcome = outcome
  }
}

export const damagedEvidenceError = (why: string): EvidenceError =>
  new EvidenceError('refused', `The evidence is damaged: ${why}. Ask its holder to send it again.`)

/** Parses evidence, and checks its fingerprint. Throws an EvidenceError. */
export function parseEvidence(json: string): Evidence {
  const value = jsonIn(json)
  if (isRecord(value) && typeof value['version'] === 'number' && value['version'] > VERSION)
    throw new EvidenceError(
      'unrepeated',
      'The certificate is from a newer version of Faultline. Reload this page, or use the address on the certificate.',
    )
  const { data: evidence, error } = evidenceSchema.safeParse(value)
  if (error) {
    const place = error.issues[0]!.path.join('.').slice(0, 100)
    throw damagedEvidenceError(
      place === '' ? 'it has fields that no certificate has' : `“${place}” is missing or invalid`,
    )
  }
  const hasAccountFields = evidence.incidents ?? evidence.lessons.some(({ aid, defence }) => aid ?? defence)
  if ((hasAccountFields && !hasAccount(evidence)) || (evidence.incidents && evidence.version < 5))
    throw damagedEvidenceError('it has fields that no certificate of its version has')
  if (fingerprintOf(evidence) === evidence.fingerprint) return evidence
  throw new EvidenceError('refused', 'The evidence does not match its fingerprint: it was changed after it was saved.')
}

/** [R2] The evidence of a whole course has a few thousand values. */
const MAX_VALUES = 100_000

function jsonIn(json: string): unknown {
  const excess = findJsonExcess(json, MAX_VALUES)
  if (excess) throw damagedEvidenceError(excess)
  try {
    return JSON.parse(json)
  } catch {
    throw damagedEvidenceError('it is truncated, or is not valid JSON')
  }
}
