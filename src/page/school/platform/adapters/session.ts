/** The learner's result in what the platform has opened: the whole course, or one lesson. */
export interface Standing {
  /** The share of the points, from 0 to 1. */
  score: number
  /** Every check has passed. */
  isComplete: boolean
}

export interface SessionStart {
  /** The address to which the learner returns; null if the platform has its own way back. */
  returnAddress: string | null
  /** False if the learner only browses or reviews. Nothing may be reported or saved then. */
  isRecorded: boolean
}

/** A learner's visit, as a learning platform counts it. SCORM 1.2 and cmi5 implement it. */
export interface Session {
  /** Tells learners who share this browser apart. */
  learner: string
  /** Must be called first. Does nothing if it has already succeeded. */
  begin(): Promise<SessionStart>
  /** Reports the result, unless the platform already has one that is as good. Resolves to the score that it has. */
  report(standing: Standing): Promise<number>
  /** Returns what an earlier visit has saved (resume-data.ts); '' if there is nothing. */
  load(): Promise<string>
  /** Returns how many characters `save` accepts. `wanted` spares asking the platform if any would accept that many. */
  room(wanted: number): number
  save(resumeData: string): Promise<void>
  /** For a session in another window, which `end` may not reach: tells it beforehand what is unsaved. */
  stage?(unsaved?: string): void
  /** For a session in another window: takes that window to the return address. */
  leave?: () => void
  /**
   * Ends the visit when the page closes, after a last attempt to save `unsaved`. Nothing can be reported after that.
   */
  end(unsaved?: string): void
}

/** The most characters to save. A closing page may send 64 KiB, and its last result needs some of them. */
export const MAX_RESUME_DATA_LENGTH = 60_000

/**
 * A problem that the learner can solve: `message` says what happened and what to do. A session's promises reject with
 * it.
 */
export class PlatformError extends Error {
  readonly canRetry: boolean
  constructor(message: string, { canRetry = false } = {}) {
    super(message)
    this.canRetry = canRetry
  }
}

export const OPEN_AGAIN = 'Reopen this page from your course on the platform.'
export const platformUnreachableError = (): PlatformError =>
  new PlatformError('The platform cannot be reached. Check your connection.', { canRetry: true })
