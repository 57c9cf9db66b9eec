import { HttpError } from '../http/route.ts'

/** An error response from a platform, whose status was `platformStatus`. */
export class PlatformError extends HttpError {
  readonly platformStatus: number
  constructor(platformStatus: number, message: string) {
    super(502, message)
    this.platformStatus = platformStatus
  }
}

export class UnreachableError extends HttpError {
  constructor(host: string) {
    super(502, `${host} cannot be reached. If it is running, tell the school’s owner.`)
  }
}

export const describeLtiError = (error: unknown): string =>
  error instanceof HttpError ? error.message : 'The school’s server had an error. Its log has the details.'

/** What to do about a refusal, by its status. Moodle gives no reason, so these name the usual ones. */
export type Advice = Partial<Record<number, string>>

const NOT_ALLOWED = 'Ask the platform’s administrator whether the tool may still use this service in this course.'
export const SERVICE_ADVICE: Advice = { 401: NOT_ALLOWED, 403: NOT_ALLOWED }

const NOT_GRADABLE =
  'Check on the platform that the learner is enrolled, and that the activity is published. If they have left the course, update the members.'
export const SCORE_ADVICE: Advice = {
  400: NOT_GRADABLE,
  404: 'If the activity was deleted, the school drops its column when somebody next opens the course from the platform.',
  409: 'The platform already has a grade that is at least as recent. That usually resolves itself; if not, compare the two servers’ clocks.',
  422: NOT_GRADABLE,
  500: 'Moodle responds this way if the grade or its column is locked in the gradebook.',
}

const NOT_KNOWN =
  'The school’s owner should compare the registration with the platform’s, and check that the platform can reach the school’s keyset URL.'
export const TOKEN_ADVICE: Advice = { 400: NOT_KNOWN, 401: NOT_KNOWN, 403: NOT_KNOWN, 404: NOT_KNOWN, 500: NOT_KNOWN }

/** [SC84] Says what a platform has responded, in its own words if it has any, and what to do. */
export async function responseToPlatformError(
  host: string,
  response: Response,
  advice: Advice,
): Promise<PlatformError> {
  const text = (await response.text().catch(() => '')).replaceAll(/[\s\p{Cc}]+/gu, ' ').trim()
  const reason = /\p{L}/u.test(text) && !text.startsWith('<') ? ` (${text.slice(0, 200).toWellFormed()})` : ''
  const said = `${host} responded with ${response.status}${reason}.`
  return new PlatformError(response.status, [said, advice[response.status]].filter(Boolean).join(' '))
}
