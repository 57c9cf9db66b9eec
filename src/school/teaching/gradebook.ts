import type { RosterEntry } from '../../contract/school-teach.ts'
import { csvIn, type Cell } from '../../grading/csv.ts'
import { notJoined } from '../classes/roster.ts'
import { runningSittings } from '../exams/running.ts'
import { gradedColumns, gradesOf, totalOf, type ClassGrades } from '../grades/class-grades.ts'
import { route } from '../http/route.ts'

/**
 * [SC26] A row for each learner, and a column for each lesson in which anybody has a grade or an excuse. `sitting` has
 * the titles of the exams that are running, by account.
 */
function tableOf(grades: ClassGrades, absent: readonly RosterEntry[], sitting: ReadonlyMap<string, string>): Cell[][] {
  const { lessons, rows } = grades
  const columns = gradedColumns(grades)
  const hasRoster = absent.length > 0 || rows.some(({ learner }) => learner.entry !== null)
  const isWaiting = rows.some(({ standings }) => standings.some(({ waiting }) => waiting > 0))
  // These come last, so that the other columns keep their places.
  const extra = (
    entry: Pick<RosterEntry, 'studentNumber' | 'email'> | null,
    waiting: string,
    exams: string,
  ): Cell[] => [
    ...(hasRoster ? [entry?.studentNumber ?? '', entry?.email ?? ''] : []),
    ...(isWaiting ? [waiting] : []),
    ...(sitting.size > 0 ? [exams] : []),
  ]
  const head = [
    'Name',
    'Account',
    ...columns.map((i) => `${lessons[i]!.entry.title} (${lessons[i]!.entry.pointsMax})`),
    'Total',
    'Out of',
    ...extra({ studentNumber: 'Student number', email: 'Email' }, 'Waiting for the grader', 'Still sitting'),
  ]
  const blank = lessons.map((lesson) => lesson.blank)
  const people = [
    ...rows,
    ...absent.map((entry) => ({ learner: { id: '', name: entry.name, entry }, standings: blank })),
  ]
  const body = people.map(({ learner: { id, name, entry }, standings }) => {
    const { total, outOf } = totalOf(standings, columns)
    const waiting = standings.flatMap((one) => (one.waiting > 0 ? [one.title] : []))
    const cells = columns.map((i) => (standings[i]!.isExcused ? 'EX' : (standings[i]!.points ?? '')))
    return [name, id, ...cells, total, outOf, ...extra(entry, waiting.join('; '), sitting.get(id) ?? '')]
  })
  return [head, ...body]
}

export const GRADEBOOK_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/gradebook.csv',
  access: 'staff',
  async handle({ school, inClass: { id } }) {
    const { db, syllabus } = school
    const sitting = new Map(
      [...Map.groupBy(await runningSittings(school, id), ({ user_id }) => user_id)].map(([user, own]) => [
        user,
        own.map(({ lesson }) => syllabus.get(lesson)?.title ?? lesson).join('; '),
      ]),
    )
    const table = tableOf(await gradesOf(db, id, syllabus.values()), await notJoined(db, id), sitting)
    return new Response(csvIn({ separator: ',', marked: true, decimal: '.' }, table), {
      headers: { 'content-type': 'text/csv; charset=utf-8' },
    })
  },
})
