import type { ColumnType, Generated } from 'kysely'
import type { LessonScheme } from '../../contract/scheme.ts'
import type { Doubt } from '../../contract/school-doubts.ts'
import type { EventKind, FailedCheck } from '../../contract/school-teach.ts'
import type { Grade } from '../../grading/grader.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Json } from '../database/json.ts'

/** All that a grade needs from a submission's result, which is many times larger. */
export interface Summary {
  points: number
  pointsMax: number
  /** As in the syllabus, for the checks that gave this result; '' if that is not known. */
  checks: string
  isUngraded?: true
  /** It had no grade until a regrade, and its learner was told that it does not count as an attempt. */
  isFree?: true
  /** [SC134] Why the result may be wrong. */
  doubt?: Extract<Doubt, 'checks' | 'edits' | 'copied'>
  /** `hash`: that of its log. */
  sitting?: { passed: boolean; needed: number; hash?: string }
}

type LaterJson<T> = ColumnType<T | null, never, string>

/** All are null until the submission is graded. Equal keys mean equal grades. The last two follow from `grade`. */
export interface ResultColumns {
  key: string | null
  grade: LaterJson<Grade>
  summary: LaterJson<Summary>
  failed: LaterJson<FailedCheck[]>
}

/** [SC5] Such rows are only ever added, and the latest counts. Those of release 0.1 have no time and no author. */
interface Logged {
  id: Generated<number>
  at: Date | null
  author_id: string | null
  reason: Generated<string>
  /** The database fills it in. Undoing that action takes a rule or a decision out of its log. */
  action_id: Generated<string | null>
}

export interface GradeTables {
  /** A class's rules for a lesson, in place of those in grading.yaml. Shares are from 0 to 1. */
  policies: Logged & {
    class_id: string
    lesson: string
    opens: Date | null
    due: Date | null
    time_zone: string | null
    late: number
    penalty_per_day: number
    attempts: number | null
    /** Nobody has chosen `attempts`, so it follows the kind of lesson. */
    has_default_attempts: Generated<boolean>
    extra_minutes: Generated<number>
    /** From here on, grading.yaml applies again. */
    is_withdrawn: Generated<boolean>
  }
  /** An instructor's decisions about one learner in one lesson. `points_max`: the lesson's maximum at that time. */
  decisions: Logged & {
    class_id: string
    user_id: string
    lesson: string
    extension: Date | null
    points: number | null
    points_max: number | null
    late: boolean | null
    excused: Generated<boolean>
    comment: Generated<string>
    extra_attempts: Generated<number>
    /** When each of the extra attempts that are for new work was granted. */
    attempts_from: ColumnType<number[], string | undefined, never>
    extra_minutes: Generated<number>
    bonus: Generated<number>
  }
  /** What a class has chosen in place of grading.yaml's scheme for a lesson. `class_events` has its history. */
  lesson_schemes: { class_id: string; lesson: string; scheme: Json<Partial<LessonScheme>> }
  /** It is a preview until it is applied. `digest`: that of the lesson with which it grades. */
  regrades: {
    id: Generated<string>
    class_id: string
    lesson: string
    digest: string
    applied_at: Date | null
    author_id: string | null
    reason: Generated<string>
  }
  /** A submission's new result and, once that is applied, the one that it had before. */
  regrade_results: ResultColumns & {
    regrade_id: string
    submission_id: string
    replaced_grade: LaterJson<Grade>
    replaced_summary: LaterJson<Summary>
  }
  /** What else has happened in a class. `text` names nobody: `user_id` is whom it is about. */
  class_events: Logged & {
    class_id: string
    user_id: string | null
    lesson: string | null
    kind: EventKind
    text: string
    at: Date
  }
  /** One row: the course as the school last served it. */
  syllabus: { is_only: Generated<boolean>; lessons: Json<SyllabusEntry[]>; drop_lowest: number | null }
}
