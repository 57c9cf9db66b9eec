/** In milliseconds: how long the thread computes, and the shortest gap in which another must have run. */
const SAMPLE = 30
const GAP = 2
/** Ends the sample where the clock stands still. */
const MAX_READS = 1_000_000

/**
 * The share of a core that a computing thread gets at present, from 0 to 1. Browsers do not report the computer's load,
 * and timers stay punctual under it, because schedulers prefer threads that have slept.
 */
export function measureProcessorShare(now = (): number => performance.now()): number {
  const start = now()
  let [last, lost] = [start, 0]
  for (let reads = 0; last - start < SAMPLE && reads < MAX_READS; reads++) {
    const next = now()
    if (next - last > GAP) lost += next - last
    last = next
  }
  return last === start ? 1 : 1 - lost / (last - start)
}
