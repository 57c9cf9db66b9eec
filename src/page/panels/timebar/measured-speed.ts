import type { Pace } from '../../../contract/commands.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'

/** The virtual time at a moment of wall time (ms). */
export interface Sample {
  wall: number
  now: Ns
}

/** How much wall time (ms) the measurement covers, and the minimum before it shows anything. */
const SPAN_MS = 3000
const MIN_MS = 1500
/** A paced run counts as slow below this share of its pace. */
const SLOW = 0.8

/**
 * Keeps the samples of the last few seconds. If the clock has gone back, it belongs to another run, and they are
 * dropped.
 */
export function withSample(samples: readonly Sample[], sample: Sample): readonly Sample[] {
  const last = samples.at(-1)
  if (last && sample.now < last.now) return [sample]
  return [...samples.filter(({ wall }) => sample.wall - wall <= SPAN_MS), sample]
}

/**
 * Describes a run's real speed in virtual seconds per second of wall time: if a paced run is too slow, or how fast "as
 * fast as possible" is. Returns '' if there is nothing to say.
 */
export function speedText(samples: readonly Sample[], pace: Pace): string {
  const [first, last] = [samples[0], samples.at(-1)]
  if (!first || !last || last.wall - first.wall < MIN_MS) return ''
  const speed = (last.now - first.now) / SECOND / ((last.wall - first.wall) / 1000)
  if (pace.mode === 'max') return speed > 0 ? `running at ${times(speed)}` : 'running'
  if (pace.mode !== 'paced' || speed >= SLOW * pace.speed) return ''
  return 'Slow: this device is busy'
}

/** A rough number is enough: ×0.03, ×0.3, ×4.2, ×42, ×1230. */
function times(speed: number): string {
  return `\u00d7${speed >= 100 ? Math.round(speed / 10) * 10 : Number(speed.toPrecision(speed < 10 && speed >= 1 ? 2 : speed < 1 ? 1 : 2))}`
}
