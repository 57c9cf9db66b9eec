import type { SessionStart, Standing } from '../session.ts'

/**
 * How the launcher in a small package and the hosted site in its frame talk. The launcher has the platform's session,
 * so the site gets neither its API nor its token. Packages stay on platforms while their site is updated, so change
 * this only by adding to it.
 *
 * 1. The site sends HELLO to its parent. That has no data, so any origin may see it.
 * 2. The launcher checks that it came from its frame and the site's origin, and replies with WELCOME and a port.
 * 3. The site checks that this came from its parent and an allowed origin. All calls go over the port.
 */
export const HELLO = 'faultline: hello 1'
export const WELCOME = 'faultline: welcome 1'

export interface Calls {
  /** Starts the session, and returns the learner. */
  open(): string
  /** `room`: how many characters `save` accepts. */
  begin(): SessionStart & { room: number }
  report(standing: Standing): number
  load(): string
  save(resumeData: string): void
  /** Tells the launcher what to save if it is closed now. No message gets through once that has begun. */
  stage(unsaved: string | null): void
  /** Returns the learner to the platform. */
  leave(): void
}

export interface Call {
  id: number
  name: keyof Calls
  argument: unknown
}

export type Reply = { id: number; value: unknown } | { id: number; problem: string; canRetry: boolean }
