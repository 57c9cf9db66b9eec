import type { Grade } from './grader.ts'
import { creditAfterPenalty } from './lateness/penalty.ts'
import type { Timing } from './lateness/timing.ts'
import type { LessonPolicy } from './grading-yaml.ts'
import type { Replayed } from './sitting.ts'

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
}

const { compare } = new Intl.Collator('en', { numeric: true })

/**
 * [GR5] Puts one learner's attempts at one lesson in order, and applies penalties and the limit on attempts. Uploads
 * of the same files are one attempt. `best` is the one that counts: the first of those with the most points.
 */
export function rank(
  attempts: readonly Omit<GradedAttempt, 'counted'>[],
  policy: LessonPolicy,
): { attempts: GradedAttempt[]; best: GradedAttempt } {
  // Where the times are those of a download, only the names show the order: Canvas's numbers, or a browser's (1).
  const order = ({ at, timeSource }: Timing): number => (timeSource === 'canvas' ? 0 : at)
  const stem = (place: string): string => place.replace(/(\.tar)?\.\w+$/, '')
  const sorted = attempts.toSorted(
    (a, b) => Number(a.late) - Number(b.late) || order(a) - order(b) || compare(stem(a.place), stem(b.place)),
  )
  const distinct = sorted.filter(({ key }, i) => sorted.findIndex((other) => other.key === key) === i)
  const graded = distinct.map((attempt, i): GradedAttempt =>
    i < policy.attempts
      ? { ...attempt, counted: round(attempt.grade.points * creditAfterPenalty(attempt, policy)) }
      : { ...attempt, counted: 0, isExtra: true },
  )
  const best = graded.reduce((one, other) =>
    (Number(passes(other)) - Number(passes(one)) || other.counted - one.counted) > 0 ? other : one,
  )
  return { attempts: graded, best }
}

/** A sitting can fail with many points, so one that passes is the better one. */
export const passes = ({
  grade: { sitting },
  counted,
}: {
  grade: { sitting?: Pick<Replayed, 'passed' | 'needed'> | undefined }
  counted: number
}): boolean => sitting !== undefined && sitting.passed && counted >= sitting.needed

export const round = (points: number): number => Math.round(points * 100) / 100
