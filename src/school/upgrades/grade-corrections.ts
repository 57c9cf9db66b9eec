import type { Policy } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { computeLessonGrade, NO_EXCEPTIONS } from '../../grading/lesson-grade.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { NO_FACTS, type Facts } from '../grades/facts.ts'
import { DAY } from '../limits.ts'
import type { GradeChange } from '../course/grade-changes.ts'
import type { YamlDecision } from '../course/syllabus-entry.ts'
import type { School } from '../school.ts'

/** [SC61] Returns the grades of a class that release 0.1 got wrong, each with the cause. */
export async function findGradeCorrections(
  { course, syllabus }: School,
  db: Db,
  classId: string,
): Promise<GradeChange[]> {
  const { lessons, rows, written } = await computeClassGrades(db, classId, syllabus.values())
  const stored = await db.selectFrom('submissions').select(['id', 'key']).where('class_id', '=', classId).execute()
  const keys = new Map(stored.map(({ id, key }) => [id, key ?? '']))
  return rows.flatMap(({ learner, facts, standings }) =>
    lessons.flatMap(({ entry, policy }, i) => {
      const lesson = course.lessons.get(entry.id)?.lesson
      // Release 0.1 had no second halves. Their submissions were copied a moment ago.
      if (lesson?.splitFrom !== undefined) return []
      const [own, after] = [facts.get(entry.id) ?? NO_FACTS, standings[i]!]
      const before = releasedGrade(own, policy, keys, lesson?.points ?? entry.pointsMax)
      const isSame = before.points === after.points && (after.points === null || before.pointsMax === after.pointsMax)
      if (isSame && before.isExcused === after.isExcused) return []
      const why = causeOf(own, written.about(learner.id, entry.id), before, after)
      return [{ classId, learner, lesson: entry.id, before, after, why }]
    }),
  )
}

type Released = Pick<LessonStanding, 'points' | 'pointsMax' | 'isExcused' | 'due' | 'daysLate'>

function releasedGrade(
  { handIns, decision }: Facts,
  policy: Policy,
  keys: Map<string, string>,
  points: number,
): Released {
  const due = decision.extension ?? policy.due
  const attempts = handIns.flatMap(({ id, at, summary }) => {
    if (summary === null || summary.isUngraded) return []
    const after = Math.max(0, at - (due ?? Infinity))
    const late = decision.late ?? after > 0
    const timing = { at, timeSource: 'table', late, daysLate: late ? Math.ceil(after / DAY) : 0 } as const
    return [{ ...timing, place: id, key: keys.get(id)!, grade: summary }]
  })
  const limit = (policy.attempts ?? Infinity) + decision.extraAttempts
  const { best } = computeLessonGrade(attempts, { ...NO_EXCEPTIONS, ...policy, checksMax: points, attempts: limit })
  return {
    points: decision.excused ? null : (decision.points ?? best?.counted ?? null),
    pointsMax: best?.grade.pointsMax ?? points,
    isExcused: decision.excused,
    due,
    daysLate: best?.daysLate ?? 0,
  }
}

function causeOf({ handIns }: Facts, written: YamlDecision, before: Released, after: LessonStanding): string {
  if (Object.keys(written).some((key) => key !== 'seed' && key !== 'comment'))
    return 'The extension or override in grading.yaml was ignored.'
  if (before.due !== after.due) return 'An extension had shortened the deadline.'
  if (
    new Set(handIns.map(({ fingerprint }) => fingerprint)).size < handIns.length &&
    before.daysLate === after.daysLate
  )
    return 'The same files had counted as two attempts.'
  if (before.pointsMax !== after.pointsMax) return 'The lesson’s maximum points were inconsistent.'
  return 'A deadline now includes its whole minute, and late days allow for daylight saving time.'
}
