import type { Selectable } from 'kysely'
import { DEFAULT_SCHEME, type LessonScheme } from '../../contract/scheme.ts'
import type { Rubric } from '../../contract/school-marking.ts'
import type { ClassPolicies, Policy } from '../../contract/school-teach.ts'
import { createPersonLookup } from '../../grading/roster/match-names.ts'
import type { Learner } from '../classes/learners.ts'
import type { SyllabusEntry, YamlDecision } from '../course/syllabus-entry.ts'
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

export type PolicyLookup = (lesson: SyllabusEntry) => ClassPolicies[string]

/** Returns a class's rules by lesson. Where its instructors have set none, those of grading.yaml apply. */
export async function loadClassPolicies(db: Db, classId: string): Promise<PolicyLookup> {
  const all = db.selectFrom('policies').distinctOn('lesson').selectAll().where('class_id', '=', classId)
  const latest = new Map((await all.orderBy('lesson').orderBy('id', 'desc').execute()).map((row) => [row.lesson, row]))
  return (entry) => {
    const row = latest.get(entry.id)
    const isOwn = row !== undefined && !row.is_withdrawn
    const policy = isOwn ? rowToPolicy(row) : entry.policy
    const isDefault = isOwn ? row.has_default_attempts : policy.attempts === null
    return { ...policy, ...(isDefault && { attempts: getDefaultAttempts(entry) }), isOwn, revision: row?.id ?? 0 }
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
  return row === undefined || row.is_withdrawn ? entry.policy.attempts === null : row.has_default_attempts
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

export interface YamlDecisions {
  about(user: string, lesson: string): YamlDecision
  /** The lines that have no effect in this class. `isSelfChosen`: it fits only a name that a learner has chosen. */
  unused: { lesson: string; name: string; why: string; isSelfChosen?: true }[]
}

const NOTHING: YamlDecision = {}

/** [SC178] Anybody can give their account a classmate's name, so only a name that somebody else has vouched for counts. */
const toNamedPerson = ({ id, name, entry, isNameConfirmed }: Learner) => ({
  id,
  name: entry?.name ?? (isNameConfirmed ? name : ''),
  ids: [id, entry?.studentNumber ?? '', entry?.email ?? ''],
})

/** The learners as grading.yaml would find them if the names that they have chosen counted, as they did in release 1.1. */
export const withNamesConfirmed = (learners: readonly Learner[]): Learner[] =>
  learners.map((one) => ({ ...one, isNameConfirmed: true }))

/** [SC178] Returns a function that says whether a name in grading.yaml fits one that a learner has chosen. */
function createSelfChosenTest(learners: readonly Learner[]): (name: string) => boolean {
  const selfNamed = learners.filter(({ entry, isNameConfirmed }) => entry === null && !isNameConfirmed)
  const find = createPersonLookup(withNamesConfirmed(selfNamed).map(toNamedPerson))
  return (name) => find(name).length > 0
}

const SELF_CHOSEN = 'a learner has chosen that name, so confirm it or give them their place under People'

/** [SC4] Finds the learners whom grading.yaml names, in the way that `faultline grade` does. */
export function matchYamlDecisions(lessons: readonly SyllabusEntry[], learners: readonly Learner[]): YamlDecisions {
  const [byCell, unused] = [new Map<string, YamlDecision>(), [] as YamlDecisions['unused']]
  const naming = lessons.filter(({ named }) => named.length > 0)
  const people = naming.length === 0 ? [] : learners
  const [find, isSelfChosen] = [createPersonLookup(people.map(toNamedPerson)), createSelfChosenTest(people)]
  for (const { id: lesson, named } of naming)
    for (const [name, written] of named) {
      const found = find(name)
      const cell = `${found[0]?.id} ${lesson}`
      const before = byCell.get(cell) ?? NOTHING
      if (found.length === 0 && isSelfChosen(name)) unused.push({ lesson, name, why: SELF_CHOSEN, isSelfChosen: true })
      else if (found.length === 0)
        unused.push({ lesson, name, why: 'nobody in this class has that name, number or address' })
      else if (found.length > 1) unused.push({ lesson, name, why: `it could mean ${found.length} learners` })
      else if (Object.keys(written).some((key) => key in before))
        unused.push({ lesson, name, why: 'that learner is listed twice' })
      else byCell.set(cell, { ...before, ...written })
    }
  return { about: (user, lesson) => (byCell.size > 0 && byCell.get(`${user} ${lesson}`)) || NOTHING, unused }
}
