import { isOfficialExam } from '../../grading/exam-rules.ts'
import { digest, type GradedLesson } from '../../grading/grader.ts'
import type { LessonPolicy } from '../../grading/grading-yaml.ts'
import { hasWithheldChecks, type Proof } from '../../grading/withheld-proof.ts'
import type { Db } from '../database/tables.ts'
import type { YamlDecision, SyllabusEntry } from './syllabus-entry.ts'
import type { SchoolCourse } from './school-course.ts'

/** By id: the course's lessons in their order, and then those that have left it. */
export type Syllabus = ReadonlyMap<string, SyllabusEntry>

const short = (value: unknown): string => digest(value).slice(0, 12)

/** Unlike a lesson's own digest, this stays the same when Faultline is upgraded. */
export function digestLessonChecks({ lesson, seeds }: GradedLesson): string {
  const { checks, guards, sitting, editable, locked } = lesson
  return short([
    checks,
    guards,
    seeds,
    sitting,
    ...(editable?.length ? [editable] : []),
    ...(locked ? [{ locked }] : []),
  ])
}

function findSecret(graded: GradedLesson): Pick<SyllabusEntry, 'secret'> {
  if (graded.lesson.sitting) return isOfficialExam(graded.lesson) ? { secret: 'tasks' } : {}
  return hasWithheldChecks(graded) ? { secret: 'checks' } : {}
}

/** `proof`: for a lesson with withheld checks. */
export function buildSyllabusEntry(graded: GradedLesson, rules: LessonPolicy, proof?: Proof): SyllabusEntry {
  const { id, title, points, start, editable, locked } = graded.lesson
  const { due, timeZone = null, late, penaltyPerDay, attempts, extensions, overrides, seeds = {}, scheme } = rules
  return {
    id,
    title,
    pointsMax: proof?.pointsMax ?? points,
    checks: digestLessonChecks(graded),
    starter: short(start),
    ...(editable?.length && { editable }),
    ...(locked && { locked }),
    digest: proof?.isTransient ? '' : graded.digest,
    failures: proof?.failures ?? [],
    policy: {
      opens: null,
      due: due?.at ?? null,
      timeZone,
      late,
      penaltyPerDay,
      attempts: Number.isFinite(attempts) ? attempts : null,
      extraMinutes: 0,
    },
    named: [
      ...Object.entries(extensions).map(([name, { at }]): [string, YamlDecision] => [name, { extension: at }]),
      ...(Object.entries(overrides) as [string, YamlDecision][]),
      ...Object.entries(seeds).map(([name, seed]): [string, YamlDecision] => [name, { seed }]),
    ],
    ...(Object.keys(scheme).length > 0 && { scheme }),
    ...findSecret(graded),
    isRetired: false,
    formerIds: [],
  }
}

export const createSyllabus = (entries: readonly SyllabusEntry[]): Syllabus =>
  new Map(entries.map((one) => [one.id, one]))

/** What is known of a course without running any check. */
export const unprovedSyllabus = ({ lessons, withheld }: SchoolCourse): Syllabus =>
  createSyllabus([...lessons].map(([id, graded]) => buildSyllabusEntry(graded, withheld.policy(id))))

/** The course as the school last served it; null before its first start. */
export const recordedSyllabus = async (db: Db): Promise<SyllabusEntry[] | null> =>
  (await db.selectFrom('syllabus').select('lessons').executeTakeFirst())?.lessons ?? null

/** Returns the id that a lesson has now, if it was renamed. Other ids stay as they are. */
export const resolveLessonId = (syllabus: Syllabus, id: string): string =>
  syllabus.has(id) ? id : ([...syllabus.values()].find(({ formerIds }) => formerIds.includes(id))?.id ?? id)
