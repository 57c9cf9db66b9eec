import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import { coversUnsplitLesson } from '../../contract/course-editions.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { LessonStanding } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { submissionChanged } from '../grades/changes.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { NO_FACTS } from '../grades/facts.ts'
import { computeStanding } from '../grades/standing.ts'
import type { School } from '../school.ts'
import type { SyllabusEntry } from './syllabus-entry.ts'
import type { GradeChange } from './grade-changes.ts'
import type { SchoolCourse } from './school-course.ts'
import type { Syllabus } from './syllabus.ts'

/** `parent`: its first half, if that is a second half too, and joins the course at the same time. */
type SecondHalf = Lesson & { splitFrom: string; parent?: SecondHalf }

/** The second halves of split lessons that join the course. `before`: what the school served until now. */
export function newSecondHalves({ lessons }: SchoolCourse, before: readonly SyllabusEntry[]): SecondHalf[] {
  const halves = [...lessons.values()]
    .map(({ lesson }) => lesson)
    .filter((one): one is SecondHalf => one.splitFrom !== undefined && !before.some(({ id }) => id === one.id))
  const withParent = (half: SecondHalf): SecondHalf => {
    const parent = halves.find(({ id, movedCheck }) => id === half.splitFrom && movedCheck !== undefined)
    return parent ? { ...half, parent: withParent(parent) } : half
  }
  return halves.map(withParent)
}

/** The lesson that the school served whole until now. */
export const getWholeLessonId = ({ splitFrom, parent }: SecondHalf): string =>
  parent ? getWholeLessonId(parent) : splitFrom

const coversEverySplit = (checks: readonly string[], half: SecondHalf): boolean =>
  coversUnsplitLesson(checks, half) && (half.parent === undefined || coversEverySplit(checks, half.parent))

/** Each learner's earliest pass of the whole lesson. */
async function passesOfWhole(db: Db, half: SecondHalf) {
  // PostgreSQL cannot look into a grade, which may have a NUL.
  const handedIn = await db
    .selectFrom('held_submissions')
    .select(['id', 'class_id', 'user_id', 'sender_id', 'copy_of', 'at', 'fingerprint', 'grade', 'summary'])
    .where('lesson', '=', getWholeLessonId(half))
    .orderBy('at', 'desc')
    .execute()
  const passes = handedIn.filter(
    ({ grade }) =>
      grade !== null &&
      grade.points === grade.pointsMax &&
      coversEverySplit(
        grade.checks.map(({ id }) => id),
        half,
      ),
  )
  return [...new Map(passes.map((one) => [one.class_id + one.user_id, one])).values()]
}

export const describeSplit = ({ splitFrom }: SecondHalf): string[] => [
  `This new lesson is the second half of ${splitFrom}. A submission that passed the whole lesson counts for it too.`,
  'Everybody else has to hand it in. Dates, excuses and overrides are not copied from the first half.',
]

/** Names what shapes a learner's grade in the first half, but not in the second; undefined if there is nothing. */
function leftBehind(first: LessonStanding, second: LessonStanding): string | undefined {
  if (second.isExcused || second.isOverridden) return undefined
  if (first.isExcused) return 'The excuse'
  if (first.isOverridden) return 'The override'
  return first.points !== first.earned && second.points !== null && !second.isLate ? 'The late penalty' : undefined
}

/**
 * [SC8] Returns the grades that `passSecondHalf` will give in these classes, and those that an instructor may have to
 * set again. `syllabus` has both halves.
 */
export async function gradesFromWhole(
  db: Db,
  half: SecondHalf,
  syllabus: Syllabus,
  classes: readonly { id: string }[],
): Promise<GradeChange[]> {
  const wholeId = getWholeLessonId(half)
  const [whole, entry] = [syllabus.get(wholeId), syllabus.get(half.id)!]
  const passes = await passesOfWhole(db, half)
  const changes: GradeChange[] = []
  for (const { id: classId } of classes) {
    const { lessons, rows, written } = await computeClassGrades(db, classId, whole ? [entry, whole] : [entry])
    const own = new Map(passes.filter((one) => one.class_id === classId).map((one) => [one.user_id, one]))
    for (const { learner, standings } of rows) {
      const [before, first, pass] = [standings[0]!, standings[1], own.get(learner.id)]
      const facts = pass && { ...NO_FACTS, handIns: [{ ...pass, at: pass.at.getTime(), mark: null }] }
      const after = facts
        ? computeStanding(entry, lessons[0]!.policy, facts, written.about(learner.id, entry.id), learner.accommodation)
        : before
      const left = first && leftBehind(first, after)
      const change = { classId, learner, lesson: entry.id, after }
      if (after.points !== before.points) {
        const counts = `This lesson was split from ${wholeId}, so passing that lesson counts here too.`
        changes.push({ ...change, before, why: left ? `${counts} ${left} does not carry over.` : counts })
      } else if (left) {
        const why = `${left} in ${wholeId}, from which this lesson was split, does not carry over.`
        changes.push({ ...change, before: first, why })
      }
    }
  }
  return changes
}

/** [D24] Whoever has passed the whole lesson gets that submission for its second half too. `db` is a transaction. */
export async function passSecondHalf(school: School, db: Db, half: SecondHalf): Promise<void> {
  const works = Map.groupBy(await passesOfWhole(db, half), ({ id, copy_of }) => copy_of ?? id)
  for (const holders of works.values()) {
    // [SC120] The second half may not be group work, so each member of a group gets a personal copy.
    const original = holders.length > 1 || holders[0]!.copy_of !== null ? randomUUID() : null
    for (const { id, user_id, sender_id } of holders) {
      const copy = randomUUID()
      await sql`
      insert into submissions (id, class_id, user_id, lesson, files, at, fingerprint, key, grade, summary, failed, copy_of, sender_id)
      select ${copy}::uuid, class_id, ${user_id}::uuid, ${half.id}, files, at, fingerprint, key, grade, summary, failed,
        ${original}::uuid, ${original && sender_id}::uuid
      from submissions where id = ${id}`.execute(db)
      await submissionChanged(school, db, copy)
    }
  }
}
