import type { FailedCheck, Person } from './school-teach.ts'
import type { GradeQuestion, LessonStanding } from './school.ts'

/** Marking by hand, beside the points of the checks, and learners' questions about their grades. */

export const MARKING_LIMITS = { items: 50, points: 1000, comments: 100, text: 5000, fileLength: 200_000 } as const

interface RubricItem {
  id: string
  text: string
  /** Negative for a deduction. */
  points: number
}

/** Its `pointsMax` is added to the lesson's maximum. `startsFull`: marks begin at that maximum, and not at 0. */
export interface Rubric {
  pointsMax: number
  startsFull: boolean
  items: RubricItem[]
}

/** What a marker has chosen. It names items and not their points, so that changing an item changes every mark. */
export interface MarkChoice {
  items: string[]
  adjustment: number
}

/** The sum may lie outside the rubric's range. */
export function sumOfMark({ pointsMax, startsFull, items }: Rubric, mark: MarkChoice): number {
  const applied = items.reduce((sum, { id, points }) => sum + (mark.items.includes(id) ? points : 0), 0)
  return Math.round(((startsFull ? pointsMax : 0) + applied + mark.adjustment) * 100) / 100
}

export const pointsOfMark = (rubric: Rubric, mark: MarkChoice): number =>
  Math.min(rubric.pointsMax, Math.max(0, sumOfMark(rubric, mark)))

/** `line` is counted from 1, in the file as it was handed in. */
export interface LineComment {
  path: string
  line: number
  text: string
}

export interface Feedback {
  text: string
  comments: LineComment[]
}

/** `outdated`: another submission has come to count since. The mark counts until it is replaced. */
export type MarkState = 'unmarked' | 'marked' | 'outdated'

/** One lesson's submissions, as their markers see them. A group's is listed once, under its first member. */
export interface MarkingList {
  rubric: Rubric | null
  /** What a change of the rubric `follows`. */
  revision: number
  /** How many marks have each item. */
  uses: Record<string, number>
  /** What the markers have written so far, the most frequent first. */
  remarks: string[]
  entries: { learner: Person & { studentNumber: string }; partners: Person[]; state: MarkState }[]
}

export interface Mark extends MarkChoice, Feedback {
  submission: string
  by: string | null
  at: number
}

/** A file that the learner has written or changed. `text` is null if it is binary or too long to show. */
export interface ChangedFile {
  path: string
  starter: string | null
  text: string | null
}

/** The submission that counts. */
export interface WorkToMark {
  submission: string
  standing: LessonStanding
  failed: FailedCheck[]
  files: ChangedFile[]
  mark: Mark | null
  /** What a change of the mark `follows`. */
  revision: number
}

/** A mark as its learner gets it. Each comment comes with its line of code. */
export interface OwnMark {
  items: Pick<RubricItem, 'text' | 'points'>[]
  /** The items that would have earned points. */
  missed: Pick<RubricItem, 'text' | 'points'>[]
  adjustment: number
  text: string
  comments: (LineComment & { code: string })[]
}

export interface OwnFeedback {
  mark: OwnMark | null
  /** The mark was given to an earlier submission. */
  isOutdated: boolean
  questions: GradeQuestion[]
}
