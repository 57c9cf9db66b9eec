import type { Edition } from '../../contract/edition.ts'
import type { Task } from '../../contract/sitting.ts'
import { editionOf } from '../../course/lesson/archive/edition-of.ts'
import { restoreSitting, type StoredSitting } from '../../course/lesson/archive/restore.ts'
import { isSitting, MINUTE, type SittingLesson } from '../../course/sitting/plan.ts'
import { redrawSitting } from '../../course/sitting/redraw.ts'
import { listEditions, type WithEditions } from '../../grading/editions/in-edition.ts'
import type { ExamSnapshot, Sitting } from './tables.ts'

/** [SC35] Reads what earlier releases stored of exams, and returns today's form. */

type SnapshotOf1_1 = Omit<ExamSnapshot, 'edition'> & { edition: Omit<StoredSitting, 'id'>; mails: Task['mail'][] }

/** A row of `exam_editions`. */
export function restoreExam(id: string, stored: ExamSnapshot | SnapshotOf1_1): ExamSnapshot {
  if (!('mails' in stored)) return stored
  const { edition, lesson, checks } = stored
  const mails = Object.fromEntries(edition.tasks.map(({ name }, i) => [name, stored.mails[i]!]))
  return { edition: restoreSitting({ ...edition, id }, { ...editionOf(lesson), mails }), lesson, checks }
}

/** Release 0.1 stored no editions, so the course's have to do, with the sitting's own time and that release's engine. */
export function findEditionOf0_1(exam: WithEditions, sitting: Sitting): Edition | undefined {
  const minutes = sitting.time_limit / MINUTE - sitting.extra_minutes
  const editions = listEditions(exam).filter(isSitting)
  const found = redrawSitting(
    sitting,
    [...editions, ...editions.slice(0, 1).flatMap(beforeAddedTasks)].map((one) => ({
      ...one,
      minutes,
      machinesDiffer: false,
    })),
  )?.lesson
  return found && editionOf(found, found.world === undefined ? exam.current!.world : found.world)
}

/** The exam before each of its tasks was added, for a course that was never archived. */
const beforeAddedTasks = <L extends SittingLesson>({ sitting, ...lesson }: L) =>
  [...new Set(sitting.tasks.flatMap(({ added }) => added ?? []))]
    .map((day) => sitting.tasks.filter(({ added = '' }) => added < day))
    .filter((tasks) => tasks.length >= sitting.count)
    .map((tasks) => ({ ...lesson, sitting: { ...sitting, tasks } }))
