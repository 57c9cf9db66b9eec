import { round } from '../../grading/best-attempt.ts'
import { csvIn } from '../../grading/csv.ts'
import { route } from '../http/route.ts'
import { standingsOf } from '../submissions/standings.ts'
import { learnersOf } from './lookup.ts'

const sum = (numbers: readonly number[]): number => round(numbers.reduce((all, one) => all + one, 0))

/** [SC26] A row for each learner, and a column for each lesson in which anybody has a grade or an excuse. */
export const GRADEBOOK_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/gradebook.csv',
  access: 'instructor',
  async handle(call) {
    const standings = await standingsOf(call.school, call.inClass.id)
    const learners = (await learnersOf(call)).map((learner) => ({ ...learner, own: standings(learner.id) }))
    const columns = [...call.school.course.lessons.values()].flatMap(({ lesson: { title } }, i) => {
      const graded = learners.map(({ own }) => own[i]!).filter(({ points, isExcused }) => points !== null || isExcused)
      const most = graded.reduce((max, { pointsMax }) => Math.max(max, pointsMax), 0)
      return graded.length === 0 ? [] : [{ i, title, most }]
    })
    const rows = learners.map(({ id, name, own }) => [
      name,
      id,
      ...columns.map(({ i }) => (own[i]!.isExcused ? 'EX' : (own[i]!.points ?? ''))),
      sum(columns.map(({ i }) => own[i]!.points ?? 0)),
      sum(columns.map(({ i, most }) => (own[i]!.isExcused ? 0 : most))),
    ])
    const head = ['Name', 'Account', ...columns.map(({ title, most }) => `${title} (${most})`), 'Total', 'Out of']
    return new Response(csvIn({ separator: ',', marked: true, decimal: '.' }, [head, ...rows]), {
      headers: { 'content-type': 'text/csv; charset=utf-8' },
    })
  },
})
