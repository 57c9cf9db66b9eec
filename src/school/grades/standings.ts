import { NO_ACCOMMODATION } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { listClassLearners } from '../classes/learners.ts'
import type { SyllabusEntry, YamlDecision } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import { NO_FACTS, readFacts, type Facts } from './facts.ts'
import { loadClassRules } from './class-policies.ts'
import { computeStanding } from './standing.ts'
import { matchYamlDecisions } from './written-decisions.ts'

/** One member's grade in one lesson, with the facts from which it follows. */
export interface ExplainedStanding {
  standing: LessonStanding
  facts: Facts
  written: YamlDecision
  /** The zone in which late days are counted. */
  timeZone: string | null
}

type Source = Pick<School, 'db' | 'syllabus'>

async function explain(
  db: Db,
  classId: string,
  user: string,
  lessons: readonly SyllabusEntry[],
): Promise<ExplainedStanding[]> {
  const policyFor = await loadClassRules(db, classId)
  const own = (await readFacts(db, classId, [user], lessons.length === 1 ? lessons[0]!.id : undefined)).get(user)!
  const namesAnybody = lessons.some(({ named }) => named.length > 0)
  const { about } = matchYamlDecisions(lessons, namesAnybody ? await listClassLearners(db, classId) : [])
  const member = db.selectFrom('members').select('accommodation').where('class_id', '=', classId)
  const accommodation = (await member.where('user_id', '=', user).executeTakeFirst())?.accommodation ?? NO_ACCOMMODATION
  return lessons.map((lesson) => {
    const [facts, written] = [own.get(lesson.id) ?? NO_FACTS, about(user, lesson.id)]
    const policy = policyFor(lesson)
    return {
      standing: computeStanding(lesson, policy, facts, written, accommodation),
      facts,
      written,
      timeZone: policy.timeZone,
    }
  })
}

/** [SC4] A member's grades in every lesson of the course, and in those that have left it but still count for them. */
export async function listExplainedStandings(
  { db, syllabus }: Source,
  classId: string,
  user: string,
): Promise<ExplainedStanding[]> {
  const all = await explain(db, classId, user, [...syllabus.values()])
  return all.filter(
    ({ standing: own }) => !own.isOptional || own.points !== null || own.waiting > 0 || own.doubt !== '',
  )
}

export const listMemberStandings = async (source: Source, classId: string, user: string): Promise<LessonStanding[]> =>
  (await listExplainedStandings(source, classId, user)).map(({ standing }) => standing)

/** The lesson must be in the syllabus. Within a transaction, give that as `db`. */
export const loadExplainedStanding = async (
  { db, syllabus }: Source,
  classId: string,
  user: string,
  lesson: string,
): Promise<ExplainedStanding> => (await explain(db, classId, user, [syllabus.get(lesson)!]))[0]!
