import type { ExceptionEffect, LessonResult } from '../../contract/school-actions.ts'
import type { Person } from '../../contract/school-teach.ts'
import { changeText } from '../course/grade-changes.ts'
import { pairStandings } from './effect.ts'
import type { Outcome } from './perform.ts'

/** For an exception that concerns the learner whom the path names as `:user`. */
export async function listMovedDeadlines(
  { params }: { params: Record<string, string> },
  _db: unknown,
  outcome: Outcome,
): Promise<Pick<ExceptionEffect, 'deadlines'>> {
  const rowIn = (side: 'before' | 'after') => outcome[side][0]!.rows.get(params['user']!)
  const deadlines = pairStandings({ before: rowIn('before'), after: rowIn('after') }).flatMap(({ before, after }) =>
    before?.due == null || after?.due == null || before.due === after.due
      ? []
      : { lesson: after.lesson, title: after.title, before: before.due, after: after.due },
  )
  return { deadlines }
}

const figureOf = (result: LessonResult | null) => result ?? { points: null, pointsMax: 0, isExcused: false }

/** The grades in one lesson whose figure has changed. `text`: such as “from 7 of 10 to 14 of 20”. */
export const listChangedFigures = ({ learners }: Outcome, lesson: string): { learner: Person; text: string }[] =>
  learners.flatMap(({ learner, lessons }) => {
    const change = lessons.find((one) => one.lesson === lesson)
    if (change === undefined) return []
    const [before, after] = [figureOf(change.before), figureOf(change.after)]
    const isSame = before.points === after.points && (after.points === null || before.pointsMax === after.pointsMax)
    return isSame ? [] : { learner, text: changeText({ before, after }) }
  })
