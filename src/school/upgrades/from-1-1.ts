import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import type { PlaceInTotal, Total } from '../../contract/scheme.ts'
import { DOUBTS } from '../../contract/school-doubts.ts'
import type { Person } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { listClassLearners } from '../classes/learners.ts'
import { listChanges, listGradeChanges } from '../course/change-report.ts'
import type { CourseChange } from '../course/change.ts'
import { recordGradeChanges, type GradeChange } from '../course/grade-changes.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import { createSyllabus, digestLessonChecks } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { recordEvents } from '../grades/events.ts'
import { loadDropLowest, sumStandings } from '../grades/totals.ts'
import { withNamesConfirmed } from '../grades/written-decisions.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { School } from '../school.ts'
import { noteEarlierDoubts } from './earlier-doubts.ts'
import { sumAsReleased, toReleasedStandings } from './rules-of-1-1.ts'

const NAME = 'from-1.1'

interface TotalChange {
  classId: string
  learner: Person
  before: Total
  after: Total
  why: string
}

/** What today's rules do to the grades of a school that release 1.1 has served. */
export interface Upgrade extends Pick<CourseChange, 'grades' | 'classes'> {
  totals: TotalChange[]
  /** The lessons in which only the default for the files that count has changed, with both digests of their checks. */
  widened: { lesson: string; before: string; after: string }[]
}

function explainGradeChange(before: LessonStanding, after: LessonStanding): string {
  if (after.doubt !== '') return `The grade is in doubt, because ${DOUBTS[after.doubt].why}.`
  const decided = ({ isOverridden, isExcused, due }: LessonStanding) => [isOverridden, isExcused, due]
  const hasSameRules = isDeepStrictEqual(decided(before), decided(after))
  if (hasSameRules && before.best !== after.best && after.attemptsAllowed !== null && after.points! < before.points!)
    return 'Work that was handed in beyond the limit on attempts no longer counts after a regrade.'
  return hasSameRules && (after.marks !== null || before.isLate === after.isLate)
    ? 'The attempt with the most points now counts, with its mark.'
    : 'grading.yaml no longer matches a name that a learner has chosen.'
}

function explainTotalChange(
  standings: readonly LessonStanding[],
  places: readonly PlaceInTotal[],
  hasChangedGrade: boolean,
): string {
  const isIn = (place: PlaceInTotal, fits: (own: LessonStanding) => boolean): boolean =>
    standings.some((own, i) => places[i] === place && fits(own))
  const causes = [
    hasChangedGrade && 'A grade has changed.',
    isIn('doubt', () => true) && 'Work that is in doubt is left out.',
    isIn('counted', ({ due, points }) => due === null && points === null) &&
      'Lessons without a deadline now count for everybody.',
    isIn('held', ({ due, points }) => due !== null && points === null) &&
      'A lesson whose results are now held back is left out.',
    isIn('pending', ({ bonus }) => bonus > 0) && 'A bonus now waits until the work is graded.',
    isIn('practice', ({ isRetired }) => isRetired) && 'A lesson that was withdrawn from all totals stays out of them.',
    isIn('dropped', () => true) && 'The dropped grades are now those that lower the total most.',
  ]
  return causes.filter((cause) => cause !== false).join(' ')
}

/** It had no defaults for secret lessons, and counted a withdrawn lesson again once that had left the course. */
const toReleasedEntry = ({ secret: _secret, ...entry }: SyllabusEntry, hasLeft: boolean): SyllabusEntry =>
  hasLeft && entry.countsFor === 'nobody' ? { ...entry, countsFor: 'those-with-a-grade' } : entry

async function compareClass(school: School, classId: string): Promise<Pick<Upgrade, 'grades' | 'totals'>> {
  const [{ db }, now, dropLowest] = [school, school.now(), await loadDropLowest(school, classId)]
  const entries = [...(await schoolOfClass(school, classId)).syllabus.values()]
  const learners = await listClassLearners(db, classId)
  const released = entries.map((entry) => toReleasedEntry(entry, school.syllabus.get(entry.id)?.isRetired ?? false))
  const then = await computeClassGrades(db, classId, released, withNamesConfirmed(learners))
  const { rows } = await computeClassGrades(db, classId, entries, learners)
  const changes: Pick<Upgrade, 'grades' | 'totals'> = { grades: [], totals: [] }
  for (const [i, { learner, standings }] of rows.entries()) {
    const earlier = toReleasedStandings(then, then.rows[i]!)
    const grades = standings.flatMap((after, j): GradeChange[] => {
      const before = earlier[j]!
      const isSame = before.points === after.points && before.isExcused === after.isExcused
      return isSame
        ? []
        : [{ classId, learner, lesson: after.lesson, before, after, why: explainGradeChange(before, after) }]
    })
    const [before, { places, ...after }] = [
      sumAsReleased(earlier, dropLowest, now),
      sumStandings(standings, dropLowest, now),
    ]
    changes.grades.push(...grades)
    if (!isDeepStrictEqual(before, after))
      changes.totals.push({
        classId,
        learner,
        before,
        after,
        why: explainTotalChange(
          standings,
          places,
          grades.some(({ lesson }) => standings.some((own) => own.lesson === lesson && own.doubt === '')),
        ),
      })
  }
  return changes
}

/** Nobody can change an archived class's scheme, so the lessons that it never took up are kept out of its totals. */
async function setAsideUnusedLessons(school: School, classId: string): Promise<void> {
  const { syllabus } = await schoolOfClass(school, classId)
  const { lessons, rows } = await computeClassGrades(school.db, classId, syllabus.values())
  const unused = lessons.filter(
    ({ blank }, i) =>
      blank.due === null &&
      rows.every(({ standings, facts }) => standings[i]!.points === null && !facts.has(blank.lesson)),
  )
  await sql`
    insert into lesson_schemes (class_id, lesson, scheme)
    select ${classId}::uuid, unnest(${unused.map(({ entry }) => entry.id)}::text[]), '{"counts":"practice"}'
    on conflict (class_id, lesson) do update set scheme = (lesson_schemes.scheme::jsonb || excluded.scheme::jsonb)::json`.execute(
    school.db,
  )
}

function listWidenedLessons({ course }: School, served: readonly SyllabusEntry[]): Upgrade['widened'] {
  return served.flatMap(({ id: lesson, checks: before }) => {
    const graded = course.lessons.get(lesson)
    if (graded === undefined) return []
    const { editable: _editable, locked: _locked, ...narrow } = graded.lesson
    const isSame = digestLessonChecks({ ...graded, lesson: narrow }) === before
    return isSame ? [{ lesson, before, after: digestLessonChecks(graded) }] : []
  })
}

/** Work that changed only files which counted then gets the same result today, and so needs no regrade. */
async function keepResultsCurrent(db: Db, widened: Upgrade['widened']): Promise<void> {
  for (const { lesson, before, after } of widened)
    await sql`
      update submissions one set summary = jsonb_set(summary::jsonb, '{checks}', to_jsonb(${after}::text))::json
      where lesson = ${lesson} and summary->>'checks' = ${before} and grade::text not like '%"uncounted":%' and not exists (
        select from class_lessons where (class_id, lesson) = (one.class_id, one.lesson) and edition_id is not null)`.execute(
      db,
    )
  await sql`update members set grades_revision = gen_random_uuid()`.execute(db)
}

/**
 * [SC137] Returns null unless release 1.1 has served the school last. It compares on the course as it was then, because
 * `change` lists what the present course does. It notes the facts that 1.1 did not, but adds nothing to any history.
 */
export async function planUpgrade(given: School, change: CourseChange): Promise<Upgrade | null> {
  const { db } = given
  if (!(await db.selectFrom('pending_upgrades').select('name').where('name', '=', NAME).executeTakeFirst())) return null
  const [served, present] = [createSyllabus(change.before ?? []), createSyllabus(change.entries)]
  const entries = [...new Set([...served.keys(), ...present.keys()])].map((id): SyllabusEntry => {
    const { secret } = present.get(id) ?? {}
    // A lesson that is only now added to the course was in no total.
    return {
      ...(served.get(id) ?? { ...present.get(id)!, named: [], scheme: { counts: 'practice' } }),
      ...(secret && { secret }),
    }
  })
  const school = { ...given, syllabus: createSyllabus(entries) }
  const archived = await db.selectFrom('classes').select('id').where('is_archived', '=', true).execute()
  for (const { id } of archived) await setAsideUnusedLessons(school, id)
  const all = []
  for (const { id } of change.classes) {
    await db.transaction().execute((trx) => noteEarlierDoubts(school, trx, id))
    all.push(await compareClass(school, id))
  }
  return {
    classes: change.classes,
    widened: listWidenedLessons(given, change.before ?? []),
    grades: all.flatMap(({ grades }) => grades),
    totals: all.flatMap(({ totals }) => totals),
  }
}

const totalText = ({ total, outOf }: Total): string => (outOf === 0 ? 'no total' : `${total} of ${outOf}`)
const describeTotal = ({ before, after }: TotalChange): string => `from ${totalText(before)} to ${totalText(after)}`

/** What to tell whoever starts the school; '' if nothing changes. */
export function formatUpgrade(upgrade: Upgrade): string {
  const { totals, classes } = upgrade
  const verb = 'This version of Faultline changes'
  const sections = [
    listGradeChanges(verb, upgrade),
    listChanges(`${verb} ${plural(totals.length, 'total')}:`, totals, classes, (one) => `total: ${describeTotal(one)}`),
  ]
  return escapeControlChars(sections.flat().join('\n'))
}

/** Adds the changes to their classes' histories, once. Call it before `applyChange`, which may rename lessons. */
export async function applyUpgrade(school: School, { grades, totals, widened }: Upgrade): Promise<void> {
  await school.db.transaction().execute(async (db) => {
    // Of several servers that start together, only the first finds the row.
    if (!(await db.deleteFrom('pending_upgrades').where('name', '=', NAME).returning('name').executeTakeFirst())) return
    await keepResultsCurrent(db, widened)
    await recordGradeChanges(school, db, 'correction', grades)
    const events = totals.map((one) => ({
      ...{ class_id: one.classId, user_id: one.learner.id, kind: 'correction' as const },
      ...{ text: `The total went ${describeTotal(one)}.`, reason: one.why },
    }))
    await recordEvents(db, school.now(), events)
  })
}
