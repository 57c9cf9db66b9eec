import type { ColumnType, Generated, Kysely } from 'kysely'
import type { Files } from '../../contract/files.ts'
import type { Accommodation } from '../../contract/school-teach.ts'
import type { Role } from '../../contract/school.ts'
import type { AccountTables } from '../accounts/tables.ts'
import type { ActionTables } from '../actions/tables.ts'
import type { BadgeTables } from '../badges/tables.ts'
import type { DefenceTables } from '../defences/tables.ts'
import type { ExamTables } from '../exams/tables.ts'
import type { GroupTables } from '../groups/tables.ts'
import type { SavedWorkTable } from '../learner/tables.ts'
import type { LessonTables } from '../lessons/tables.ts'
import type { LtiTables } from '../lti/tables.ts'
import type { MarkingTables } from '../marking/tables.ts'
import type { TeachingTables } from '../teaching/tables.ts'
import type { Json } from './json.ts'
import type { GradeTables, ResultColumns } from '../grades/tables.ts'

/** The schema that the migrations produce. */
export interface Tables
  extends
    AccountTables,
    ActionTables,
    GradeTables,
    GroupTables,
    TeachingTables,
    ExamTables,
    DefenceTables,
    BadgeTables,
    LtiTables,
    LessonTables,
    MarkingTables {
  /** One row: the course that the servers have, and when one of them last confirmed it. */
  served_course: { is_only: Generated<boolean>; digest: string; seen_at: Date }
  /** What `finishUpgrades` still has to do for a school that an earlier release has left. */
  pending_upgrades: { name: string }
  /** [SC139] The accounts that were deleted, or whose kept records were erased. */
  deletions: { id: string; account: string; is_erasure: boolean; at: Date }
  /** One row: when a health check last wrote, and when a grader last made progress. */
  health: { is_only: Generated<boolean>; checked_at: Date | null; graded_at: Date | null }
  /** `deleted_at`: the account was deleted, and only what its classes keep is left. */
  users: {
    id: Generated<string>
    name: string
    /** [SC178] An instructor, a platform or single sign-on has given or confirmed the name. */
    is_name_confirmed: Generated<boolean>
    is_owner: Generated<boolean>
    created_at: Date
    deleted_at: Date | null
  }
  classes: {
    id: Generated<string>
    name: string
    is_open: Generated<boolean>
    /** It has no effect until a roster is imported. */
    is_roster_only: Generated<boolean>
    hands_in_on_pass: Generated<boolean>
    holds_certificate: Generated<boolean>
    is_archived: Generated<boolean>
    /** Null leaves it to grading.yaml. */
    drop_lowest: number | null
    /** It changes with the class's lessons, and is null as long as they are simply the course's. */
    lessons_revision: string | null
    /** [SC175] The results of hand-ins up to this time were not held by default. Null in a class since release 1.2. */
    shown_until: Date | null
    created_at: Date
  }
  members: {
    class_id: string
    user_id: string
    role: Role
    joined_at: Date
    group_name: string | null
    accommodation: ColumnType<Accommodation | null, string | null | undefined, string | null>
    /** These change with the member's submissions and decisions, and with their runs of Check. */
    grades_revision: Generated<string>
    runs_revision: Generated<string>
  }
  /** How somebody last left a class as a learner. The row stays if they return, and means nothing while they are a member. */
  former_learners: {
    class_id: string
    user_id: string
    left_at: Date | null
    accommodation: ColumnType<Accommodation | null, string | null, string | null>
    moved_to: string | null
  }
  /** `user_id`: the account that has taken this place. A number or an address that the roster lacks is ''. */
  roster_entries: {
    id: Generated<string>
    class_id: string
    user_id: string | null
    name: string
    student_number: string
    email: string
    /** A learning platform has described this learner. It is no place on an imported roster. */
    is_from_platform: Generated<boolean>
  }
  /** Without a class, it makes an owner. `uses_left` is null for a link that many can use. */
  invitations: {
    hash: string
    class_id: string | null
    role: Role | 'owner'
    /** [SC177] The place that a personal link gives. No foreign key deletes the link, so an undo can bring both back. */
    entry_id: string | null
    uses_left: number | null
    expires_at: Date
  }
  submissions: {
    id: string
    class_id: string
    /** Its owner. It has none once its sender has left the group. `held_submissions` says for whom it counts. */
    user_id: string | null
    lesson: string
    files: Json<Files>
    at: Date
    /** Submissions with the same fingerprint are one attempt. */
    fingerprint: string
    /** [SC154] The group with which it has stayed since its sender left. */
    left_to: string | null
    /** [SC154] It counts only for its owner, who took it along from a group. This is the original's id, or its own. */
    copy_of: string | null
    /** Who has sent a copy, or a submission that has no owner. */
    sender_id: string | null
    /** [SC155] It is from release 1.1, and counts only for its owner until an instructor corrects the lesson's groups. */
    is_legacy: Generated<boolean>
  } & ResultColumns
  saved_work: SavedWorkTable
}

/** The database, or a transaction in it. The embedded one has a single connection: in a transaction, use nothing else. */
export type Db = Kysely<Tables>
