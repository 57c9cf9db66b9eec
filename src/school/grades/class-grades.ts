import { hash } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { NO_ACCOMMODATION } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { listClassLearners, type Learner } from '../classes/learners.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'
import { NO_FACTS, readFacts, type LearnerFacts } from './facts.ts'
import { LearnerCache } from './learner-cache.ts'
import { loadClassRules, type LessonRules } from './class-policies.ts'
import { computeStanding } from './standing.ts'
import { matchYamlDecisions, type YamlDecisions } from './written-decisions.ts'

/** The grades of a whole class. Each row has a standing for each lesson, in the same order. */
export interface ClassGrades {
  lessons: { entry: SyllabusEntry; policy: LessonRules; blank: LessonStanding }[]
  rows: { learner: Learner; facts: LearnerFacts; standings: LessonStanding[] }[]
  written: YamlDecisions
}

export const cachedFacts = new LearnerCache(readFacts)

/** A learner's latest standings, and the other arguments from which they followed. */
const latest = new WeakMap<LearnerFacts, { rules: readonly string[]; about: string[]; standings: LessonStanding[] }>()
/** Other requests get a turn after so many standings have been worked out. */
const AT_A_TIME = 1000

/** [SC60] Works out only the grades whose facts or rules have changed since the last call. `only`: in place of its learners. */
export async function computeClassGrades(
  db: Db,
  classId: string,
  entries: Iterable<SyllabusEntry>,
  only?: readonly Learner[],
): Promise<ClassGrades> {
  const [learners, policyFor] = await Promise.all([only ?? listClassLearners(db, classId), loadClassRules(db, classId)])
  const factsOf = await cachedFacts.get(
    db,
    classId,
    learners.map(({ id, gradesRevision }) => [id, gradesRevision] as const),
  )
  const lessons = [...entries].map((entry) => {
    const policy = policyFor(entry)
    return { entry, policy, blank: computeStanding(entry, policy, NO_FACTS, {}, NO_ACCOMMODATION) }
  })
  // Digests are short, and each is compared once for every learner.
  const rules = lessons.map(({ entry, policy, blank }) =>
    hash('sha256', JSON.stringify([blank, policy.timeZone, policy.rubric, policy.shownUntil, entry.checks]), 'base64'),
  )
  const written = matchYamlDecisions(
    lessons.map(({ entry }) => entry),
    learners,
  )
  let worked = 0
  const rows: ClassGrades['rows'] = []
  for (const learner of learners) {
    const [facts, about] = [factsOf(learner.id), [] as string[]]
    const known = latest.get(facts)
    const isUsual = learner.accommodation === NO_ACCOMMODATION
    const standings = lessons.map(({ entry, policy, blank }, i) => {
      const said = written.about(learner.id, entry.id)
      about.push(entry.named.length === 0 ? '{}' : JSON.stringify(said))
      if (known && known.rules[i] === rules[i] && known.about[i] === about[i]) return known.standings[i]!
      const own = facts.get(entry.id)
      if (own === undefined && about[i] === '{}' && isUsual) return blank
      worked++
      return computeStanding(entry, policy, own ?? NO_FACTS, said, learner.accommodation)
    })
    latest.set(facts, { rules, about, standings })
    rows.push({ learner, facts, standings })
    if (worked < AT_A_TIME) continue
    worked = 0
    await nextTurn()
  }
  return { lessons, rows, written }
}
