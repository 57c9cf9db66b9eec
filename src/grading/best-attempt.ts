import type { SelfReport } from '../contract/self-report.ts'
import type { Grade } from './grader.ts'
import { creditAfterPenalty } from './lateness/penalty.ts'
import type { Timing } from './lateness/attempt-timing.ts'
import type { LessonPolicy } from './grading-yaml.ts'
import type { ReplayedSitting } from './replay-sitting.ts'

/** An attempt with its grade and the points that count. */
export interface GradedAttempt extends Timing {
  place: string
  problem: string
  notes: string[]
  /** The key of the grade. */
  key: string
  grade: Grade
  counted: number
  /** It came after the last attempt that counts. */
  isExtra?: true
  /** [A24] Only if it was submitted in a record. */
  reported?: SelfReport
}

/** What ranking needs to know of an attempt. */
type Ranked = Timing &
  Pick<GradedAttempt, 'place' | 'key'> & {
    grade: { points: number; sitting?: Pick<ReplayedSitting, 'passed' | 'needed'> | undefined }
  }
type Counted<T> = T & Pick<GradedAttempt, 'counted' | 'isExtra'>

const { compare } = new Intl.Collator('en', { numeric: true })

/**
 * [GR5] Puts one learner's attempts at one lesson in order, and applies penalties and the limit on attempts. Uploads
 * of the same files are one attempt. `best` is the one that counts: the first of those with the most points.
 */
export function rankAttempts<T extends Ranked>(
  attempts: readonly T[],
  policy: Pick<LessonPolicy, 'late' | 'penaltyPerDay' | 'attempts'>,
): { attempts: Counted<T>[]; best: Counted<T> } {
  // Where the times are those of a download, only the names show the order: Canvas's numbers, or a browser's (1).
  const order = ({ at, timeSource }: Timing): number => (timeSource === 'canvas' ? 0 : at)
  const stem = (place: string): string => place.replace(/(\.tar)?\.\w+$/, '')
  const sorted = attempts.toSorted(
    (a, b) => Number(a.late) - Number(b.late) || order(a) - order(b) || compare(stem(a.place), stem(b.place)),
  )
  const distinct = sorted.filter(({ key }, i) => sorted.findIndex((other) => other.key === key) === i)
  const graded = distinct.map((attempt, i): Counted<T> =>
    i < policy.attempts
      ? { ...attempt, counted: roundPoints(attempt.grade.points * creditAfterPenalty(attempt, policy)) }
      : { ...attempt, counted: 0, isExtra: true },
  )
  return { attempts: graded, best: graded.reduce(pickBetterAttempt) }
}

/** Of two that are equally good, it returns the first. */
export const pickBetterAttempt = <T extends Counted<Pick<Ranked, 'grade'>>>(one: T, other: T): T =>
  (Number(passes(other)) - Number(passes(one)) || other.counted - one.counted) > 0 ? other : one

/** A sitting can fail with many points, so one that passes is the better one. */
export const passes = ({
  grade: { sitting },
  counted,
}: {
  grade: { sitting?: Pick<ReplayedSitting, 'passed' | 'needed'> | undefined }
  counted: number
}): boolean => sitting !== undefined && sitting.passed && counted >= sitting.needed

export const roundPoints = (points: number): number => Math.round(points * 100) / 100
