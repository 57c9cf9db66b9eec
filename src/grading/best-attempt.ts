import type { SelfReport } from '../contract/self-report.ts'
import type { Grade } from './grader.ts'
import type { Timing } from './lateness/attempt-timing.ts'
import type { ReplayedSitting } from './replay-sitting.ts'

/** An attempt with its grade and the points that count. */
export interface GradedAttempt extends Timing {
  place: string
  problem: string
  notes: string[]
  /** The key of the grade. */
  key: string
  grade: Grade
  /** Only a school's download has these. `marks`: what a rubric has given it, before any penalty. */
  marks?: number | undefined
  attempt?: string
  isFree?: boolean | undefined
  counted: number
  /** It came after the last attempt that counts. */
  isExtra?: true
  /** [A24] Only if it was submitted in a record. */
  reported?: SelfReport
}

/** What the checks have given. */
export interface CheckedResult {
  points: number
  sitting?: Pick<ReplayedSitting, 'passed' | 'needed'> | undefined
}

interface Counted {
  grade: Pick<CheckedResult, 'sitting'>
  counted: number
}

/** Of two that are equally good, it returns the first. */
export const pickBetterAttempt = <T extends Counted>(one: T, other: T): T =>
  (Number(passes(other)) - Number(passes(one)) || other.counted - one.counted) > 0 ? other : one

/** A sitting can fail with many points, so one that passes is the better one. */
export const passes = ({ grade: { sitting }, counted }: Counted): boolean =>
  sitting !== undefined && sitting.passed && counted >= sitting.needed

export const roundPoints = (points: number): number => Math.round(points * 100) / 100

/** [SC6] A lesson has one maximum. Points that were given out of another keep their share. */
export const rescalePoints = (points: number, outOf: number | null, pointsMax: number): number =>
  !outOf || outOf === pointsMax ? points : roundPoints((points * pointsMax) / outOf)
