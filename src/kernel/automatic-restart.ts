import { MS, SECOND, type Ns } from '../lib/time.ts'
import { processAt, getProcessService, type Kernel } from './kernel.ts'

/** Docker's back-off: 100 ms, doubled each time up to a minute. After 10 s of running it starts again at 100 ms. */
const [FIRST_DELAY, MAX_DELAY, RAN_WELL] = [100 * MS, 60 * SECOND, 10 * SECOND]

/**
 * [P2] The delay before the service's `restart` policy starts it again; null if it does not. Source: moby/moby,
 * restartmanager.
 */
export function restartDelay(k: Kernel, p: number, code: number): Ns | null {
  const process = processAt(k, p)
  const policy = getProcessService(k, process).restart
  if (!policy || (policy.after === 'failure' && (code === 0 || process.restarts >= (policy.most ?? Infinity))))
    return null
  process.backOff =
    process.backOff === 0 || k.state.now - process.startedAt >= RAN_WELL
      ? FIRST_DELAY
      : Math.min(process.backOff * 2, MAX_DELAY)
  process.restarts++
  return process.backOff
}
