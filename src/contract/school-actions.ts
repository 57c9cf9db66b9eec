import type { Total } from './scheme.ts'

/** What an instructor's action does, or would do. */

export interface BeforeAndAfter<T> {
  before: T
  after: T
}

/** A learner's grade in one lesson. `points` is null if they are excused, or have passed but their grade is in doubt. */
export interface LessonResult {
  points: number | null
  pointsMax: number
  isExcused: boolean
  isPassed: boolean
  /** The learner cannot see it yet. */
  isHeld: boolean
}

/** Null stands for no grade. */
export interface LessonEffect extends BeforeAndAfter<LessonResult | null> {
  lesson: string
  title: string
}

/** What changes for one learner in one class. */
export interface LearnerEffect {
  learner: { id: string; name: string; studentNumber: string }
  classId: string
  /** Null while they are no learner of this class. The two may be equal. */
  total: BeforeAndAfter<Total | null>
  /** Only those that change. */
  lessons: LessonEffect[]
}

/** [SC144] The response to an action, and to its preview. */
export interface Effect {
  /** Everybody whose grade, total, pass or sight of a result changes, by class and then by name. */
  learners: LearnerEffect[]
  /** What else the instructor should know. */
  notes: string[]
  /** Its id in the history. Null in a preview, and if nothing has changed. */
  action: string | null
}

/** An exception for one learner also says which of their deadlines move. */
export interface ExceptionEffect extends Effect {
  deadlines: (BeforeAndAfter<number> & { lesson: string; title: string })[]
}

/** [SC146] The action behind an entry in the history. */
export interface ActionInHistory {
  id: string
  isUndone: boolean
  /** It is in force, and the caller has the right to undo it. A later change may still stand in the way. */
  canUndo: boolean
}
