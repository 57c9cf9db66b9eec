import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Policy } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { round } from '../../grading/best-attempt.ts'
import { learnersOf, type Learner } from '../classes/learners.ts'
import type { SyllabusEntry, Written } from '../course/entry.ts'
import type { Db } from '../database/tables.ts'
import { NO_FACTS, readFacts, type Facts, type LearnerFacts } from './facts.ts'
import { cachePerLearner } from './learner-cache.ts'
import { policiesOf, writtenDecisions, type WrittenDecisions } from './rules.ts'
import { standingFrom } from './standing.ts'

/** The grades of a whole class. Each row has a standing for each lesson, in the same order. */
export interface ClassGrades {
  lessons: { entry: SyllabusEntry; policy: Policy; blank: LessonStanding }[]
  rows: { learner: Learner; facts: LearnerFacts; standings: LessonStanding[] }[]
  written: WrittenDecisions
}

const cachedFacts = cachePerLearner(readFacts)

/** The latest standing of each cell, and the other arguments from which it followed. */
const standings = new WeakMap<Facts, { rules: string; written: string; standing: LessonStanding }>()
/** Other requests get a turn after so many standings have been worked out. */
const AT_A_TIME = 1000

/** [SC60] Works out only the grades whose facts or rules have changed since the last call. */
export async function gradesOf(db: Db, classId: string, entries: Iterable<SyllabusEntry>): Promise<ClassGrades> {
  const [learners, policyFor] = await Promise.all([learnersOf(db, classId), policiesOf(db, classId)])
  const factsOf = await cachedFacts(
    db,
    classId,
    learners.map(({ id, gradesRevision }) => [id, gradesRevision] as const),
  )
  const lessons = [...entries].map((entry) => {
    const policy = policyFor(entry)
    const blank = standingFrom(entry, policy, NO_FACTS, {})
    return { entry, policy, blank, rules: JSON.stringify([blank, policy.timeZone, entry.checks]) }
  })
  const written = writtenDecisions(
    lessons.map(({ entry }) => entry),
    learners,
  )
  let worked = 0
  const standingOf = ({ entry, policy, blank, rules }: (typeof lessons)[number], facts: Facts, own: Written) => {
    const about = entry.named.length === 0 ? '{}' : JSON.stringify(own)
    if (facts === NO_FACTS) return about === '{}' ? blank : standingFrom(entry, policy, facts, own)
    const known = standings.get(facts)
    if (known?.rules === rules && known.written === about) return known.standing
    const standing = standingFrom(entry, policy, facts, own)
    standings.set(facts, { rules, written: about, standing })
    worked++
    return standing
  }
  const rows: ClassGrades['rows'] = []
  for (const learner of learners) {
    const facts = factsOf(learner.id)
    const own = lessons.map((lesson) =>
      standingOf(lesson, facts.get(lesson.entry.id) ?? NO_FACTS, written.about(learner.id, lesson.entry.id)),
    )
    rows.push({ learner, facts, standings: own })
    if (worked < AT_A_TIME) continue
    worked = 0
    await nextTurn()
  }
  return { lessons, rows, written }
}

/** [SC26] The places of the lessons that count for totals: those in which anybody has a grade or an excuse. */
export const gradedColumns = ({ lessons, rows }: ClassGrades): number[] =>
  [...lessons.keys()].filter((i) => rows.some(({ standings: own }) => own[i]!.points !== null || own[i]!.isExcused))

export function totalOf(own: readonly LessonStanding[], columns: readonly number[]): { total: number; outOf: number } {
  let [total, outOf] = [0, 0]
  for (const { points, pointsMax, isExcused } of columns.map((i) => own[i]!)) {
    total += points ?? 0
    outOf += isExcused ? 0 : pointsMax
  }
  return { total: round(total), outOf: round(outOf) }
}
