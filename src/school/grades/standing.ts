import type { CountsFor } from '../../contract/school-lessons.ts'
import { pointsOfMark } from '../../contract/school-marking.ts'
import type { Accommodation } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { pickBetterAttempt, rankAttempts, roundPoints } from '../../grading/best-attempt.ts'
import { daysAfter } from '../../grading/lateness/deadline.ts'
import type { Timing } from '../../grading/lateness/attempt-timing.ts'
import { creditAfterPenalty } from '../../grading/lateness/penalty.ts'
import { addDays } from '../../lib/time-zone.ts'
import type { SyllabusEntry, YamlDecision } from '../course/syllabus-entry.ts'
import { withoutPassedOver } from './attempt-limit.ts'
import type { LessonRules } from './class-policies.ts'
import { getLearnerRelease } from './default-rules.ts'
import type { Facts, HandIn } from './facts.ts'
import type { Summary } from './tables.ts'

type Graded = HandIn & { summary: Summary }

const isGraded = (one: HandIn): one is Graded => one.summary !== null && !one.summary.isUngraded
const shareOf = ({ points, pointsMax }: Summary): number => (pointsMax === 0 ? 0 : points / pointsMax)
/** A sitting can fail with many points, so one that passes is the better one. */
const isBetter = (one: Summary, other: Summary): boolean =>
  (Number(one.sitting?.passed ?? 0) - Number(other.sitting?.passed ?? 0) || shareOf(one) - shareOf(other)) > 0

/** [SC6] A lesson has one maximum. Points that were given out of another keep their share. */
export const rescalePoints = (points: number, outOf: number | null, pointsMax: number): number =>
  !outOf || outOf === pointsMax ? points : roundPoints((points * pointsMax) / outOf)

/** [SC106] What becomes of a standing when its lesson is withdrawn. */
export const countWithdrawn = (countsFor: CountsFor): Pick<LessonStanding, 'isOptional'> & { counts?: 'practice' } => ({
  isOptional: countsFor !== 'everybody',
  ...(countsFor === 'nobody' && { counts: 'practice' }),
})

/** How late work is that arrives `at` that time. An instructor's `isLate` overrules the deadline. */
export function computeLateness(
  at: number,
  due: number | null,
  timeZone: string | null,
  isLate?: boolean | null,
): Timing {
  const days = due === null ? 0 : daysAfter(due, at, timeZone)
  const late = isLate ?? days > 0
  return { at, timeSource: 'table', late, daysLate: late ? days : 0 }
}

/**
 * [SC4, SC5] One learner's grade in one lesson. It follows from the arguments alone. `rank` is what `faultline grade`
 * uses: it applies the penalties and the limit on attempts, and picks the best.
 */
export function computeStanding(
  { id: lesson, title, isRetired, countsFor = 'those-with-a-grade', pointsMax, checks }: SyllabusEntry,
  policy: LessonRules,
  { handIns, decision, mark }: Facts,
  written: YamlDecision,
  { extraDays, extraMinutes, excusedUntil }: Accommodation,
): LessonStanding {
  const extension = decision.extension ?? written.extension ?? 0
  const usualDue = policy.due === null || extraDays === 0 ? policy.due : addDays(policy.due, extraDays, policy.timeZone)
  const due = usualDue === null ? null : Math.max(usualDue, extension)
  const attemptsAllowed = policy.attempts === null ? null : policy.attempts + decision.extraAttempts
  const scaled = (points: number, outOf: number | null): number => rescalePoints(points, outOf, pointsMax)

  const graded = handIns.filter(isGraded)
  const attemptOf = ({ at, fingerprint, ...own }: Graded) => {
    // If the checks changed between two hand-ins of the same files, or a sitting was reopened, the attempt has the better result.
    const { id, summary } = graded.reduce(
      (one, twin) => (twin.fingerprint === fingerprint && isBetter(twin.summary, one.summary) ? twin : one),
      own,
    )
    const sitting = summary.sitting && { ...summary.sitting, needed: scaled(summary.sitting.needed, summary.pointsMax) }
    const grade = { points: scaled(summary.points, summary.pointsMax), sitting }
    const timing = computeLateness(at, due, policy.timeZone, decision.late ?? written.late)
    return { ...timing, place: id, key: fingerprint, grade, summary }
  }
  const ranked = (some: readonly Graded[], attempts: number) =>
    some.length === 0 ? undefined : rankAttempts(some.map(attemptOf), { ...policy, attempts })
  const counting = ranked(
    withoutPassedOver(
      graded.filter(({ summary }) => !summary.isFree),
      attemptsAllowed ?? Infinity,
      decision.attemptsFrom,
    ),
    attemptsAllowed ?? Infinity,
  )
  const free = ranked(
    graded.filter(({ summary }) => summary.isFree),
    Infinity,
  )
  const best = counting && free ? pickBetterAttempt(counting.best, free.best) : (counting ?? free)?.best

  const { rubric, scheme } = policy
  const marked = rubric && mark && pointsOfMark(rubric, mark)
  const outOf = roundPoints(pointsMax + (rubric?.pointsMax ?? 0))
  const byHand =
    decision.points === null ? (written.points ?? null) : rescalePoints(decision.points, decision.pointsMax, outOf)
  const calculated = best && best.counted + (marked ?? 0) * creditAfterPenalty(best, policy)
  const points = byHand === null ? (calculated ?? (decision.bonus > 0 ? 0 : null)) : Math.min(byHand, outOf)
  const joinedLater = points === null && handIns.length === 0 && (policy.due ?? Infinity) <= (excusedUntil ?? 0)
  const isExcused = decision.excused || (written.excused ?? false) || joinedLater
  const isCurrent = ({ checks: own, pointsMax: then, points: earned }: Summary): boolean =>
    own === '' ? then === pointsMax || earned === 0 : own === checks
  return {
    lesson,
    title,
    isRetired,
    ...scheme,
    release: getLearnerRelease(policy, handIns, points !== null || handIns.length > 0),
    isOptional: false,
    ...(isRetired && countWithdrawn(countsFor)),
    points: isExcused || points === null ? null : roundPoints(points + decision.bonus),
    pointsMax: outOf,
    marks: rubric && { points: marked, pointsMax: rubric.pointsMax },
    bonus: decision.bonus,
    best: best?.place ?? null,
    handedIn: best?.at ?? null,
    earned: best?.grade.points ?? null,
    isLate: best?.late ?? false,
    daysLate: best?.daysLate ?? 0,
    isOutdated: best !== undefined && !isRetired && !isCurrent(best.summary),
    waiting: handIns.filter(({ summary }) => summary === null).length,
    isExcused,
    isOverridden: byHand !== null,
    comment: decision.comment || (written.comment ?? ''),
    opens: policy.opens,
    due,
    late: policy.late,
    penaltyPerDay: policy.penaltyPerDay,
    attempts: counting?.attempts.length ?? 0,
    attemptsAllowed,
    extraMinutes: policy.extraMinutes + decision.extraMinutes + extraMinutes,
  }
}

/** The grade that the checks alone have given, or the instructor in their place. Passes and certificates rest on it. */
export function withoutMarks(standing: LessonStanding): Pick<LessonStanding, 'points' | 'pointsMax'> {
  const { points, marks, bonus, earned, isOverridden, isLate, daysLate } = standing
  const pointsMax = roundPoints(standing.pointsMax - (marks?.pointsMax ?? 0))
  if (points === null) return { points, pointsMax }
  const checked =
    earned === null ? null : roundPoints(earned * creditAfterPenalty({ late: isLate, daysLate }, standing))
  if (!isOverridden) return { points: checked, pointsMax }
  // Points by hand cover the marks too, so whatever they lack is taken from the marks first.
  const byHand = roundPoints(points - bonus)
  return {
    points: Math.max(rescalePoints(byHand, standing.pointsMax, pointsMax), Math.min(byHand, checked ?? 0)),
    pointsMax,
  }
}

export function hasFullPoints(standing: LessonStanding): boolean {
  const { points, pointsMax } = standing.marks === null && standing.bonus === 0 ? standing : withoutMarks(standing)
  return (points ?? -1) >= pointsMax
}
