import type { Selectable } from 'kysely'
import { DEFAULT_SCHEME, type LessonScheme } from '../../contract/scheme.ts'
import type { Rubric } from '../../contract/school-marking.ts'
import type { ClassPolicies, Policy } from '../../contract/school-teach.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db, Tables } from '../database/tables.ts'
import { getDefaultAttempts, getDefaultRelease } from './default-rules.ts'

export const rowToPolicy = (row: Selectable<Tables['policies']>): Policy => ({
  opens: row.opens?.getTime() ?? null,
  due: row.due?.getTime() ?? null,
  timeZone: row.time_zone,
  late: row.late,
  penaltyPerDay: row.penalty_per_day,
  attempts: row.attempts,
  extraMinutes: row.extra_minutes,
})

/** `row`: the class's latest rule for the lesson. */
const isLimitUnchosen = (
  entry: SyllabusEntry,
  row?: { is_withdrawn: boolean; has_default_attempts: boolean },
): boolean => (row === undefined || row.is_withdrawn ? entry.policy.attempts === null : row.has_default_attempts)

export type PolicyLookup = (lesson: SyllabusEntry) => ClassPolicies[string]

/** Returns a class's rules by lesson. Where its instructors have set none, those of grading.yaml apply. */
export async function loadClassPolicies(db: Db, classId: string): Promise<PolicyLookup> {
  const all = db.selectFrom('policies').distinctOn('lesson').selectAll().where('class_id', '=', classId)
  const latest = new Map((await all.orderBy('lesson').orderBy('id', 'desc').execute()).map((row) => [row.lesson, row]))
  return (entry) => {
    const row = latest.get(entry.id)
    const isOwn = row !== undefined && !row.is_withdrawn
    const policy = isOwn ? rowToPolicy(row) : entry.policy
    const attempts = isLimitUnchosen(entry, row) ? getDefaultAttempts(entry) : policy.attempts
    return { ...policy, attempts, isOwn, revision: row?.id ?? 0 }
  }
}

/** [SC174] Whether a class's limit on attempts is still the one that nobody has chosen. */
export async function hasDefaultAttempts(db: Db, classId: string, entry: SyllabusEntry): Promise<boolean> {
  const row = await db
    .selectFrom('policies')
    .select(['is_withdrawn', 'has_default_attempts'])
    .where((is) => is.and({ class_id: classId, lesson: entry.id }))
    .orderBy('id', 'desc')
    .executeTakeFirst()
  return isLimitUnchosen(entry, row)
}

/** All that a class has decided about a lesson, and that its grades depend on. */
export interface LessonRules extends Policy {
  scheme: LessonScheme
  rubric: Rubric | null
  /** [SC175] As in the table `classes`, unless somebody has chosen when results are released. */
  shownUntil: number | null
}

export async function loadClassRules(db: Db, classId: string): Promise<(lesson: SyllabusEntry) => LessonRules> {
  const policyFor = await loadClassPolicies(db, classId)
  const schemes = await db.selectFrom('lesson_schemes').selectAll().where('class_id', '=', classId).execute()
  const all = db.selectFrom('rubrics').distinctOn('lesson').select(['lesson', 'rubric']).where('class_id', '=', classId)
  const rubrics = await all.orderBy('lesson').orderBy('id', 'desc').execute()
  const inClass = await db.selectFrom('classes').select('shown_until').where('id', '=', classId).executeTakeFirst()
  return (entry) => {
    const policy = policyFor(entry)
    const chosen = { ...entry.scheme, ...schemes.find(({ lesson }) => lesson === entry.id)?.scheme }
    return {
      ...policy,
      scheme: { ...DEFAULT_SCHEME, release: getDefaultRelease(entry, policy.due), ...chosen },
      rubric: rubrics.find(({ lesson }) => lesson === entry.id)?.rubric ?? null,
      shownUntil: chosen.release === undefined ? (inClass?.shown_until?.getTime() ?? null) : null,
    }
  }
}
