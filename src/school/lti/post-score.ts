import { HttpError } from '../http/route.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'
import { PlatformError, SCORE_ADVICE, UnreachableError } from './platform-errors.ts'
import type { Cell } from './read-back.ts'
import type { Score } from './score.ts'
import { callService, SCOPES, toServiceUrl } from './services.ts'

const TYPE = 'application/vnd.ims.lis.v1.score+json'
const PAUSE = 3 * MINUTE

/** Why each platform gets no scores for the moment, by its id. */
const pauses = new Map<string, { until: number; message: string }>()

/** `isNew`: the platform has not heard of this hand-in. `takesBack`: it may have a figure that has to go. */
interface News {
  isNew: boolean
  takesBack: boolean
}

/** [SC169] Each call to a silent platform takes 20 seconds, so its other scores fail at once, and are retried later. */
export async function postScore(school: School, cell: Cell, score: Score, news: News): Promise<void> {
  const pause = pauses.get(cell.platform.id)
  if (pause && school.now() < pause.until) throw new HttpError(502, pause.message)
  const body = buildPayload(score, cell.subject, school.now(), news)
  const request = { url: toServiceUrl(cell.url, 'scores'), scope: SCOPES.score, type: TYPE, body, advice: SCORE_ADVICE }
  try {
    await (await callService(school, cell.platform, request)).body?.cancel()
  } catch (error) {
    if (error instanceof UnreachableError)
      pauses.set(cell.platform.id, { until: school.now() + PAUSE, message: error.message })
    if (!news.isNew || !(error instanceof PlatformError) || error.platformStatus !== 422) throw error
    // [SC80] The school's rules decide how many attempts count. Once Canvas's own are used up, it still takes a correction.
    await postScore(school, cell, score, { ...news, isNew: false })
  }
}

const ACTIVITY_PROGRESS = {
  FullyGraded: 'Completed',
  Pending: 'Submitted',
  PendingManual: 'Submitted',
  NotReady: 'Initialized',
}

/**
 * [SC80] Unless it is told otherwise, Canvas takes every score for a new attempt that was handed in just now, and one
 * without a figure clears even a grade that was typed there.
 */
const buildPayload = (
  { figure, progress, comment, handedIn }: Score,
  userId: string,
  now: number,
  { isNew, takesBack }: News,
): object => ({
  userId,
  timestamp: new Date(now).toISOString(),
  ...figure,
  ...(comment !== '' && { comment }),
  activityProgress: ACTIVITY_PROGRESS[progress],
  gradingProgress: progress,
  ...(handedIn && { submission: { submittedAt: handedIn.toISOString() } }),
  'https://canvas.instructure.com/lti/submission': {
    new_submission: isNew,
    ...(figure === null && !takesBack && { preserve_score: true }),
  },
})
