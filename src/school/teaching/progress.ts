import type { Cell, ClassProgress, CommonMistake, Person, Stuck, Work } from '../../contract/school-teach.ts'
import { route, type Call } from '../http/route.ts'
import { standingsOf } from '../submissions/standings.ts'
import { learnersOf } from './lookup.ts'
import { OF_RUN, workOfRun, workOfSubmission } from './learner-work.ts'

const MOST_MISTAKES = 10

/** `runs`: how many runs of Check in a row have failed. */
type Latest = Work & { runs: number }
type Failing = Latest & { learner: Person; lesson: string }

/** [SC23] The class at a glance. */
export const PROGRESS_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/progress',
  access: 'instructor',
  async handle(call): Promise<ClassProgress> {
    const { school, inClass } = call
    const [standings, latestOf] = [await standingsOf(school, inClass.id), await latestWorks(call)]
    const failing: Failing[] = []
    const learners = (await learnersOf(call)).map((learner) => {
      const cells: Record<string, Cell> = {}
      for (const { lesson, points, pointsMax, isLate, isExcused, isOverridden } of standings(learner.id)) {
        const work = latestOf(learner.id, lesson)
        if (work === undefined && points === null && !isExcused) continue
        const passes = work ? work.failed.length === 0 : null
        cells[lesson] = { points, pointsMax, isLate, isExcused, isOverridden, passes }
        // Whoever has full points may break their code as they like, and a sitting is over once it is handed in.
        const isSettled = isExcused || (points ?? -1) >= pointsMax || school.course.lessons.get(lesson)!.lesson.sitting
        if (passes === false && !isSettled) failing.push({ ...work!, learner, lesson })
      }
      return { ...learner, cells }
    })
    return { learners, stuck: stuckAmong(failing), mistakes: mistakesAmong(failing) }
  },
})

/** Returns each learner's latest work in each lesson, whether it was handed in or only checked. */
async function latestWorks({ school: { db }, inClass }: Call<'instructor'>) {
  const runs = await db
    .selectFrom('check_runs')
    .select([...OF_RUN, 'user_id', 'lesson', 'failed_runs'])
    .where('class_id', '=', inClass.id)
    .execute()
  const submissions = await db
    .selectFrom('submissions')
    .distinctOn(['user_id', 'lesson'])
    .select(['id', 'at', 'grade', 'user_id', 'lesson'])
    .where('class_id', '=', inClass.id)
    .where('key', 'is not', null)
    .orderBy('user_id')
    .orderBy('lesson')
    .orderBy('at', 'desc')
    .execute()
  const latest = new Map<string, Latest>()
  for (const run of runs) latest.set(`${run.user_id} ${run.lesson}`, { ...workOfRun(run), runs: run.failed_runs })
  for (const submission of submissions) {
    const cell = `${submission.user_id} ${submission.lesson}`
    const { at = 0, runs: failedRuns = 0 } = latest.get(cell) ?? {}
    if (submission.at.getTime() >= at) latest.set(cell, { ...workOfSubmission(submission), runs: failedRuns })
  }
  return (user: string, lesson: string): Latest | undefined => latest.get(`${user} ${lesson}`)
}

/** Those who have tried most often come first. */
const stuckAmong = (failing: readonly Failing[]): Stuck[] =>
  failing
    .map(({ learner, lesson, id, at, failed, runs }) => ({ learner, lesson, work: id, at, check: failed[0]!, runs }))
    .sort((a, b) => b.runs - a.runs || b.at - a.at)

/** A check gives different hints for different mistakes, as in the report of `faultline grade`. */
function mistakesAmong(failing: readonly Failing[]): CommonMistake[] {
  const all = failing.flatMap(({ learner, lesson, failed }) => failed.map((check) => ({ learner, lesson, ...check })))
  return [...Map.groupBy(all, ({ lesson, title, hint }) => JSON.stringify([lesson, title, hint])).values()]
    .map((same) => {
      const { lesson, title, hint } = same[0]!
      return { lesson, title, hint, learners: [...new Set(same.map(({ learner }) => learner))] }
    })
    .sort((a, b) => b.learners.length - a.learners.length)
    .slice(0, MOST_MISTAKES)
}
