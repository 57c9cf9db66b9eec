import type { Files } from '../../contract/files.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import type { School } from '../school.ts'
import { submissionChanged } from '../grades/changes.ts'
import { fingerprintFiles } from '../grades/result-summary.ts'

export interface NewSubmission {
  /** Chosen by the sender, so that a request can be repeated after its response was lost. */
  id: string
  class_id: string
  user_id: string
  lesson: string
  files: Files
  /** When it arrived. */
  at: number
  /** That of an earlier submission, if this one continues the same attempt with other files. */
  fingerprint?: string | undefined
}

/** [SC3] Stores a submission and its job. `db` is a transaction: once it commits, the submission will be graded. */
export async function enqueueSubmission(
  school: School,
  db: Db,
  { files, at, fingerprint = fingerprintFiles(files), ...work }: NewSubmission,
): Promise<void> {
  // One learner's requests take turns here, so that none of them can slip past the limit.
  await lockAccount(db, work.user_id)
  const known = await db
    .selectFrom('submissions')
    .select(['user_id', 'class_id'])
    .where('id', '=', work.id)
    .executeTakeFirst()
  if (known?.user_id === work.user_id && known.class_id === work.class_id) return
  if (known !== undefined) throw new HttpError(409, 'Another submission has this id. Hand in again.')
  const own = db.selectFrom('submissions').select('id').where('user_id', '=', work.user_id)
  const waiting = (await own.where('key', 'is', null).execute()).length
  if (waiting >= LIMITS.waiting)
    throw new HttpError(
      429,
      `${waiting} of your submissions are waiting for a grade. Hand in again once one is graded.`,
      10,
    )
  await db
    .insertInto('submissions')
    .values({ ...work, files: JSON.stringify(files), at: new Date(at), fingerprint })
    .execute()
  // [SC110] Overdue work stops counting as 0 while it waits for the grader, on the platform too.
  await submissionChanged(school, db, work.id)
  // Everybody's first submission goes before anybody's second.
  await school.queue.send(db, 'grade', { submission: work.id }, { priority: -waiting, group: { id: work.user_id } })
}

/** The same for work that the school submits itself. Returns false if the learner has too many submissions waiting. */
export async function enqueueUnlessBusy(school: School, db: Db, work: NewSubmission): Promise<boolean> {
  try {
    await enqueueSubmission(school, db, work)
    return true
  } catch (error) {
    if (error instanceof HttpError && error.status === 429) return false
    throw error
  }
}
