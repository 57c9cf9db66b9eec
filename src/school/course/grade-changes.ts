import type { Person } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import type { SyllabusEntry } from './syllabus-entry.ts'

type Figure = Pick<LessonStanding, 'points' | 'pointsMax' | 'isExcused'>

export interface GradeChange {
  classId: string
  learner: Person
  lesson: string
  before: Figure
  after: Figure
  why: string
}

const figureText = ({ points, pointsMax, isExcused }: Figure): string =>
  isExcused ? 'excused' : points === null ? 'no grade' : `${points} of ${pointsMax}`

export const changeText = ({ before, after }: Pick<GradeChange, 'before' | 'after'>): string =>
  `from ${figureText(before)} to ${figureText(after)}`

/** [SC8] Returns the grades of a class that change if each first entry is replaced by the second. */
export async function computeGradeChanges(
  db: Db,
  classId: string,
  pairs: readonly (readonly [SyllabusEntry, SyllabusEntry])[],
): Promise<GradeChange[]> {
  const { rows } = await computeClassGrades(
    db,
    classId,
    pairs.map(([old]) => old),
  )
  // A renamed lesson's facts still have its former id.
  const later = await computeClassGrades(
    db,
    classId,
    pairs.map(([old, next]) => ({ ...next, id: old.id })),
  )
  const byId = new Map(later.rows.map(({ learner, standings }) => [learner.id, standings]))
  return rows.flatMap(({ learner, standings }) =>
    standings.flatMap((before, i) => {
      const after = byId.get(learner.id)?.[i] ?? before
      if (figureText(before) === figureText(after)) return []
      const why = before.pointsMax === after.pointsMax ? 'grading.yaml has changed.' : 'The lesson has a new maximum.'
      return [{ classId, learner, lesson: pairs[i]![1].id, before, after, why }]
    }),
  )
}
