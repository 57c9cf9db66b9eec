import { isDefenceId } from '../../contract/school-defences.ts'
import {
  LATEST_RUN,
  type Cell,
  type CommonMistake,
  type Person,
  type StuckLearner,
  type Work,
} from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { toPerson } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades, type ClassGrades } from '../grades/class-grades.ts'
import type { Facts } from '../grades/facts.ts'
import { LearnerCache } from '../grades/learner-cache.ts'
import { hasFullPoints } from '../grades/standing.ts'
import { awaitsMarks, hasOutdatedMark } from '../grades/totals.ts'
import type { School } from '../school.ts'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'

const MAX_MISTAKES = 10

/** A learner's latest work in a lesson. `runs`: how many runs of Check in a row have failed. */
type Latest = Pick<Work, 'id' | 'at' | 'failed'> & { runs: number }
interface Failing {
  work: Latest
  learner: Person
  lesson: string
}

/** A learner's latest run of Check, by lesson. */
export type LearnerRuns = ReadonlyMap<string, Latest>

export const cachedRuns = new LearnerCache<LearnerRuns>(async (db: Db, classId, users) => {
  const all = new Map(users.map((user) => [user, new Map<string, Latest>()]))
  const runs = db
    .selectFrom('check_runs')
    .select(['user_id', 'lesson', 'at', 'failed', 'failed_runs'])
    .where('class_id', '=', classId)
    .where('user_id', 'in', users)
  for (const { user_id, lesson, at, failed, failed_runs } of await fetchRowsAsJson(db, runs))
    all.get(user_id)!.set(lesson, { id: LATEST_RUN, at: Date.parse(at), failed, runs: failed_runs })
  return all
})

/** A class's grades, and each learner's latest work in each lesson, whether it was handed in or only checked. */
export interface LiveClass extends ClassGrades {
  latestOf(row: ClassGrades['rows'][number], lesson: string): Latest | undefined
}

export async function loadLiveClass({ db, syllabus }: School, classId: string): Promise<LiveClass> {
  const grades = await computeClassGrades(db, classId, syllabus.values())
  const runsOf = await cachedRuns.get(
    db,
    classId,
    grades.rows.map(({ learner }) => [learner.id, learner.runsRevision] as const),
  )
  return {
    ...grades,
    latestOf: ({ learner, facts }, lesson) => later(runsOf(learner.id).get(lesson), facts.get(lesson)),
  }
}

function later(run: Latest | undefined, facts: Facts | undefined): Latest | undefined {
  const handIn = facts?.handIns.findLast(({ summary }) => summary !== null)
  if (handIn === undefined || handIn.at < (run?.at ?? 0)) return run
  return { id: handIn.id, at: handIn.at, failed: facts!.failed, runs: run?.runs ?? 0 }
}

/** By lesson, and only where there is something to show. */
export function buildProgressCells({ latestOf }: LiveClass, row: ClassGrades['rows'][number]): Record<string, Cell> {
  const cells: Record<string, Cell> = {}
  for (const standing of row.standings) {
    const { lesson, points, pointsMax, isLate, isExcused, isOverridden, waiting, doubt } = standing
    const work = latestOf(row, lesson)
    if (work === undefined && points === null && !isExcused && waiting === 0) continue
    const passes = work ? work.failed.length === 0 : null
    cells[lesson] = { points, pointsMax, isLate, isExcused, isOverridden, waiting, doubt, passes }
    if (awaitsMarks(standing) || hasOutdatedMark(standing, row.facts.get(lesson))) cells[lesson].isUnmarked = true
  }
  return cells
}

/** The learner's latest run of Check passes, but they have no grade or excuse, and have handed in nothing. */
export function hasPassedOnly({ latestOf }: LiveClass, row: ClassGrades['rows'][number], own: LessonStanding): boolean {
  if (own.points !== null || own.isExcused || row.facts.get(own.lesson)?.handIns.length) return false
  return latestOf(row, own.lesson)?.failed.length === 0
}

/** [SC23] The latest works that fail a check. */
export function listFailingWork({ course }: School, { rows, latestOf }: LiveClass): Failing[] {
  // Whoever has full points may break their code as they like, and a sitting is over once it is handed in.
  const isSettled = (own: LessonStanding): boolean =>
    own.isRetired ||
    own.isExcused ||
    hasFullPoints(own) ||
    isDefenceId(own.lesson) ||
    course.lessons.get(own.lesson)!.lesson.sitting !== undefined
  const failing: Failing[] = []
  for (const row of rows) {
    const learner = toPerson(row.learner)
    for (const standing of row.standings) {
      const work = isSettled(standing) ? undefined : latestOf(row, standing.lesson)
      if (work?.failed.length) failing.push({ work, learner, lesson: standing.lesson })
    }
  }
  return failing
}

/** Those who have tried most often come first. */
export const listStuckLearners = (failing: readonly Failing[], most = Infinity): StuckLearner[] =>
  failing
    .toSorted((a, b) => b.work.runs - a.work.runs || b.work.at - a.work.at)
    .slice(0, most)
    .map(({ learner, lesson, work: { id, at, failed, runs } }) => ({
      learner,
      lesson,
      work: id,
      at,
      check: failed[0]!,
      runs,
    }))

/** A check gives different hints for different mistakes, as in the report of `faultline grade`. */
export function groupCommonMistakes(failing: readonly Failing[]): CommonMistake[] {
  const [mistakes, byTitle] = [[] as CommonMistake[], new Map<string, CommonMistake[]>()]
  for (const { learner, lesson, work } of failing)
    for (const { title, hint } of work.failed) {
      const alike = byTitle.get(title) ?? byTitle.set(title, []).get(title)!
      const known = alike.find((one) => one.lesson === lesson && one.hint === hint)
      if (known === undefined) {
        const first = { lesson, title, hint, learners: [learner] }
        for (const list of [alike, mistakes]) list.push(first)
      } else if (known.learners.at(-1) !== learner) known.learners.push(learner)
    }
  return mistakes.sort((a, b) => b.learners.length - a.learners.length).slice(0, MAX_MISTAKES)
}
