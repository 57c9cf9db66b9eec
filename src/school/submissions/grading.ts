import type { JobWithMetadata } from 'pg-boss'
import { GRADED_RUNS } from '../../contract/grade.ts'
import { isDefenceId } from '../../contract/school-defences.ts'
import { listUncountedEdits } from '../../contract/uncounted-edits.ts'
import { gradeKey, Grader, selectLessonVariant, type Grade } from '../../grading/grader.ts'
import { proveWithheld } from '../../grading/withheld-proof.ts'
import { runDefenceJob } from '../defences/job.ts'
import { gradeDefence } from '../defences/mark.ts'
import { resolveExamForGrading } from '../exams/graded-exam.ts'
import { findGradedLesson, schoolOfClass } from '../lessons/class-view.ts'
import { filesToGrade } from '../lessons/earlier-editions.ts'
import { proveUpload } from '../lessons/prove-upload-job.ts'
import { GRACE_MS } from '../limits.ts'
import { withProgressHeartbeat } from '../ops/health.ts'
import { courseDigest, isServed } from '../ops/served-course.ts'
import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'
import { recordGrade, ungraded } from './record-grade.ts'
import { withDoubt } from './with-doubt.ts'
import { digestLessonChecks } from '../course/syllabus.ts'
import { awaitsRegrade, recordRegrade } from '../regrades/results.ts'

export interface GradingOptions {
  /** How many submissions are graded at a time. */
  jobs: number
  /** As for `faultline grade`. */
  seconds: number
  randomRuns?: number
  /** [SC60] The server may run on the same machine, and its requests come first. */
  givesWay?: boolean
}

/** After so many failures of the machine, a submission is returned without a grade. The queue allows more attempts. */
const MAX_GRADING_RETRIES = 12
/** The same for a proof or a draw, which take much longer. */
const MAX_PROOF_RETRIES = 4

/**
 * [SC3] Grades submissions from the queue, each in the sandbox of `faultline grade`. Beside them it proves one upload at a
 * time, and draws half as many defences as it has graders, so that no submission waits for either. Returns a function that stops.
 */
export async function startGrading(school: School, options: GradingOptions): Promise<() => Promise<void>> {
  const { boss } = school.queue
  const stopped = new AbortController()
  const digest = courseDigest(school.course, options.randomRuns)
  const graders = Array.from({ length: options.jobs }, () => new Grader({ givesWay: options.givesWay ?? false }))
  const work = { groupConcurrency: 1, pollingIntervalSeconds: 0.5, includeMetadata: true } as const
  async function beginAttempt({ signal, retryCount }: JobWithMetadata<unknown>, retries: number): Promise<Attempt> {
    // [SC52] The job goes back to the queue, for a worker that has the server's course.
    if (!(await isServed(school.db, digest))) throw new Error('the server has another course')
    return { ...options, ended: AbortSignal.any([stopped.signal, signal]), isLast: retryCount >= retries }
  }
  for (const grader of graders) {
    const worker: string = await boss.work<Jobs['grade'], void, typeof work>('grade', work, async ([job]) => {
      const attempt = await beginAttempt(job!, MAX_GRADING_RETRIES)
      await withProgressHeartbeat(school, options.seconds, () => gradeSubmission(school, job!.data, grader, attempt))
      // More may be waiting, so this worker asks again at once instead of at its next poll.
      boss.notifyWorker(worker)
    })
  }
  const proving = { pollingIntervalSeconds: 1, includeMetadata: true } as const
  await boss.work<Jobs['prove'], void, typeof proving>('prove', proving, async ([job]) =>
    proveUpload(school, job!.data, await beginAttempt(job!, MAX_PROOF_RETRIES)),
  )
  const drawing = { ...proving, groupConcurrency: 1 } as const
  for (let i = 0; i < options.jobs / 2; i++)
    await boss.work<Jobs['defence'], void, typeof drawing>('defence', drawing, async ([job]) =>
      runDefenceJob(school, job!.data, await beginAttempt(job!, MAX_PROOF_RETRIES)),
    )
  // [SC57] What is not graded in time goes back to the queue.
  return async () => {
    const late = setTimeout(() => stopped.abort(), GRACE_MS)
    await Promise.all(['grade', 'prove', 'defence'].map((name) => boss.offWork(name, { wait: true })))
    clearTimeout(late)
    for (const grader of graders) grader.dispose()
  }
}

interface Attempt extends GradingOptions {
  ended: AbortSignal
  isLast: boolean
}

/** Does the work of one job. Throws if the job should be tried again. */
export async function gradeSubmission(
  school: School,
  job: Jobs['grade'],
  grader: Grader,
  attempt: Attempt,
): Promise<void> {
  const { db, log } = school
  const { submission: id, regrade } = job
  const submission = await db.selectFrom('submissions').selectAll().where('id', '=', id).executeTakeFirst()
  // It has been erased, its regrade was discarded, or an earlier attempt got further than the queue knows.
  if (submission === undefined) return
  if (regrade === undefined ? submission.key !== null : !(await awaitsRegrade(db, regrade, id))) return
  if (isDefenceId(submission.lesson)) return gradeDefence(school, submission, attempt)
  const exam = await resolveExamForGrading(school, submission, regrade !== undefined)
  const ofClass = await schoolOfClass(school, submission.class_id)
  const lesson = exam?.graded ?? (await findGradedLesson(ofClass, submission.class_id, submission.lesson))
  const { seconds, randomRuns = GRADED_RUNS, ended } = attempt
  let [key, grade] = ['', ungraded(`the course no longer has the lesson ${submission.lesson}`)]
  if (lesson !== undefined) {
    const graded = selectLessonVariant(lesson, submission.files)
    const files = await filesToGrade(ofClass, submission.class_id, graded, submission.files)
    key = gradeKey(graded, files, '', randomRuns)
    try {
      const limits = { seconds, randomRuns, ended }
      grade = (await knownGrade(school, key)) ?? (await grader.grade(graded, files, '', limits))
      grade = await withDoubt(grade, graded, files, () => proveWithheld(grader, graded, limits))
    } catch (err) {
      log.error({ err, submission: id }, 'the grader failed')
      grade = { ...ungraded('the grader failed'), isTransient: true }
    }
    if (grade.isTransient && (ended.aborted || !attempt.isLast)) throw new Error(grade.problem)
    const uncounted = listUncountedEdits(graded.lesson, files)
    if (uncounted.length > 0) grade = { ...grade, uncounted }
  }
  const checks = exam?.checks ?? (lesson === undefined ? '' : digestLessonChecks(lesson))
  if (regrade === undefined) await recordGrade(school, id, key, grade, checks)
  else await recordRegrade(db, regrade, submission, { key, grade, checks })
}

/** The same files get the same grade. One that depended on the machine or its speed, or was in doubt, is not reused. */
async function knownGrade({ db }: School, key: string): Promise<Grade | undefined> {
  for (const table of ['submissions', 'regrade_results'] as const) {
    const same = await db.selectFrom(table).select('grade').where('key', '=', key).limit(1).executeTakeFirst()
    if (same?.grade?.problem === '' && same.grade.doubt === undefined) return same.grade
  }
  return undefined
}
