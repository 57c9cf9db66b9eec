import type { Files } from '../../contract/files.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { computeMaxPoints } from '../../course/sitting/score.ts'
import { importEditionWorld } from '../../grading/editions/find.ts'
import { digest, type GradedLesson } from '../../grading/grader.ts'
import { findSittingRecord } from '../../grading/replay-sitting.ts'
import { readLock } from '../../node/python-sources.ts'
import { faultlineVersion } from '../../node/versions.ts'
import { digestLessonChecks } from '../course/syllabus.ts'
import type { School } from '../school.ts'
import {
  toSittingLesson,
  findCourseExam,
  loadSittingExam,
  loadCompatibleCurrentExam,
  type StoredExam,
} from './editions.ts'

/** By their text. Node never unloads a module, so each is imported once. */
const worlds = new Map<string | null, OutsideWorld | null>()

async function worldIn({ edition }: StoredExam): Promise<OutsideWorld | null> {
  if (!worlds.has(edition.world)) worlds.set(edition.world, await importEditionWorld({ edition }))
  return worlds.get(edition.world)!
}

/**
 * [SC35, SC75] What a submission is graded with, if the school has assembled it from a sitting: the sitting's edition
 * and its extra time. A regrade takes today's rules for marking, if today's exam draws the same files. `checks`: as in
 * a Summary.
 */
export async function resolveExamForGrading(
  school: School,
  { id, files }: { id: string; files: Files },
  isRegrade: boolean,
): Promise<{ graded: GradedLesson; checks: string } | undefined> {
  const { db, course } = school
  const record = findSittingRecord(files)
  if (record === null) return undefined
  const all = db.selectFrom('sittings').selectAll()
  const reopened = db.selectFrom('reopenings').select('sitting_id').where('submission_id', '=', id)
  const sitting =
    (await all.where('submission_id', '=', id).executeTakeFirst()) ??
    (await all.where('id', 'in', reopened).executeTakeFirst())
  const own = sitting && (await loadSittingExam(school, sitting))
  if (!sitting || !own) return undefined
  const { minutes, rules } = own.edition
  const exam = (isRegrade && (await loadCompatibleCurrentExam(course, sitting, minutes))) || own
  const drawn = toSittingLesson(exam)
  const today = isRegrade && findCourseExam(school, sitting.lesson)
  const graded: GradedLesson = {
    lesson: {
      ...exam.lesson,
      ...drawn,
      points: computeMaxPoints(drawn.sitting),
      sitting: { ...drawn.sitting, pause: rules.pause },
    },
    seeds: [],
    world: await worldIn(own),
    mistakes: [],
    editions: { current: sitting.versions.edition, archived: [] },
    extraMinutes: record.extraMinutes ?? 0,
    digest: digest([await faultlineVersion(), await readLock(), own.id, exam.id]),
  }
  // After a regrade, no other could change the result.
  return { graded, checks: today ? digestLessonChecks(today) : exam.checks }
}
