import type { Timing } from './lateness/attempt-timing.ts'

export interface LimitedWork extends Timing {
  place: string
  key: string
  /** Hand-ins with the same are one attempt. Without it, those with the same `key` are. */
  attempt?: string
  /** Its learner was told that it would not use up an attempt. */
  isFree?: boolean | undefined
}

export const attemptOf = ({ attempt, key }: LimitedWork): string => attempt ?? key

export interface AttemptLimit {
  /** With any extra attempts; Infinity without a limit. */
  attempts: number
  /** [SC112] When each of the extra attempts that are for new work was granted. */
  attemptsFrom: readonly number[]
}

// Canvas's times are only those of its download.
const order = ({ at, timeSource }: Timing): number => (timeSource === 'canvas' ? 0 : at)

/** Those that the times do not tell apart stay in the order in which they are given. */
export const inOrderOfArrival = <T extends LimitedWork>(works: readonly T[]): T[] =>
  works.toSorted((a, b) => Number(a.late) - Number(b.late) || order(a) - order(b))

/**
 * [GR5] [SC112] Returns the hand-ins that the limit lets count, and the attempts that they have used. `works`
 * is in the order of arrival. One that was beyond the limit when it arrived takes no attempt that was granted later.
 */
export function applyAttemptLimit<T extends LimitedWork>(
  works: readonly T[],
  { attempts, attemptsFrom }: AttemptLimit,
  usesAttempt: (work: T) => boolean,
): { allowed: Set<T>; used: Set<string> } {
  const [allowed, used] = [new Set<T>(), new Set<string>()]
  for (const work of works) {
    const limit = attempts - attemptsFrom.filter((granted) => work.at < granted).length
    // Free work needs an attempt to be left too, or a failure of the grader would lift the limit.
    if (!used.has(attemptOf(work)) && used.size >= limit) continue
    allowed.add(work)
    if (!work.isFree && usesAttempt(work)) used.add(attemptOf(work))
  }
  return { allowed, used }
}
