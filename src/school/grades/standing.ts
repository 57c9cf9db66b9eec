import type { Doubt } from '../../contract/school-doubts.ts'
import type { CountsFor } from '../../contract/school-lessons.ts'
import { pointsOfMark } from '../../contract/school-marking.ts'
import type { Accommodation } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { rescalePoints, roundPoints } from '../../grading/best-attempt.ts'
import type { Timing } from '../../grading/lateness/attempt-timing.ts'
import { daysAfter } from '../../grading/lateness/deadline.ts'
import { creditAfterPenalty } from '../../grading/lateness/penalty.ts'
import { computeLessonGrade, type CountedWork, type LessonTerms, type Work } from '../../grading/lesson-grade.ts'
import { addDays } from '../../lib/time-zone.ts'
import type { SyllabusEntry, YamlDecision } from '../course/syllabus-entry.ts'
import type { LessonRules } from './class-policies.ts'
import { getLearnerRelease } from './default-rules.ts'
import { markOf, type Facts, type HandIn } from './facts.ts'
import type { Summary } from './tables.ts'

/** [SC106] What becomes of a standing when its lesson is withdrawn. */
const countWithdrawn = (countsFor: CountsFor): Pick<LessonStanding, 'isOptional'> & { counts?: 'practice' } => ({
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

/** `place` is the id of the submission. */
export interface SchoolWork extends Work {
  doubt: Doubt | undefined
  /** Its learner has handed in other work since, which was no later. */
  isReplaced: boolean
  summary: Summary
}

type Answered = HandIn & { summary: Summary }

const hasRun = ({ summary }: Answered): boolean => !summary.isUngraded

/** [SC134] A learner is told at once that their work could not run, or that edits did not count, and can replace it. */
function doubtOf({ summary: { isUngraded, doubt } }: Answered, isReplaced: boolean): Doubt | undefined {
  if (isUngraded) return 'not-run'
  return doubt === 'edits' && isReplaced ? undefined : doubt
}

const wasDueBeforeJoining = ({ due }: LessonRules, { excusedUntil }: Accommodation): boolean =>
  (due ?? Infinity) <= (excusedUntil ?? 0)

/** Puts the rules of a class, the decisions of its staff and a learner's hand-ins into the terms of the calculation. */
export function gatherGradeInputs(
  { pointsMax }: SyllabusEntry,
  policy: LessonRules,
  facts: Facts,
  written: YamlDecision,
  accommodation: Accommodation,
): { works: SchoolWork[]; terms: LessonTerms; due: number | null } {
  const [{ handIns, decision }, { rubric, timeZone }, { extraDays }] = [facts, policy, accommodation]
  const usualDue = policy.due === null || extraDays === 0 ? policy.due : addDays(policy.due, extraDays, timeZone)
  const due = usualDue === null ? null : Math.max(usualDue, decision.extension ?? written.extension ?? 0)
  const timingOf = ({ at }: HandIn): Timing => computeLateness(at, due, timeZone, decision.late ?? written.late)
  const mayBeMeant = (timing: Timing): boolean =>
    written.doubt === 'all' || (written.doubt === 'late' && creditAfterPenalty(timing, policy) < 1)

  const answered = handIns.filter((one): one is Answered => one.summary !== null)
  const works = answered.flatMap((handIn, i): SchoolWork[] => {
    const [{ id, fingerprint, summary }, timing] = [handIn, timingOf(handIn)]
    const next = hasRun(handIn) && !summary.doubt ? undefined : answered.slice(i + 1).find(hasRun)
    // Work that came later than it need have cannot stand in for an earlier hand-in.
    const isReplaced = next !== undefined && timingOf(next).daysLate === timing.daysLate
    if (isReplaced && summary.isUngraded) return []
    const scaled = (points: number): number => rescalePoints(points, summary.pointsMax, pointsMax)
    const sitting = summary.sitting && { passed: summary.sitting.passed, needed: scaled(summary.sitting.needed) }
    const mark = rubric && markOf(facts, id)
    const work = {
      ...timing,
      ...{ place: id, key: fingerprint, summary, isFree: summary.isFree, isReplaced },
      grade: hasRun(handIn) ? { points: scaled(summary.points), sitting } : null,
      doubt: doubtOf(handIn, isReplaced) ?? (mayBeMeant(timing) ? 'name' : undefined),
      marks: mark ? pointsOfMark(rubric, mark) : undefined,
    }
    return [work]
  })

  const marksMax = rubric?.pointsMax ?? 0
  const override =
    decision.points === null
      ? (written.points ?? null)
      : rescalePoints(decision.points, decision.pointsMax, roundPoints(pointsMax + marksMax))
  const hasNothing = override === null && decision.bonus === 0 && handIns.length === 0
  const terms = {
    ...{ checksMax: pointsMax, marksMax, late: policy.late, penaltyPerDay: policy.penaltyPerDay },
    attempts: (policy.attempts ?? Infinity) + decision.extraAttempts,
    attemptsFrom: decision.attemptsFrom,
    override,
    bonus: decision.bonus,
    isExcused:
      decision.excused || (written.excused ?? false) || (hasNothing && wasDueBeforeJoining(policy, accommodation)),
  }
  return { works, terms, due }
}

/** Any attempt will do, since a late pass may be worth less than the one that counts. Points by hand can take it away. */
const hasPassingWork = (attempts: readonly CountedWork<SchoolWork>[], terms: LessonTerms): boolean =>
  !terms.isExcused &&
  attempts.some(
    (work) =>
      !work.isExtra &&
      (work.grade.sitting?.passed ?? work.grade.points >= terms.checksMax) &&
      (terms.override ?? Infinity) >= roundPoints(work.grade.points * creditAfterPenalty(work, terms)),
  )

/** [SC4, SC5] One learner's grade in one lesson, with what explains it. It follows from the arguments alone. */
export function computeStanding(
  entry: SyllabusEntry,
  policy: LessonRules,
  facts: Facts,
  written: YamlDecision,
  accommodation: Accommodation,
): LessonStanding {
  const { id: lesson, title, isRetired, countsFor = 'those-with-a-grade' } = entry
  const [{ handIns, decision }, { rubric, scheme }] = [facts, policy]
  const { works, terms, due } = gatherGradeInputs(entry, policy, facts, written, accommodation)
  const { points, pointsMax, checked, doubt, best, attempts, attemptsUsed } = computeLessonGrade(works, terms)
  const isCurrent = ({ checks, pointsMax: then, points: earned }: Summary): boolean =>
    checks === '' ? then === entry.pointsMax || earned === 0 : checks === entry.checks
  // Work that is in doubt needs a regrade most of all, once the lesson has been corrected.
  const decisive = best ? [best] : works.filter((work) => doubt && work.doubt === doubt && work.grade !== null)
  return {
    lesson,
    title,
    isRetired,
    ...scheme,
    release: getLearnerRelease(policy, handIns, points !== null || terms.override !== null || handIns.length > 0),
    isOptional: false,
    ...(isRetired && countWithdrawn(countsFor)),
    // [SC113] Otherwise a late joiner would do better to skip the lesson.
    ...(!terms.isExcused && wasDueBeforeJoining(policy, accommodation) && { isOptional: true }),
    points,
    pointsMax,
    checked,
    hasPassingWork: hasPassingWork(attempts, terms),
    doubt: doubt ?? '',
    marks: rubric && { points: best?.marks ?? null, pointsMax: rubric.pointsMax },
    bonus: decision.bonus,
    best: best?.place ?? null,
    handedIn: best?.at ?? null,
    earned: best?.grade.points ?? null,
    isLate: best?.late ?? false,
    daysLate: best?.daysLate ?? 0,
    isOutdated: !isRetired && decisive.some((work) => !isCurrent(work.summary)),
    waiting: handIns.filter(({ summary }) => summary === null).length,
    isExcused: terms.isExcused,
    isOverridden: terms.override !== null,
    comment: decision.comment || (written.comment ?? ''),
    opens: policy.opens,
    due,
    late: policy.late,
    penaltyPerDay: policy.penaltyPerDay,
    attempts: attemptsUsed,
    attemptsAllowed: policy.attempts === null ? null : terms.attempts,
    extraMinutes: policy.extraMinutes + decision.extraMinutes + accommodation.extraMinutes,
  }
}

/** The grade that the checks alone have given, or the instructor in their place. Passes and certificates rest on it. */
export const withoutMarks = ({
  checked,
  pointsMax,
  marks,
}: LessonStanding): Pick<LessonStanding, 'points' | 'pointsMax'> => ({
  points: checked,
  pointsMax: roundPoints(pointsMax - (marks?.pointsMax ?? 0)),
})

export function hasFullPoints(standing: LessonStanding): boolean {
  const { points, pointsMax } = withoutMarks(standing)
  return (points ?? -1) >= pointsMax
}
