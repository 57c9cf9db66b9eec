import type { Total } from '../../contract/scheme.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { pickBetterAttempt, roundPoints } from '../../grading/best-attempt.ts'
import { creditAfterPenalty } from '../../grading/lateness/penalty.ts'
import { computeLessonGrade } from '../../grading/lesson-grade.ts'
import { computeTotal } from '../../grading/total.ts'
import type { ClassGrades } from '../grades/class-grades.ts'
import { NO_FACTS } from '../grades/facts.ts'
import { gatherGradeInputs } from '../grades/standing.ts'
import { awaitsMarks, toTotalPart } from '../grades/totals.ts'

/** [SC137] What release 1.1 showed, so that an upgrade can say what it changes. */

/**
 * It ignored every doubt, chose the best attempt by its checks alone, and added the latest mark to that. Work that got its
 * first result in a regrade counted even beyond the limit on attempts.
 */
export function toReleasedStandings(
  { lessons, written }: ClassGrades,
  row: ClassGrades['rows'][number],
): LessonStanding[] {
  const { id, accommodation } = row.learner
  return lessons.map(({ entry, policy }, i) => {
    const [standing, facts] = [row.standings[i]!, row.facts.get(entry.id) ?? NO_FACTS]
    if (facts.handIns.length === 0 || standing.isOverridden || standing.isExcused) return standing
    const { works, terms } = gatherGradeInputs(entry, policy, facts, written.about(id, entry.id), accommodation)
    const graded = works.filter(({ grade }) => grade !== null)
    const bare = graded.map((work) => ({ ...work, doubt: undefined, marks: undefined }))
    const free = bare.filter(({ isFree }) => isFree)
    const [allowed, unlimited] = [
      computeLessonGrade(bare, terms).best,
      computeLessonGrade(free, { ...terms, attempts: Infinity }).best,
    ]
    const best = allowed && unlimited ? pickBetterAttempt(allowed, unlimited) : (allowed ?? unlimited)
    const marks = graded.find(({ place }) => place === best?.place)?.marks
    const earned = best && best.counted + (marks ?? 0) * creditAfterPenalty(best, terms)
    return {
      ...standing,
      points: earned === undefined && terms.bonus === 0 ? null : roundPoints((earned ?? 0) + terms.bonus),
      best: best?.place ?? null,
      marks: standing.marks && { ...standing.marks, points: marks ?? null },
      doubt: '',
    }
  })
}

/** It counted a lesson without a deadline only for those who had a grade, and dropped the lowest percentages. */
export function sumAsReleased(standings: readonly LessonStanding[], dropLowest: number, now: number): Total {
  const parts = standings
    .filter(({ points, due, isOptional }) => points !== null || (due !== null && !isOptional))
    .map((own) => ({
      ...toTotalPart(own, now),
      ...(own.due === null && { isDue: true }),
      isOptional: false,
      isPending: (own.points === null && own.waiting > 0) || awaitsMarks(own),
    }))
  const { places } = computeTotal(parts, 0)
  const shareOf = ({ points, pointsMax }: (typeof parts)[number]): number => (points ?? 0) / pointsMax
  const dropped = parts
    .filter(({ counts, pointsMax }, i) => places[i] === 'counted' && counts === 'normal' && pointsMax > 0)
    .sort((a, b) => shareOf(a) - shareOf(b) || b.pointsMax * b.weight - a.pointsMax * a.weight)
    .slice(0, -1)
    .slice(0, dropLowest)
  const { total, outOf } = computeTotal(
    parts.filter((part) => !dropped.includes(part)),
    0,
  )
  return { total, outOf }
}
