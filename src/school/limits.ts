/** What a school refuses. docs/teaching/SCHOOL.md states each figure. */
export const LIMITS = {
  /** Bytes in the body of a request, and in that of a submission. */
  body: 64 * 1024,
  submission: 2 * 1024 * 1024,
  /** Bytes in an answer to a challenge of a defence. */
  answer: 256 * 1024,
  filesInSubmission: 500,
  /** Submissions of one learner that wait for a grade. */
  waiting: 3,
  /** Requests per minute. A whole class may sign in from one address. */
  requestsOfAccount: 300,
  requestsOfAddress: 1200,
  name: 100,
  /** Bytes in the request with a lesson's folder, and in what is made of it. docs/teaching/SCHOOL.md has these. */
  upload: 12 * 1024 * 1024,
  builtLesson: 20_000_000,
  secondsToRead: 60,
  minutesToProve: 30,
  /** In one class: the uploads that are not published, and all editions. */
  uploads: 10,
  editions: 500,
  /** How many editions back a learner's untouched files are recognised. */
  earlierEditions: 10,
} as const

/** How long requests, and then grading, may go on when the school is asked to stop. */
export const GRACE_MS = 5000

export const MINUTE = 60_000
export const DAY = 24 * 60 * MINUTE
