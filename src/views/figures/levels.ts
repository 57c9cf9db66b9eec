import type { DrawnCall, Level } from '../../contract/figure.ts'

/** Adds up changes of a count, which begins at zero. */
export function sumChanges(changes: Level[]): Level[] {
  const levels = new Map([[0, 0]])
  let count = 0
  for (const [at, change] of changes.toSorted(([a], [b]) => a - b)) levels.set(at, (count += change))
  return [...levels].filter(([, now], i, all) => now !== all[i - 1]?.[1])
}

export const countInProgress = (calls: readonly DrawnCall[]): Level[] =>
  sumChanges(
    calls.flatMap(({ start, end, is }): Level[] => [
      [start, 1],
      [end, is === 'unfinished' ? 0 : -1],
    ]),
  )
