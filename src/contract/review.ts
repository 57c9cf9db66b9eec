import type { SavedFault, SavedRequest } from './saved-actions.ts'
import type { Hunk } from './sitting.ts'

/** [RV1] A pull request against a lesson's solution. It claims that callers notice nothing. */
export interface Review {
  /** Its folder in reviews/. Learners' histories refer to it. */
  name: string
  title: string
  description: string
  hunks: Hunk[]
  /** Why the change is right or wrong. */
  verdict: string
  /** Absent if the change is correct. */
  bug?: {
    /** The changed lines that cause it, each with its sign and without its indentation. */
    lines: string[]
    proof: Action[]
  }
  puzzle?: Puzzle
}

/** [RV9] A review's bug as a goal for somebody who knows nothing of the course, and never sees the diff. */
export interface Puzzle {
  /** Its address and visitors' storage refer to it. */
  id: string
  order: number
  isFeatured: boolean
  goal: string
  story: string
  hints: string[]
  explanation: string
  /** All that a visitor can do. */
  moves: Move[]
  solution: Move[]
  /** The first and last line to read of a changed file, and the line that causes the bug. They count from 1. */
  code: { path: string; first: number; last: number; line: number }
  /** Python: the tests that the service passes. */
  tests: string
  /** Python: defines `reached(lab, responses)`. */
  judge: string
}

/** What the first page needs in order to invite visitors: the number of puzzles, and the featured one. */
export type PuzzleOffer = Pick<Puzzle, 'id' | 'goal'> & { count: number }

/** By the id of their lesson. */
export type CourseReviews = Record<string, Review[]>

/** `every`: the ms between two of the `times` requests. Without it, they are sent at once. */
export type TrialRequest = Omit<SavedRequest, 'name'> & { every?: number }

/** One step of a trial: what a reviewer does to the lab. */
export type Action =
  | { do: 'send'; request: TrialRequest }
  | { do: 'inject'; fault: SavedFault }
  /** Without the name of a fault, it clears all. */
  | { do: 'clear'; fault?: string }
  | { do: 'wait'; seconds: number }
  | { do: 'restart'; service: string }
  | { do: 'kubectl'; command: string }

/** An action under the name of its button. */
export interface Move {
  name: string
  action: Action
}

/** The page and a review's own proof have the same limits, so that learners can enter every proof. */
export const TRIAL_LIMITS = { actions: 20, times: 500, seconds: 3600, ms: 60_000 }
