import type { LabEvent } from '../../contract/events.ts'
import { canonicalEvent } from '../../kernel/index.ts'

/** The first difference between two logs that should be equal: the events of both sides; null if a log has ended. */
export interface Difference {
  seq: number
  left: LabEvent | null
  right: LabEvent | null
}

export function firstDifference(left: readonly LabEvent[], right: readonly LabEvent[]): Difference | null {
  const length = Math.max(left.length, right.length)
  for (let seq = 0; seq < length; seq++) {
    const a = left[seq]
    const b = right[seq]
    if (a === undefined || b === undefined || canonicalEvent(a) !== canonicalEvent(b))
      return { seq, left: a ?? null, right: b ?? null }
  }
  return null
}
