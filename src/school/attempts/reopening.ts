import { REOPENED_HOURS } from '../../contract/school-exams.ts'
import { HttpError } from '../http/route.ts'
import type { TimedAttempt } from './timed-attempt.ts'

/** The latest of a sitting's reopenings, if it still waits for the candidate. */
export function findPendingReopening(
  reopenings: readonly { at: Date; minutes: number; continued_at: Date | null }[],
  now: number,
): { minutes: number; until: number } | null {
  const last = reopenings.at(-1)
  if (last === undefined || last.continued_at !== null) return null
  const until = last.at.getTime() + REOPENED_HOURS * 3_600_000
  return now < until ? { minutes: last.minutes, until } : null
}

const refusal = (why: string): HttpError => new HttpError(409, why)

export function refuseUnlessReopenable(sitting: TimedAttempt, isNewest: boolean): void {
  if (sitting.ended_at === null) throw refusal('This sitting is still running. Give the candidate extra time instead.')
  if (sitting.submission_id === null) throw refusal('This sitting is waiting to be submitted. Try again in a minute.')
  if (!isNewest) throw refusal('The candidate has begun a later sitting. Only the latest can be reopened.')
}
