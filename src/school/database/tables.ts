import type { ColumnType, Generated, Kysely } from 'kysely'
import type { Files } from '../../contract/files.ts'
import type { Role } from '../../contract/school.ts'
import type { Grade } from '../../grading/grader.ts'
import type { BadgeTables } from '../badges/tables.ts'
import type { ExamTables } from '../exams/tables.ts'
import type { SavedWorkTable } from '../learner/tables.ts'
import type { LtiTables } from '../lti/tables.ts'
import type { TeachingTables } from '../teaching/tables.ts'
import type { Json } from './json.ts'

/** The schema that the migrations produce. */
export interface Tables extends TeachingTables, ExamTables, BadgeTables, LtiTables {
  /** One row: the course that the servers have, and when one of them last confirmed it. */
  served_course: { is_only: Generated<boolean>; digest: string; seen_at: Date }
  users: { id: Generated<string>; name: string; is_owner: Generated<boolean>; created_at: Date }
  passkeys: { id: string; user_id: string; public_key: Uint8Array; counter: number; created_at: Date }
  recovery_codes: { hash: string; user_id: string }
  sessions: { hash: string; user_id: string; expires_at: Date }
  /** A WebAuthn ceremony that has begun. `user_id` is the account that a new passkey is for. */
  challenges: { challenge: string; user_id: string | null; expires_at: Date }
  classes: { id: Generated<string>; name: string; is_open: Generated<boolean>; created_at: Date }
  members: { class_id: string; user_id: string; role: Role; joined_at: Date }
  /** Without a class, it makes an owner. `uses_left` is null for a link that many can use. */
  invitations: {
    hash: string
    class_id: string | null
    role: Role | 'owner'
    uses_left: number | null
    expires_at: Date
  }
  submissions: {
    id: string
    class_id: string
    user_id: string
    lesson: string
    files: Json<Files>
    at: Date
    /** Both are null until it is graded. Equal keys mean equal grades. */
    key: string | null
    grade: ColumnType<Grade | null, never, string>
  }
  saved_work: SavedWorkTable
  /** A class's rules for a lesson, in place of those in grading.yaml. Shares are from 0 to 1. */
  policies: {
    class_id: string
    lesson: string
    due: Date | null
    late: number
    penalty_per_day: number
    attempts: number | null
  }
  /** An instructor's decisions about one learner in one lesson. */
  decisions: {
    class_id: string
    user_id: string
    lesson: string
    extension: Date | null
    points: number | null
    late: boolean | null
    excused: Generated<boolean>
    comment: Generated<string>
  }
}

/** The database, or a transaction in it. The embedded one has a single connection: in a transaction, use nothing else. */
export type Db = Kysely<Tables>
