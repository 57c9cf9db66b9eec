import type { LessonFolder } from './lesson-folder.ts'
import type { Lesson, LessonCard } from './lesson.ts'
import type { Effect } from './school-actions.ts'

/** What a school tells its page about the lessons of one class. Editions count from 1, and 0 is the course's own. */

/** [SC103] A lesson that learners of the class have. `card` and `worldOf` are set if the class has its own edition. */
export interface ClassCard {
  id: string
  /** Its place in its part. */
  order: number
  edition: number
  card?: LessonCard
  /** The lesson of the course whose outside world it uses. */
  worldOf?: string
}

/** [SC103] A class's own edition of a lesson, without its solution and its withheld checks. */
export type ShownLesson = Lesson & { variants?: Lesson[] }

/** Who did something, and when. `by` is null if that account is gone, or the school did it. */
interface Authorship {
  by: string | null
  at: number
}

/** A row in the list that the staff see. */
export interface ListedLesson {
  id: string
  title: string
  part: Pick<Lesson['part'], 'id' | 'title'>
  edition: number
  /** The course does not have it. */
  isAdded: boolean
  /** A drill or an exam, which cannot be corrected in the page. */
  isSitting: boolean
  isWithdrawn: boolean
  /** Why it cannot be restored; '' if nothing is wrong. */
  problem: string
  /** When its edition became the current one; null if the class has only ever had the course's. */
  changed: Authorship | null
}

export interface ClassLessons {
  /** The parts of the course, and the lessons in the class's order. */
  parts: ListedLesson['part'][]
  lessons: ListedLesson[]
  /** Those that have not been published, the latest first. */
  uploads: Upload[]
}

/** In this part, after that lesson; first if `after` is null. */
export interface Place {
  part: string
  after: string | null
}

/** One row of `faultline check`. */
export interface ProofRow {
  name: string
  ok: boolean
  summary: string
  problems: string[]
}

/** [SC101] A lesson's folder on its way to a class. */
export interface Upload extends Authorship {
  id: string
  lesson: string
  /** The edition that its author began with; null for a new lesson. */
  basedOn: number | null
  state: 'waiting' | 'proving' | 'failed' | 'proved'
  rows: ProofRow[]
}

export interface Edition extends Authorship {
  edition: number
  note: string
}

export interface EditionFolder {
  folder: LessonFolder
  edition: number
}

/** [SC102] What it does to a class if an edition becomes the current one. */
export interface Publication extends Effect {
  edition: number
  /** How the lesson changes. */
  sentences: string[]
  /** How many grades then come from other checks, until a regrade. */
  outdated: number
}

/** [SC106] In whose totals a withdrawn lesson stays. With `everybody`, missing work counts as 0 after the deadline. */
export const COUNTS_FOR = ['nobody', 'those-with-a-grade', 'everybody'] as const
export type CountsFor = (typeof COUNTS_FOR)[number]
