import type { JWK } from 'jose'
import type { Generated, Selectable } from 'kysely'
import type { ScoreState } from '../../contract/school-lti.ts'
import type { Json } from '../database/json.ts'

/** What `sent` holds for a hand-in without a figure, and if it is not known what the platform has. */
export const [PENDING, UNKNOWN] = ['pending', '']

/** How a platform's gradebook differs from a score that it has accepted. */
export type Mismatch = 'cut' | 'other' | 'unconfirmed'

export interface LtiTables {
  /** One row: the private key with which the school signs its messages to platforms. */
  lti_keys: { is_only: Generated<boolean>; jwk: Json<JWK> }
  lti_platforms: {
    id: Generated<string>
    /** One or more addresses, separated by spaces. */
    site: string
    issuer: string
    client_id: string
    deployments: string
    auth_url: string
    token_url: string
    keys_url: string
    /** What the token URL wants as the audience of a request; '' for that URL itself. */
    audience: Generated<string>
  }
  /** A login that has begun. `response`: the form that the platform has posted for it, not yet verified. */
  lti_logins: {
    state: string
    proof_hash: string
    nonce: string
    platform_id: string
    response: Json<Record<string, string> | null> | null
    expires_at: Date
  }
  /** A request for deep linking that waits for the instructor's choice. */
  lti_choices: {
    hash: string
    platform_id: string
    request: Json<{ deployment: string; returnUrl: string; isMultiple: boolean; data?: unknown; classId?: string }>
    expires_at: Date
  }
  lti_identities: { user_id: string; realm: string; subject: string }
  /** `platform_id`: the registration that has given `roster_url`. */
  lti_courses: {
    class_id: string
    realm: string
    context: string
    platform_id: string | null
    roster_url: string | null
    starts_at: Date | null
    /** Why the course's columns could not be read the last time. */
    columns_problem: Generated<string>
    /** For a copied course: what its instructors have to know, and when the first of them was told. */
    copy_note: Generated<string>
    copy_told_at: Date | null
  }
  /** A line item, which is a column of the platform's gradebook. */
  lti_columns: { id: Generated<string>; class_id: string; lesson: string; platform_id: string; url: string }
  /** `sent`: the figure that the platform has, PENDING or UNKNOWN. It is null if it has nothing. */
  lti_scores: {
    column_id: string
    user_id: string
    revision: Generated<number>
    state: Exclude<ScoreState, 'differs'>
    problem: Generated<string>
    sent: string | null
    mismatch: Mismatch | null
    /** The comment that the platform has, and the latest hand-in of which it was told. */
    comment: Generated<string>
    handed_in: Date | null
    /** When a deadline will change the score, without anybody doing anything. */
    resend_at: Date | null
  }
}

export type Platform = Selectable<LtiTables['lti_platforms']>
