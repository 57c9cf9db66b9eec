/** Returns when each extra attempt begins, once there are `next` of them. The latest are taken away first. */
export const rescheduleExtraAttempts = (
  from: readonly number[],
  present: number,
  next: number,
  now: number,
): number[] =>
  next >= present
    ? [...from, ...Array<number>(next - present).fill(now)]
    : from.slice(0, Math.max(0, from.length - (present - next)))
