import { MS, type Ns } from '../../lib/time.ts'
import { LEVELS, type Level } from './log-line.ts'
import type { LogEntry } from './logs.ts'

/** The levels of a histogram; null stands for entries without one. */
export const HISTOGRAM_LEVELS: readonly (Level | null)[] = [...LEVELS, null]
const ROWS = HISTOGRAM_LEVELS.length
const MAX_COLUMNS = 120
const FINEST: Ns = 10 * MS

/** Counts of entries by time and level. Column 0 begins at virtual time 0. */
export interface Histogram {
  /** The time that a column covers. */
  width: Ns
  /** One list of counts for each of HISTOGRAM_LEVELS. */
  counts: Uint32Array[]
}

/**
 * Counts the entries of a list that grows at its end, and counts only new ones. When the run outgrows the columns, each
 * two become one. `settled` is the number of entries at the front that will not change again.
 */
export function growingHistogram(): (entries: readonly LogEntry[], settled: number) => Histogram {
  let source: readonly LogEntry[] | null = null
  let taken = 0
  let kept = empty()
  return (entries, settled) => {
    if (entries !== source || settled < taken) {
      source = entries
      taken = 0
      kept = empty()
    }
    for (; taken < settled; taken++) count(kept, entries[taken]!)
    const whole: Histogram = { width: kept.width, counts: kept.counts.map((row) => row.slice()) }
    for (let i = settled; i < entries.length; i++) count(whole, entries[i]!)
    return whole
  }
}

const empty = (): Histogram => ({
  width: FINEST,
  counts: Array.from({ length: ROWS }, () => new Uint32Array(MAX_COLUMNS)),
})

function count(histogram: Histogram, { t, level }: LogEntry): void {
  while (t >= histogram.width * MAX_COLUMNS) halve(histogram)
  histogram.counts[HISTOGRAM_LEVELS.indexOf(level)]![Math.floor(t / histogram.width)]!++
}

function halve(histogram: Histogram): void {
  histogram.width *= 2
  for (const row of histogram.counts) {
    for (let i = 0; i < MAX_COLUMNS / 2; i++) row[i] = row[2 * i]! + row[2 * i + 1]!
    row.fill(0, MAX_COLUMNS / 2)
  }
}
