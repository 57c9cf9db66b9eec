import type { FileEdits } from './files.ts'
import type { CheckResult } from './grade.ts'
import type { ExplainedTotal, Total } from './scheme.ts'
import type { ActionInHistory, Effect } from './school-actions.ts'
import type { GradeQuestion, LessonStanding, Role } from './school.ts'

/** What a school tells a class's instructors, and what it says about certificates. Times are in ms since 1970. */

export interface Person {
  id: string
  name: string
}

export interface ClassSettings {
  name: string
  /** Anybody can join from the sign-in page. */
  isOpen: boolean
  /** Once it has a roster, only those on it can join as learners. */
  isRosterOnly: boolean
  handsInOnPass: boolean
  /** The course is not complete yet, so nobody gets the certificate for all of it. */
  holdsCertificate: boolean
}

/** A row of the registrar's list. What that lacks is ''. */
export interface RosterEntry {
  id: string
  name: string
  studentNumber: string
  email: string
  /** A learning platform has said this, and no imported list. */
  isFromPlatform?: true
}

export type LessonGrade = Pick<LessonStanding, 'lesson' | 'title' | 'points' | 'pointsMax' | 'isExcused'>

/** [SC123] Somebody who is no longer in a class that still has work of theirs. */
export interface FormerLearner extends Person {
  entry: RosterEntry | null
  /** Null if the school did not record it. */
  left: number | null
  /** The name of the class that has the rest of their work. They then have no `total` here. */
  movedTo: string | null
  total: Total | null
  grades: LessonGrade[]
}

/** [SC113] What applies to a learner in every lesson. */
export interface Accommodation {
  /** Added to each deadline. */
  extraDays: number
  /** Added to each exam. */
  extraMinutes: number
  /** For a late joiner: they are excused from the lessons that were due by then, except those that they do anyway. */
  excusedUntil: number | null
}

export const NO_ACCOMMODATION: Accommodation = { extraDays: 0, extraMinutes: 0, excusedUntil: null }

export interface Member extends Person {
  accommodation: Accommodation
  /** [SC120] Null if they work alone. */
  group: string | null
  role: Role
  joined: number
  /** When they deleted their account. The class keeps their records. */
  deleted: number | null
  entry: RosterEntry | null
  /** [SC178] An instructor, a platform or single sign-on has given or confirmed the account's name. */
  isNameConfirmed: boolean
}

/** [SC179] A learner without a place, who has the name of a free one. Until that is confirmed, the place is not theirs. */
export interface NameClaim {
  learner: Person
  entry: RosterEntry
}

export interface Roster extends ClassSettings {
  /** How many invitation links still work. */
  invitations: number
  members: Member[]
  /** Without the places in `claims`. */
  notJoined: RosterEntry[]
  claims: NameClaim[]
  former: FormerLearner[]
}

/** What a file does, or would do, to a class's roster. */
export interface RosterImport extends Effect {
  /** The headings from which each value is read. */
  columns: Record<'name' | 'studentNumber' | 'email', string>
  /** All the file's headings, and the columns among them that were read, counted from 0. */
  headings: string[]
  read: Record<'studentNumber' | 'email', number | null>
  people: number
  /** The names of those whom the roster gains and loses. */
  added: string[]
  removed: string[]
  /** How many members are given a place because their name is on the roster once. */
  matched: number
}

export type FailedCheck = Pick<CheckResult, 'id' | 'title' | 'message' | 'hint'>

/** The most failed checks in a reported run, and the most characters in each of their texts. */
export const CHECK_RUN_LIMITS = { failed: 50, text: 500 } as const

/** A learner's own run of Check. Their browser reports it, so it never counts for a grade. */
export interface CheckRun {
  lesson: string
  points: number
  pointsMax: number
  failed: FailedCheck[]
  /** Null if the files were too large to report. */
  code: Code | null
}

/** A learner's files, as in a link to a run: `start` is the digest of the starter to which the edits apply. */
export interface Code {
  start: string
  edits: FileEdits
}

/** Stands for a learner's latest run of Check, where the id of a submission could stand. */
export const LATEST_RUN = 'check'

/** A graded submission, or the latest run of Check. */
export interface Work extends Pick<CheckRun, 'points' | 'pointsMax' | 'failed'> {
  id: string
  at: number
  /** [SC131] Of a submission: the files whose edits did not count, if there are any. */
  uncounted?: string[]
}

/** All that the instructor's browser needs to run a work's checks again. */
export interface Replay extends Work {
  learner: string
  code: Code
  /** Only for a submission: its checks and seeds, with the withheld ones. */
  gradedWith?: { checks: Record<string, string>; seeds: number[] }
}

export interface Cell extends Pick<
  LessonStanding,
  'points' | 'pointsMax' | 'isLate' | 'isExcused' | 'isOverridden' | 'waiting' | 'doubt'
> {
  /** Whether the learner's latest work passes all checks; null if there is none. */
  passes: boolean | null
  /** It has no mark yet, or one that was given to other work. */
  isUnmarked?: true
}

/** [SC135] Why a grade in a downloaded gradebook is not the last word. */
export const NOT_FINAL = {
  doubt: 'in doubt',
  waiting: 'waiting for the grader',
  unmarked: 'waiting to be marked',
  held: 'held back, and not in the total',
  'not-due': 'not due, and not in the total',
} as const
export type NotFinal = keyof typeof NOT_FINAL

export interface StuckLearner {
  learner: Person
  lesson: string
  /** The latest work, and the first check that it fails. */
  work: string
  at: number
  check: FailedCheck
  /** How many runs of Check in a row have failed. */
  runs: number
}

export interface CommonMistake extends Pick<FailedCheck, 'title' | 'hint'> {
  lesson: string
  learners: Person[]
}

export interface ClassProgress {
  /** `cells`: by lesson, and only where there is something to show. */
  learners: (Person & { cells: Record<string, Cell> })[]
  stuck: StuckLearner[]
  mistakes: CommonMistake[]
}

/** Something that an instructor should look at. */
export interface Attention {
  kind:
    | 'faulty-checks'
    | 'corrections'
    | 'course-changed'
    | 'regrade'
    | 'question'
    | 'overtaken'
    | 'held'
    | 'unmarked'
    | 'no-deadline'
    | 'waiting'
    | 'doubt'
    | 'not-handed-in'
    | 'grading-yaml'
    | 'scores'
    | 'copied-rules'
    | 'work-elsewhere'
    | 'not-joined'
    | 'not-on-roster'
    | 'deleted'
    | 'certificate'
    | 'unearned-badges'
  text: string
  /** What to do, if that depends on more than the kind. */
  advice?: string
  lesson?: string
  /** The first few whom it is about. */
  learners?: Person[]
  /** [SC124] The class that has their work. */
  otherClass?: { id: string; name: string }
}

/** Grades as shares of their maximum, from 0 to 1. `bins` counts them by tenths; the last includes full marks. */
export interface Distribution {
  count: number
  median: number | null
  bins: number[]
}

export interface LessonSummary extends Pick<
  LessonStanding,
  'lesson' | 'title' | 'isRetired' | 'pointsMax' | 'opens' | 'due'
> {
  /** Set if the class has its own list of lessons, which the page's cards need not follow. */
  part?: { id: string; title: string }
  grades: Distribution
  /** Numbers of learners. `missing`: their deadline has passed, and they have no grade. */
  full: number
  late: number
  excused: number
  missing: number
  passedOnly: number
  waiting: number
  outdated: number
}

/** A class's first page. Its size does not grow with the class. */
export interface ClassOverview {
  learners: number
  attention: Attention[]
  /** The learners' totals. */
  totals: Distribution
  lessons: LessonSummary[]
  /** The first few, and how many there are. */
  stuck: StuckLearner[]
  stuckCount: number
  mistakes: (CommonMistake & { count: number })[]
}

/** One page of the gradebook. `found`: how many learners match the search. */
export interface GradePage {
  found: number
  rows: (Pick<Member, 'id' | 'name' | 'deleted' | 'entry'> & ExplainedTotal & { cells: Record<string, Cell> })[]
}
export const GRADES_PAGE_SIZE = 50

/** Shares are from 0 to 1. */
export interface Policy {
  opens: number | null
  due: number | null
  /** The zone in which late days are counted. Without one, each has 24 hours. */
  timeZone: string | null
  late: number
  penaltyPerDay: number
  attempts: number | null
  /** For an exam: extra time for every candidate. */
  extraMinutes: number
}

/** Says why the rules of the lesson with this title make no sense; '' if they do. */
export function validatePolicy({ opens, due, late, penaltyPerDay }: Policy, title: string): string {
  if (penaltyPerDay > 0 && late === 1)
    return `“${title}”: the daily penalty has no effect while late work is worth at least 100%. Lower that minimum.`
  if (opens !== null && due !== null && due < opens)
    return `“${title}” would be due before it opens. Change one of the two dates.`
  return ''
}

/** `isOwn`: an instructor has set it, in place of the course's. `revision`: what a change of it `follows`. */
export type ClassPolicies = Record<string, Policy & { isOwn: boolean; revision: number }>

export interface Decision {
  extension: number | null
  points: number | null
  /** Null leaves it to the deadline. */
  late: boolean | null
  excused: boolean
  comment: string
  extraAttempts: number
  extraMinutes: number
  bonus: number
}

export interface LearnerInLesson {
  standing: LessonStanding
  decision: Decision
  /** What a change of the decision `follows`. */
  revision: number
  /** What grading.yaml says about this learner. It applies wherever `decision` says nothing. */
  written: Partial<Decision>
  /** The latest first. */
  works: Work[]
  questions: GradeQuestion[]
}

/** A regrade that has not been applied. */
export interface Regrade {
  id: string
  /** Submissions. */
  total: number
  done: number
  /** Of those that are done, how many keep their result because no new one could be had, and why the first does. */
  kept: number
  problem: string
}

export interface RegradeEffect extends Effect {
  /** Those whose points by hand are lower than what their work would earn. Applying the regrade can remove these. */
  overtaken: { learner: Person & { studentNumber: string }; byHand: number; earned: number }[]
}

/**
 * `correction`: an upgrade of Faultline has corrected a grade. `course`: the course or grading.yaml has changed.
 * `lesson`: an instructor has changed the class's lessons.
 */
export type EventKind = 'correction' | 'course' | 'lesson' | 'regrade' | 'member' | 'class' | 'exam' | 'mark' | 'undo'

/** A fact from which grades follow. `at` and `by` are null where the school did not record them, or nobody acted. */
export type HistoryEntry = {
  at: number | null
  by: string | null
  reason: string
  learner: Person | null
  lesson: string | null
  /** Null unless an action in this class has added the entry. */
  action: ActionInHistory | null
} & (
  | { kind: 'policy'; policy: Policy | null }
  | { kind: 'decision'; decision: Decision; removesPoints?: true }
  | { kind: 'submission' | EventKind; text: string }
)
export const HISTORY_PAGE_SIZE = 100

/** Two learners whose counting submissions have much of their own code in common. `share` is a percentage. */
export interface SimilarPair {
  share: number
  works: { learner: Person; submission: string }[]
}

export interface IssuedBadge {
  id: string
  classId: string
  holder: string
  title: string
  issued: number
  /** The public addresses; null once the holder has withdrawn it. */
  links: { verify: string; certificate: string; badge: string } | null
  /** The instructor's reason; null unless it is revoked. */
  revoked: string | null
  /** An instructor has allowed a new badge in place of this revoked one. */
  isReplaceable: boolean
}

/** A badge as the staff see it. */
export interface ClassBadge extends IssuedBadge {
  /** [SC171] Why its holder's grades no longer support it; '' if they do, or if it is not valid. */
  problem: string
}

/** A part, the course or an exam, and how near a learner is to its badge. */
export interface Offer {
  id: string
  title: string
  lessons: number
  missing: { title: string; reason: string }[]
  /** The learner's valid badge, or else a revoked one that stands in the way of a new one. */
  badge: IssuedBadge | null
}

/** [SC90] What a learner's page reports: the working time since its last report, and the steps that ended it. */
export interface StepReport {
  lesson: string
  seconds: number
  done: string[]
}

/** How a class has fared in one step of a lesson. */
export interface StepTime {
  id: string
  title: string
  /** How many learners have done it, and the median of their working times. */
  done: number
  seconds: number | null
  /** How many have come as far as this step, and have left the lesson. */
  stopped: number
}
