import { TOTAL } from '../../contract/school-lti.ts'
import type { Db } from '../database/tables.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { loadMemberTotal } from '../grades/totals.ts'
import { HttpError } from '../http/route.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'
import { readColumns } from './columns.ts'
import { loadPlatform } from './platforms.ts'
import { describeLtiError } from './platform-errors.ts'
import { postScore } from './post-score.ts'
import { identifyProduct } from './product.ts'
import { findMismatch } from './read-back.ts'
import { standingToScore, totalToScore, type Score } from './score.ts'
import { PENDING, UNKNOWN } from './tables.ts'

/** [SC45] Sends scores from the queue, and reads the columns that they go to. Returns a function that stops. */
export async function startPassback(school: School): Promise<() => Promise<void>> {
  const { boss } = school.queue
  const work = { groupConcurrency: 1, includeMetadata: true } as const
  const worker: string = await boss.work<Jobs['passback'], void, typeof work>('passback', work, async ([job]) => {
    await sendScore(school, job!.data, job!.retryCount >= job!.retryLimit).finally(() => boss.notifyWorker(worker))
  })
  await boss.work<Jobs['columns']>('columns', ([job]) => readColumns(school, job!.data))
  return async () => {
    for (const name of ['passback', 'columns']) await boss.offWork(name, { wait: false })
  }
}

const findLastScore = (db: Db, { column, user }: Jobs['passback']) =>
  db
    .selectFrom('lti_scores')
    .innerJoin('lti_columns', 'id', 'column_id')
    .innerJoin('lti_identities', 'lti_identities.user_id', 'lti_scores.user_id')
    .selectAll('lti_scores')
    .select(['class_id', 'lesson', 'platform_id', 'url', 'subject'])
    .where('column_id', '=', column)
    .where('lti_scores.user_id', '=', user)
    .executeTakeFirst()

type LastScore = NonNullable<Awaited<ReturnType<typeof findLastScore>>>

const updateScore = (db: Db, { column_id, user_id }: LastScore) =>
  db.updateTable('lti_scores').where((is) => is.and({ column_id, user_id }))

/** Sends the grade as it is now, so a retry never sends an outdated one. Throws if it should be retried. */
export async function sendScore(school: School, job: Jobs['passback'], isLast: boolean): Promise<void> {
  const { db } = school
  const last = await findLastScore(db, job)
  if (last === undefined || last.state === 'sent') return
  // If the grade changes meanwhile, it has to stay waiting for its own job.
  const unchanged = updateScore(db, last).where('revision', '=', last.revision)
  try {
    const score = await loadScore(await schoolOfClass(school, last.class_id), last)
    if (score) await sendIfChanged(school, last, score)
    await unchanged.set({ state: 'sent', problem: '', resend_at: score?.changesAt ?? null }).execute()
  } catch (err) {
    school.log.warn({ err, ...job }, 'a score was not sent')
    const learner = { class_id: last.class_id, user_id: last.user_id, role: 'learner' } as const
    const member = db.selectFrom('members').select('role')
    const hasLeft = !(await member.where((is) => is.and(learner)).executeTakeFirst())
    await unchanged.set({ state: isLast || hasLeft ? 'failed' : 'retrying', problem: describeLtiError(err) }).execute()
    if (!hasLeft) throw err
  }
}

/** Null if its lesson has gone, like a cancelled defence, and the platform has never had anything for it. */
async function loadScore(school: School, { class_id, user_id, lesson, sent }: LastScore): Promise<Score | null> {
  const now = school.now()
  if (lesson === TOTAL) return totalToScore(await loadMemberTotal(school, class_id, user_id), now)
  if (school.syllabus.has(lesson))
    return standingToScore(await loadExplainedStanding(school, class_id, user_id, lesson), now)
  if (sent === null) return null
  throw new HttpError(404, 'The course no longer has this lesson. Delete its activity, or choose another for it.')
}

function describeScore({ figure, progress }: Score): string | null {
  if (figure) return `${figure.scoreGiven}/${figure.scoreMaximum}`
  return progress === 'NotReady' ? null : PENDING
}

async function sendIfChanged(school: School, last: LastScore, score: Score): Promise<void> {
  const { figure, comment, handedIn } = score
  const sent = describeScore(score)
  const isNew = handedIn !== null && (last.handed_in === null || handedIn > last.handed_in)
  if (!isNew && sent === last.sent && comment === last.comment) return
  const cell = { platform: await loadPlatform(school.db, last.platform_id), url: last.url, subject: last.subject }
  const row = updateScore(school.db, last)
  const takesBack = last.sent !== null && last.sent !== PENDING
  const changesFigure = figure !== null || takesBack
  // The platform may take a score even though its response is lost.
  if (changesFigure) await row.set({ sent: UNKNOWN }).execute()
  // [SC167] Canvas adds each comment to the earlier ones. Elsewhere, a score without a comment erases the last.
  const isRepeated = comment === last.comment && identifyProduct(cell.platform) === 'canvas'
  await postScore(school, cell, isRepeated ? { ...score, comment: '' } : score, { isNew, takesBack })
  const mismatch = changesFigure ? await findMismatch(school, cell, figure) : last.mismatch
  await row.set({ sent, comment, mismatch, ...(isNew && { handed_in: handedIn }) }).execute()
}
