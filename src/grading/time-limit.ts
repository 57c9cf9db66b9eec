/** How a wait for a sandbox has ended. `used-up`: it has computed for the whole time. `stalled`: the machine has not let it. */
export type TimeLimitEnd = 'used-up' | 'stalled'

/** A sandbox that gets less than a quarter of a processor is given up. */
const PATIENCE = 4
/** Once the time is over by the clock, the processor time is read ten times in each further period. */
const READINGS = 10

/**
 * [G22] Calls `ended` once a sandbox has had `seconds` of processor time, but not before as many have passed. Time in
 * which the machine was suspended or busy with other things is not the learner's. Returns a function that cancels it.
 */
export function watchTimeLimit(
  seconds: number,
  readProcessorSeconds: () => Promise<number>,
  ended: (how: TimeLimitEnd) => void,
): () => void {
  let [isCancelled, readingsLeft] = [false, (PATIENCE - 1) * READINGS]
  const read = async (): Promise<void> => {
    const used = await readProcessorSeconds().catch(() => -1)
    if (isCancelled) return
    if (used >= seconds) ended('used-up')
    else if (readingsLeft-- === 0) ended('stalled')
    else timer = setTimeout(read, (seconds * 1000) / READINGS)
  }
  let timer = setTimeout(read, seconds * 1000)
  return () => {
    isCancelled = true
    clearTimeout(timer)
  }
}
