import type { Files } from '../../contract/files.ts'
import { redrawSitting } from '../../course/sitting/redraw.ts'
import { digest, type GradedLesson } from '../../grading/grader.ts'
import { findSittingRecord } from '../../grading/replay-sitting.ts'
import { readLock } from '../../node/python-sources.ts'
import { faultlineVersion } from '../../node/versions.ts'
import { digestLessonChecks } from '../course/syllabus.ts'
import type { School } from '../school.ts'
import { toSittingLesson, findCourseExam, loadSittingExam, type GradedExam } from './editions.ts'
import type { Sitting } from './tables.ts'

type Exam = ReturnType<typeof toSittingLesson>

/** [SC75] The sitting's exam with today's rules for marking, if today's platform and tasks give it the same files. */
function withTodaysMarking(own: Exam, { lesson: today }: GradedExam, sitting: Sitting): Exam {
  const { pass, budget, guards, worth } = today.sitting
  const tasks = own.sitting.tasks.map((task) => ({
    ...(today.sitting.tasks.find(({ name }) => name === task.name) ?? task),
    // These decide what the seed draws.
    ...{ kind: task.kind, retired: task.retired },
  }))
  const marked = { ...own, start: today.start, sitting: { ...own.sitting, pass, budget, guards, worth, tasks } }
  return redrawSitting(sitting, [marked])?.lesson ?? own
}

/**
 * [SC35, SC75] What a submission is graded with, if the school has assembled it from a sitting: the sitting's edition
 * and its extra time. `checks`: as in a Summary.
 */
export async function resolveExamForGrading(
  school: School,
  { id, files }: { id: string; files: Files },
  isRegrade: boolean,
): Promise<{ graded: GradedLesson; checks: string } | undefined> {
  const { db } = school
  const record = findSittingRecord(files)
  if (record === null) return undefined
  const all = db.selectFrom('sittings').selectAll()
  const reopened = db.selectFrom('reopenings').select('sitting_id').where('submission_id', '=', id)
  const sitting =
    (await all.where('submission_id', '=', id).executeTakeFirst()) ??
    (await all.where('id', 'in', reopened).executeTakeFirst())
  const stored = sitting && (await loadSittingExam(school, sitting))
  if (!sitting || !stored) return undefined
  const own = { ...toSittingLesson(stored), edition: sitting.versions.edition }
  const today = isRegrade ? findCourseExam(school, sitting.lesson) : undefined
  const lesson = today ? withTodaysMarking(own, today, sitting) : own
  const graded: GradedLesson = {
    lesson,
    seeds: [],
    world: null,
    mistakes: [],
    extraMinutes: record.extraMinutes ?? 0,
    digest: digest([
      await faultlineVersion(),
      await readLock(),
      stored.edition.id,
      lesson === own || today!.current.id,
    ]),
  }
  // After a regrade, no other could change the result.
  return { graded, checks: today ? digestLessonChecks(today) : stored.checks }
}
