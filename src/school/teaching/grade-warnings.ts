import type { Attention } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import { toPerson } from '../classes/learners.ts'
import type { ClassGrades } from '../grades/class-grades.ts'
import { hasPassedDeadline } from '../grades/release.ts'
import { awaitsMarks, hasOutdatedMark, sumStandings } from '../grades/totals.ts'
import { findPointsWithoutOverride } from '../regrades/overtaken.ts'
import type { School } from '../school.ts'

/** The revisions of the decisions that gave points by hand before their lesson was regraded. */
async function listRegradedSinceOverride({ db }: School, classId: string): Promise<Set<number>> {
  const rows = await db
    .selectFrom('decisions')
    .select('id')
    .where('class_id', '=', classId)
    .where('points', 'is not', null)
    .where(({ exists, selectFrom }) =>
      exists(
        selectFrom('regrades')
          .select('regrades.id')
          .whereRef('regrades.class_id', '=', 'decisions.class_id')
          .whereRef('regrades.lesson', '=', 'decisions.lesson')
          .whereRef('applied_at', '>=', 'decisions.at'),
      ),
    )
    .execute()
  return new Set(rows.map(({ id }) => id))
}

/** [SC115] What would otherwise leave grades or totals wrong without a word. Each item names at most `most` learners. */
export async function listGradeWarnings(
  school: School,
  classId: string,
  grades: ClassGrades,
  most: number,
): Promise<Attention[]> {
  const [earlier, items] = [await listRegradedSinceOverride(school, classId), [] as Attention[]]
  for (const [i, { blank }] of grades.lessons.entries()) {
    const { lesson, title, due, release } = blank
    const graded = grades.rows.filter(({ standings }) => standings[i]!.points !== null)
    if (graded.length === 0) continue
    const overtaken = (earlier.size === 0 ? [] : graded).filter((row) => {
      const facts = row.facts.get(lesson)
      return earlier.has(facts?.decision.revision ?? 0) && findPointsWithoutOverride(grades, row, i, facts) !== null
    })
    if (overtaken.length > 0)
      items.push({
        kind: 'overtaken',
        lesson,
        text: `In “${title}”, overrides keep ${plural(overtaken.length, 'learner')} below the result of a regrade.`,
        learners: overtaken.slice(0, most).map(({ learner }) => toPerson(learner)),
      })
    const unmarked = graded.filter(
      ({ standings, facts }) => awaitsMarks(standings[i]!) || hasOutdatedMark(standings[i]!, facts.get(lesson)),
    ).length
    if (unmarked > 0)
      items.push({
        kind: 'unmarked',
        lesson,
        text: `In “${title}”, the work of ${plural(unmarked, 'learner')} needs marking.`,
      })
    const waitsForRelease = release === 'on-request' || (release === 'deadline' && due === null)
    if (unmarked === 0 && waitsForRelease && (due === null || hasPassedDeadline(due, school.now())))
      items.push({ kind: 'held', lesson, text: `The results of “${title}” are held back, so totals exclude them.` })
  }
  return [...items, ...listUnassigned(grades, school.now())]
}

/** Where some lessons have deadlines, those without one that nobody has touched were probably never assigned. */
function listUnassigned({ lessons, rows }: ClassGrades, now: number): Attention[] {
  if (lessons.every(({ blank }) => blank.due === null)) return []
  const { places } = sumStandings(
    lessons.map(({ blank }) => blank),
    0,
    now,
  )
  const unused = lessons.filter(
    ({ blank }, i) =>
      blank.due === null && places[i] === 'counted' && rows.every(({ facts }) => !facts.has(blank.lesson)),
  )
  if (unused.length === 0) return []
  const which = unused.length === 1 ? `“${unused[0]!.blank.title}” has` : `${unused.length} lessons have`
  return [{ kind: 'no-deadline', text: `${which} no deadline and no hand-ins. Missing work counts as 0 in totals.` }]
}
