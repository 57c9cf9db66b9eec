import { sql } from 'kysely'
import type { Files } from '../../contract/files.ts'
import { listUncountedEdits } from '../../contract/uncounted-edits.ts'
import { mayHaveLostEdits } from '../../grading/doubts.ts'
import { selectLessonVariant, type Grade, type GradedLesson } from '../../grading/grader.ts'
import { listDiscardedEdits } from '../../grading/learner-files.ts'
import type { Db } from '../database/tables.ts'
import { factsChanged } from '../grades/changes.ts'
import type { Summary } from '../grades/tables.ts'
import { lessonsOfClass } from '../lessons/class-view.ts'
import type { School } from '../school.ts'
import { doubtCopiedSittings } from '../submissions/copied-sittings.ts'

/** Those of the edits that did not count then which count today, or which would be a doubt today. */
function listLostEdits(lesson: GradedLesson | undefined, files: Files, { uncounted = [] }: Grade): string[] {
  if (lesson === undefined) return []
  const graded = selectLessonVariant(lesson, files)
  const [still, discarded] = [listUncountedEdits(graded.lesson, files), listDiscardedEdits(graded, files)]
  return uncounted.filter((file) => !still.includes(file) || discarded.includes(file))
}

/**
 * [SC134] [SC137] Finds the doubts in a class's results from release 1.1, which noted none. It can be repeated.
 * `school` has the syllabus that was last served, and `db` is a transaction.
 */
export async function noteEarlierDoubts(school: School, db: Db, classId: string): Promise<void> {
  const lessons = await lessonsOfClass(school, classId, db)
  const faulty = lessons.filter(({ graded, entry }) => !graded.lesson.sitting && entry?.failures.length && entry.digest)
  const faultyChecks = faulty.map(({ entry }) => entry.checks)
  const suspects = await db
    .selectFrom('submissions')
    .select('id')
    .where('class_id', '=', classId)
    .where(sql<boolean>`summary->>'isUngraded' is null and summary->>'doubt' is null and (summary->>'sitting' is not null
      or summary->>'checks' = any(${faultyChecks}::text[]) or grade::text like '%"uncounted":%')`)
    .execute()
  const sat = new Set<string>()
  for (const { id } of suspects) {
    const one = db.selectFrom('submissions').select(['lesson', 'files', 'grade', 'summary']).where('id', '=', id)
    const { lesson, files, ...result } = await one.executeTakeFirstOrThrow()
    const [grade, summary]: [Grade, Summary] = [result.grade!, result.summary!]
    if (summary.sitting && grade.sitting) {
      summary.sitting.hash = grade.sitting.hash
      sat.add(lesson)
    } else if (faulty.some((each) => each.id === lesson && each.entry.checks === summary.checks))
      summary.doubt = 'checks'
    else if (mayHaveLostEdits(grade, listLostEdits(lessons.find((each) => each.id === lesson)?.graded, files, grade)))
      summary.doubt = 'edits'
    await db
      .updateTable('submissions')
      .set({ summary: JSON.stringify(summary) })
      .where('id', '=', id)
      .execute()
  }
  for (const lesson of sat) await doubtCopiedSittings(school, db, { classId, lesson })
  await factsChanged(db, { classId })
}
