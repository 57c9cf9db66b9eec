import type { Policy } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { pickBetterAttempt, rankAttempts, roundPoints } from '../../grading/best-attempt.ts'
import { daysAfter } from '../../grading/lateness/deadline.ts'
import type { Timing } from '../../grading/lateness/attempt-timing.ts'
import type { SyllabusEntry, YamlDecision } from '../course/syllabus-entry.ts'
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
  { id: lesson, title, isRetired, pointsMax, checks }: SyllabusEntry,
  policy: Policy,
  { handIns, decision }: Facts,
  written: YamlDecision,
): LessonStanding {
  const extension = decision.extension ?? written.extension ?? null
  const due = policy.due === null ? null : Math.max(policy.due, extension ?? policy.due)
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
  const ranked = (some: Graded[], attempts: number) =>
    some.length === 0 ? undefined : rankAttempts(some.map(attemptOf), { ...policy, attempts })
  const counting = ranked(
    graded.filter(({ summary }) => !summary.isFree),
    attemptsAllowed ?? Infinity,
  )
  const free = ranked(
    graded.filter(({ summary }) => summary.isFree),
    Infinity,
  )
  const best = counting && free ? pickBetterAttempt(counting.best, free.best) : (counting ?? free)?.best

  const byHand = decision.points === null ? (written.points ?? null) : scaled(decision.points, decision.pointsMax)
  const isExcused = decision.excused || (written.excused ?? false)
  const isCurrent = ({ checks: own, pointsMax: outOf, points }: Summary): boolean =>
    own === '' ? outOf === pointsMax || points === 0 : own === checks
  return {
    lesson,
    title,
    isRetired,
    points: isExcused ? null : byHand === null ? (best?.counted ?? null) : Math.min(byHand, pointsMax),
    pointsMax,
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
    extraMinutes: policy.extraMinutes + decision.extraMinutes,
  }
}
