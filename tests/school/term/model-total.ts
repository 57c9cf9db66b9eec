import {
  cents,
  gradeOf,
  isDue,
  isHeld,
  isOpen,
  joinedAfter,
  maximumOf,
  schemeOf,
  type Learner,
  type Lesson,
} from './model.ts'

/** A total as the manual describes it. It shares no code with the school. */

/** It counts only if that helps. */
const isOptional = (learner: Learner, lesson: Lesson): boolean =>
  !lesson.isServed || lesson.withdrawn === 'those-with-a-grade' || joinedAfter(learner, lesson)

function wouldCount(learner: Learner, lesson: Lesson, now: number): boolean {
  if (gradeOf(learner, lesson).isExcused || isHeld(learner, lesson, now)) return false
  if (schemeOf(lesson).counts === 'practice' || lesson.withdrawn === 'nobody') return false
  return isDue(learner, lesson, now) ?? isOpen(lesson, now)
}

function isInTotal(learner: Learner, lesson: Lesson, now: number): boolean {
  const { points, waitsFor } = gradeOf(learner, lesson)
  return waitsFor === null && (points !== null || !isOptional(learner, lesson)) && wouldCount(learner, lesson, now)
}

/** Neither a file nor a platform then gets the total. */
export const hasDoubtInTotal = (
  learner: Learner,
  { lessons, time }: { lessons: readonly Lesson[]; time: number },
): boolean =>
  lessons.some((lesson) => gradeOf(learner, lesson).waitsFor === 'instructor' && wouldCount(learner, lesson, time))

const subsetsOf = <T>(all: readonly T[]): T[][] =>
  all.reduce<T[][]>((subsets, one) => [...subsets, ...subsets.map((subset) => [...subset, one])], [[]])

/** Tries every way of leaving grades out. */
export function totalOf(
  learner: Learner,
  {
    section: { lessons, dropLowest },
    time,
  }: { section: { lessons: readonly Lesson[]; dropLowest: number }; time: number },
): { total: number; outOf: number } {
  const parts = lessons
    .filter((lesson) => isInTotal(learner, lesson, time))
    .map((lesson) => {
      const [{ weight, counts }, points, max] = [
        schemeOf(lesson),
        gradeOf(learner, lesson).points ?? 0,
        maximumOf(lesson),
      ]
      const kind = counts !== 'bonus' && isOptional(learner, lesson) ? 'optional' : counts
      return { kind, share: points / max, points: points * weight, max: counts === 'bonus' ? 0 : max * weight }
    })
  // Of equal results, the first wins: it drops the lowest shares, and of those the ones that weigh more.
  const normal = parts.filter(({ kind }) => kind === 'normal').sort((a, b) => a.share - b.share || b.max - a.max)
  const count = Math.max(0, Math.min(dropLowest, normal.length - 1))
  const omissions = subsetsOf(parts.filter(({ kind }) => kind === 'optional')).flatMap((optional) =>
    subsetsOf(normal).flatMap((dropped) => (dropped.length === count ? [[...optional, ...dropped]] : [])),
  )
  const { total, outOf } = omissions
    .map((omitted) => {
      const kept = parts.filter((part) => !omitted.includes(part))
      const sum = (key: 'points' | 'max'): number => kept.reduce((all, part) => all + part[key], 0)
      return { total: sum('points'), outOf: sum('max') }
    })
    .reduce((best, one) => (one.outOf > 0 && one.total / one.outOf > best.total / best.outOf + 1e-9 ? one : best))
  return { total: cents(total), outOf: cents(outOf) }
}
