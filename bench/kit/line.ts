import { median as medianOrNull } from '../../src/lib/median.ts'
import type { Bench, Line, Rounds } from './bench.ts'

/** A benchmark without a measurement has failed. */
export function median(values: readonly number[]): number {
  const middle = medianOrNull(values)
  if (middle === null) throw new Error('the median of no values')
  return middle
}

/** Rounds to four significant digits, because one run on a shared machine cannot be more exact. */
export const rounded = (value: number): number => Number(value.toPrecision(4))

/** Returns the medians of the rounds and their ratio, which is above 1 if our side is better. */
export function lineOf(bench: Bench, rounds: Rounds): Line {
  const ours = median(rounds.ours)
  const peer = rounds.peer.length > 0 ? median(rounds.peer) : null
  const ratio = peer === null ? null : bench.better === 'less' ? peer / ours : ours / peer
  return {
    name: bench.name,
    ours: rounded(ours),
    peer: peer === null ? null : rounded(peer),
    unit: bench.unit,
    ratio: ratio === null ? null : rounded(ratio),
    ...rounds.extra,
    rounds: { ours: rounds.ours.map(rounded), peer: rounds.peer.map(rounded) },
  }
}
