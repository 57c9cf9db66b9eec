import { setTimeout as sleep } from 'node:timers/promises'
import { read, withDescendants } from './browser-memory.ts'

const SAMPLE_MS = 700
/** A lab that is on show takes about a fifth of a core, mostly for drawing. */
const IDLE_CORES = 0.6
const MAX_SAMPLES = 90

/** The processor time (ms) of a process and its descendants. Linux counts it in hundredths of a second. */
function totalProcessorMs(pid: number): number {
  const times = withDescendants(pid).map((one) => {
    const fields = read(`/proc/${one}/stat`)
      .replace(/^.*\) /s, '')
      .split(' ')
    return 10 * (Number(fields[11] ?? 0) + Number(fields[12] ?? 0))
  })
  return times.reduce((sum, time) => sum + time, 0)
}

/** Waits until a browser has had little to do for two samples in a row, or for about a minute. */
export async function waitUntilIdle(pid: number): Promise<void> {
  for (let [samples, idle] = [0, 0]; idle < 2 && samples < MAX_SAMPLES; samples++) {
    const before = totalProcessorMs(pid)
    await sleep(SAMPLE_MS)
    idle = totalProcessorMs(pid) - before < IDLE_CORES * SAMPLE_MS ? idle + 1 : 0
  }
}
