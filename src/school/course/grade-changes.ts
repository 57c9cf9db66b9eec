import type { EventKind, Person } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { tryOut } from '../database/try-out.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { recordEvents, type ClassEvent } from '../grades/events.ts'
import { recordGroupWork } from '../groups/course.ts'
import { queueScores } from '../lti/score-queue.ts'
import type { School } from '../school.ts'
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

type Pair = readonly [SyllabusEntry, SyllabusEntry]

export const changesGroupWork = ([old, next]: Pair): boolean => !old.scheme?.isGroupWork !== !next.scheme?.isGroupWork

/** [SC8] Returns the grades of a class that change if each first entry is replaced by the second. `between` is the rest of that change. */
async function computeGradeChanges(
  db: Db,
  classId: string,
  pairs: readonly Pair[],
  between?: () => Promise<void>,
): Promise<GradeChange[]> {
  const { rows } = await computeClassGrades(
    db,
    classId,
    pairs.map(([old]) => old),
  )
  await between?.()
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

/** The same for a change of the course. [SC120] The database has to know what is group work, so that is tried out. */
export function previewGradeChanges(school: School, classId: string, pairs: readonly Pair[]): Promise<GradeChange[]> {
  if (!pairs.some(changesGroupWork)) return computeGradeChanges(school.db, classId, pairs)
  const entries = pairs.map(([old, next]) => ({ ...next, id: old.id }))
  return tryOut(school, (db) =>
    computeGradeChanges(db, classId, pairs, () => recordGroupWork(db, school.course, entries)),
  )
}

/** Adds the changes to their classes' histories, and sends the new scores to learning platforms. `db` is a transaction. */
export async function recordGradeChanges(
  school: School,
  db: Db,
  kind: EventKind,
  grades: readonly GradeChange[],
): Promise<void> {
  const events = grades.map((one): ClassEvent => ({
    class_id: one.classId,
    user_id: one.learner.id,
    lesson: one.lesson,
    kind,
    text: `The grade went ${changeText(one)}.`,
    reason: one.why,
  }))
  await recordEvents(db, school.now(), events)
  for (const { classId, lesson } of new Map(grades.map((one) => [`${one.classId} ${one.lesson}`, one])).values())
    await queueScores(school, db, { classId, lesson })
}
