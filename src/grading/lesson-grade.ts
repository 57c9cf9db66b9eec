import { applyAttemptLimit, attemptOf, inOrderOfArrival, type AttemptLimit, type LimitedWork } from './attempt-limit.ts'
import { pickBetterAttempt, rescalePoints, roundPoints, type CheckedResult } from './best-attempt.ts'
import type { LessonPolicy } from './grading-yaml.ts'
import { creditAfterPenalty } from './lateness/penalty.ts'

/** One hand-in, as far as a grade depends on it. */
export interface Work extends LimitedWork {
  /** Null if its checks could not run. It then uses no attempt. */
  grade: CheckedResult | null
  /** [GR14] Why it has no result, or one that may be wrong. */
  doubt?: string | undefined
  /** What the rubric has given it. */
  marks?: number | undefined
}

/** The rules and the instructor's decisions for one learner in one lesson. */
export interface LessonTerms extends AttemptLimit, Pick<LessonPolicy, 'late' | 'penaltyPerDay'> {
  /** The most that the checks give, and the most that the rubric gives. */
  checksMax: number
  marksMax: number
  /** Points by hand, in place of those of the checks and the rubric. */
  override: number | null
  bonus: number
  isExcused: boolean
}

export const NO_EXCEPTIONS = { attemptsFrom: [], marksMax: 0, override: null, bonus: 0, isExcused: false } as const

type Checked<T extends Work> = T & { grade: NonNullable<T['grade']> }
export type CountedWork<T extends Work> = Checked<T> & { counted: number; isExtra?: true }

export interface LessonGrade<T extends Work> {
  /** Null if there is no work, or an excuse, or a doubt. */
  points: number | null
  pointsMax: number
  /** What passes and certificates rest on: the grade without marks and bonus, out of `checksMax`. */
  checked: number | null
  /** Why there is no grade although there is work. */
  doubt: T['doubt']
  /** The attempts whose results are certain, in their order, and the one that counts. */
  attempts: CountedWork<T>[]
  best: CountedWork<T> | undefined
  attemptsUsed: number
}

const isCertain = <T extends Work>(work: T): work is Checked<T> => work.grade !== null && work.doubt === undefined

const isBetter = (one: CheckedResult, other: CheckedResult): boolean =>
  (Number(one.sitting?.passed ?? 0) - Number(other.sitting?.passed ?? 0) || one.points - other.points) > 0

/**
 * Makes one attempt of all hand-ins of the same files. It has the time of the first, even if that could not be graded,
 * and the best result: the checks may have changed in between, or a sitting may have been reopened.
 */
function mergeTwins<T extends Work>(twins: readonly T[]): T {
  const certain = twins.filter(isCertain)
  if (certain.length === 0 || twins.length === 1) return twins[0]!
  const { at, timeSource, late, daysLate } = twins[0]!
  const best = certain.reduce((one, twin) => (isBetter(twin.grade, one.grade) ? twin : one))
  return { ...best, at, timeSource, late, daysLate }
}

const highest = (points: readonly number[]): number | null => (points.length === 0 ? null : Math.max(...points))

/**
 * [GR16] [SC4] The one calculation of a lesson's grade, for `faultline grade` and for a school: checks, marks, penalty,
 * override, bonus. Each step only goes forwards, so more points at any step never give a lower grade or lose a pass.
 */
export function computeLessonGrade<T extends Work>(works: readonly T[], terms: LessonTerms): LessonGrade<T> {
  const { checksMax, override, bonus, isExcused } = terms
  const pointsMax = roundPoints(checksMax + terms.marksMax)
  const sorted = inOrderOfArrival(works)
  const { allowed, used } = applyAttemptLimit(sorted, terms, ({ grade }) => grade !== null)
  const afterPenalty = (work: Work, points: number): number => roundPoints(points * creditAfterPenalty(work, terms))

  const [attempts, doubtful]: [CountedWork<T>[], T[]] = [[], []]
  for (const twins of Map.groupBy(sorted, attemptOf).values()) {
    const within = twins.filter((twin) => allowed.has(twin))
    const work = mergeTwins(within.length > 0 ? within : twins)
    const counts = within.length > 0
    if (!isCertain(work)) doubtful.push(...(counts ? [work] : []))
    else if (counts) attempts.push({ ...work, counted: afterPenalty(work, work.grade.points + (work.marks ?? 0)) })
    else attempts.push({ ...work, counted: 0, isExtra: true })
  }
  const counting = attempts.filter(({ isExtra }) => !isExtra)
  const best = counting.length === 0 ? undefined : counting.reduce(pickBetterAttempt)
  const earned = highest(counting.map(({ counted }) => counted))
  const checked = highest(counting.map((work) => afterPenalty(work, work.grade.points)))
  const grade = { pointsMax, attempts, best, attemptsUsed: used.size, doubt: undefined }

  if (isExcused) return { ...grade, points: null, checked: null }
  if (override !== null) {
    const byHand = Math.min(override, pointsMax)
    // Points by hand cover the marks too, so whatever they lack is taken from the marks first.
    const ofChecks = Math.max(rescalePoints(byHand, pointsMax, checksMax), Math.min(byHand, checked ?? 0))
    return { ...grade, points: roundPoints(byHand + bonus), checked: ofChecks }
  }
  // Doubtful work may be worth more than the rest, unless that has all the points of the checks.
  if (doubtful.length > 0 && (checked ?? -1) < checksMax)
    return { ...grade, points: null, checked: null, doubt: doubtful[0]!.doubt }
  return { ...grade, points: earned === null && bonus === 0 ? null : roundPoints((earned ?? 0) + bonus), checked }
}
