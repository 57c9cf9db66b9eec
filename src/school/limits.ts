/** What a school refuses. docs/teaching/SCHOOL.md states each figure. */
export const LIMITS = {
  /** Bytes in the body of a request, and in that of a submission. */
  body: 64 * 1024,
  submission: 2 * 1024 * 1024,
  filesInSubmission: 500,
  /** Submissions of one learner that wait for a grade. */
  waiting: 3,
  /** Requests per minute. A whole class may sign in from one address. */
  requestsOfAccount: 300,
  requestsOfAddress: 1200,
  name: 100,
} as const

/** How long requests, and then grading, may go on when the school is asked to stop. */
export const GRACE_MS = 5000

export const MINUTE = 60_000
export const DAY = 24 * 60 * MINUTE
