import type { Timing } from './lateness/attempt-timing.ts'

/** Hand-ins with the same `key` are one attempt. `isFree`: its learner was told that it would not use up an attempt. */
export interface LimitedWork extends Timing {
  place: string
  key: string
  isFree?: boolean | undefined
}

export interface AttemptLimit {
  /** With any extra attempts; Infinity without a limit. */
  attempts: number
  /** [SC112] When each of the extra attempts that are for new work was granted. */
  attemptsFrom: readonly number[]
}

const { compare } = new Intl.Collator('en', { numeric: true })

// Where the times are those of a download, only the names show the order: Canvas's numbers, or a browser's (1).
const order = ({ at, timeSource }: Timing): number => (timeSource === 'canvas' ? 0 : at)
const stem = (place: string): string => place.replace(/(\.tar)?\.\w+$/, '')

export const inOrderOfArrival = <T extends LimitedWork>(works: readonly T[]): T[] =>
  works.toSorted(
    (a, b) => Number(a.late) - Number(b.late) || order(a) - order(b) || compare(stem(a.place), stem(b.place)),
  )

/**
 * [GR5] [SC112] Returns the hand-ins that the limit lets count, and the keys of those that have used an attempt. `works`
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
    if (!work.isFree && !used.has(work.key) && used.size >= limit) continue
    allowed.add(work)
    if (!work.isFree && usesAttempt(work)) used.add(work.key)
  }
  return { allowed, used }
}
