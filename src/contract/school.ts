import type { CheckResult } from './grade.ts'
import type { LessonScheme } from './scheme.ts'
import type { Doubt } from './school-doubts.ts'

/** What a school's server tells its page. Times are in ms since 1970. */

/** The name of the tag by which a page knows that a school serves it. */
export const SCHOOL_TAG = 'faultline-school'

/** An assistant sees all that an instructor does, and can mark, comment, answer and supervise, but changes nothing else. */
export type Role = 'learner' | 'assistant' | 'instructor'

export interface Account {
  id: string
  name: string
  /** An owner is an instructor in all classes. */
  isOwner: boolean
  /** `handsInOnPass`: where attempts are unlimited, the page hands in work that passes its checks. */
  classes: { id: string; name: string; role: Role; handsInOnPass: boolean; isArchived?: true }[]
}

/** [SC181] An owner, or whoever is an instructor in any class, even an archived one. */
export const mayCreateClasses = ({ isOwner, classes }: Account): boolean =>
  isOwner || classes.some(({ role }) => role === 'instructor')

export interface SignInResponse {
  /** Sent as a bearer token. No cookie is needed, so a session also works in another site's frame. */
  token: string
  account: Account
  /** Only for a new account, and for one whose last way in was the code just used. They are never shown again. */
  recoveryCodes?: string[]
}

/** What an invitation offers. The owner's has no class. */
export interface Invitation {
  role: Role | 'owner'
  className: string | null
  /** [SC177] For a personal link: the name that the roster has. */
  invitee: string | null
  /** For a class's common link, if the class has a roster: whether it admits only that roster's people. */
  roster: 'only' | 'also-others' | null
}

/** The body of every error response. `message` is written for the user. */
export interface ErrorResponseBody {
  message: string
  /** [SC180] The class to which the caller has been moved from the one that they asked about. */
  movedTo?: string
}

export interface Submission {
  id: string
  lesson: string
  at: number
  /** Null while it waits for a grader. */
  result: OfficialResult | null
}

export interface OfficialResult {
  points: number
  pointsMax: number
  /** Why no check could run; '' if they ran. */
  problem: string
  /** The problem says nothing about the work, so the submission does not count as an attempt. */
  isUngraded: boolean
  /** [SC111] The instructor has not released it. It then has no points, and only the checks that learners can run. */
  isHeld?: true
  /** Only for a drill or an exam, which can be passed without full points. */
  passed?: boolean
  /** [SC131] The files whose edits did not count, if there are any. */
  uncounted?: string[]
  /** One for each check and seed. Those with the same `number` are one check, which has to pass on every seed. */
  checks: (Pick<CheckResult, 'title' | 'seed' | 'outcome' | 'message' | 'hint' | 'points' | 'cost'> & {
    number: number
  })[]
}

/** A learner's question about a grade. */
export interface GradeQuestion {
  id: string
  at: number
  text: string
  answer: { text: string; at: number; by: string | null } | null
}

/** A learner's grade in one lesson, under the rules of their class. */
export interface LessonStanding extends LessonScheme {
  lesson: string
  title: string
  /** The lesson has left the course. Its grades stay. */
  isRetired: boolean
  /** It is in the total only of those whose share it raises. */
  isOptional: boolean
  /** With the marks and the bonus. Null without a grade. */
  points: number | null
  /** The same for everybody. A result from when the lesson had another maximum keeps its share. */
  pointsMax: number
  /** What passes and certificates rest on: the grade without the marks and the bonus. */
  checked: number | null
  /** An attempt has passed its checks, although a penalty may have cost it points. */
  hasPassingWork: boolean
  /** [SC134] Why there is no grade although work was handed in; '' if there is no such doubt. */
  doubt: Doubt | ''
  /** The submission that counts, when it arrived, and its points before any penalty. */
  best: string | null
  handedIn: number | null
  earned: number | null
  /** What the rubric has given, before any penalty, and its part of the maximum. Null without a rubric. */
  marks: { points: number | null; pointsMax: number } | null
  /** Points that the instructor has added. They may take the grade above the maximum. */
  bonus: number
  isLate: boolean
  daysLate: number
  /** That submission was graded with checks that have changed since. */
  isOutdated: boolean
  /** How many submissions wait for a grader. */
  waiting: number
  isExcused: boolean
  /** The instructor has set the points. */
  isOverridden: boolean
  comment: string
  /** Nothing can be handed in before this. */
  opens: number | null
  /** With the learner's extension. It includes its minute. */
  due: number | null
  /** The least share of its points that late work keeps, and the share that it loses with each day. */
  late: number
  penaltyPerDay: number
  attempts: number
  /** With the learner's extra attempts. Null without a limit. */
  attemptsAllowed: number | null
  /** For an exam: the class's extra time plus the learner's. */
  extraMinutes: number
}

/** What stays when an account is deleted: its records in these classes. */
export interface KeptRecords {
  classes: string[]
}

/** An account that was deleted, and whose records its classes keep. */
export interface DeletedAccount extends KeptRecords {
  id: string
  name: string
  deleted: number
}
