/** How lessons add up to a total. The school and `faultline grade` share it. */

/** `always`: it is never dropped. `bonus`: its points are added, but not its maximum. */
export const COUNTS = ['normal', 'always', 'bonus', 'practice'] as const
export type Counts = (typeof COUNTS)[number]

/** When learners get a lesson's grade, with the results of its withheld checks and its marks. */
export const RELEASES = ['at-once', 'deadline', 'on-request'] as const
export type Release = (typeof RELEASES)[number]

export const MAX_WEIGHT = 1000
export const MAX_DROPPED = 100

export interface LessonScheme {
  /** In the total, its points and its maximum are multiplied by this. */
  weight: number
  counts: Counts
  release: Release
  /** One member hands in for their whole group. */
  isGroupWork: boolean
}

export const DEFAULT_SCHEME: LessonScheme = { weight: 1, counts: 'normal', release: 'at-once', isGroupWork: false }

/**
 * What a lesson does in one learner's total. Only the first two add to it. `not-done`: it is a bonus or
 * optional, and has no grade. `pending`: the work waits for the grader or a marker. `doubt`: it waits for an instructor.
 */
export type PlaceInTotal =
  | 'counted'
  | 'bonus'
  | 'dropped'
  | 'excused'
  | 'practice'
  | 'not-due'
  | 'not-done'
  | 'held'
  | 'pending'
  | 'doubt'

export interface Total {
  total: number
  outOf: number
}

/** [SC142] Such a total goes into no file and to no platform. Leaving a poor grade out would raise it. */
export const isTotalInDoubt = (places: readonly PlaceInTotal[]): boolean => places.includes('doubt')

/** A learner's total, with the place of each lesson in it. */
export interface ExplainedTotal extends Total {
  lessons: Record<string, PlaceInTotal>
}
