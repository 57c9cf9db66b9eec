import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { listGradeChanges } from '../course/change-report.ts'
import { renameAdvice, type CourseChange } from '../course/change.ts'
import { countLessonUsage } from '../course/describe-change.ts'
import { recordGradeChanges, type GradeChange } from '../course/grade-changes.ts'
import { createSyllabus } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents, type ClassEvent } from '../grades/events.ts'
import type { School } from '../school.ts'
import { findGradeCorrections } from './grade-corrections.ts'
import { noteChecksOfResults, noteMaximaOfDecisions } from './missing-facts.ts'

/**
 * The part of an upgrade that needs the syllabus, and so follows `applyChange`. `say` is told what it has changed. It is
 * one transaction, so if it is interrupted, the next start does all of it.
 */
export async function finishUpgrades(school: School, say: (text: string) => void): Promise<void> {
  const report = await school.db.transaction().execute(async (db) => {
    // Of several servers that start together, only the first finds the row.
    const pending = db.deleteFrom('pending_upgrades').where('name', '=', 'from-0.1')
    const lines = (await pending.returning('name').executeTakeFirst()) ? await upgradeFromFirstRelease(school, db) : []
    await noteMaximaOfDecisions(db, school.syllabus)
    return lines
  })
  if (report.length > 0) say(`\n${escapeControlChars(report.join('\n'))}\n`)
}

/** [SC138] Says in advance whether `finishUpgrades` will change any grade; '' if it will not. */
export async function describeCorrections(given: School, { entries, classes }: CourseChange): Promise<string> {
  const [{ db }, school] = [given, { ...given, syllabus: createSyllabus(entries) }]
  if (!(await db.selectFrom('pending_upgrades').select('name').where('name', '=', 'from-0.1').executeTakeFirst()))
    return ''
  let count = 0
  for (const { id } of classes) count += (await findGradeCorrections(school, db, id)).length
  return count === 0
    ? ''
    : `Release 0.1 got ${plural(count, 'grade')} wrong. The school corrects and lists each when it starts.`
}

/** [SC61] Returns the lines of its report. */
async function upgradeFromFirstRelease(school: School, db: Db): Promise<string[]> {
  const classes = await db.selectFrom('classes').select(['id', 'name']).orderBy('created_at').execute()
  const grades: GradeChange[] = []
  for (const { id } of classes) grades.push(...(await findGradeCorrections(school, db, id)))
  await recordGradeChanges(school, db, 'correction', grades)
  await noteChecksOfResults(db, school.syllabus)

  // Release 0.1 kept no syllabus, so a lesson that left the course then cannot be retired.
  const lost = [...(await countLessonUsage(db))].flatMap(([lesson, { submissions }]) => {
    const text = `The course does not have this lesson, so no gradebook shows its ${plural(submissions, 'submission')}.`
    return submissions > 0 && !school.syllabus.has(lesson) ? [{ lesson, text }] : []
  })
  const events = classes.flatMap(({ id }) => lost.map((one): ClassEvent => ({ class_id: id, kind: 'course', ...one })))
  await recordEvents(db, school.now(), events)
  return [
    ...lost.map(({ lesson, text }) => `${lesson}: ${text} ${renameAdvice(lesson, 'NEW')}`),
    ...listGradeChanges('This version of Faultline corrects', { grades, classes }),
  ]
}
