import type { Ns } from '../../lib/time.ts'
import { firstAfter } from '../reducers/index.ts'

/** The smallest block that is kept sorted, and how many blocks of one size make a block of the next. */
const MIN_BLOCK_SIZE = 64
const FACTOR = 8

/**
 * A growing list of durations that gives exact percentiles of any slice. A slice is covered with aligned blocks of 64,
 * 512, 4,096, ... values, and each block is sorted only once. So a panel can keep asking about a whole run of hours
 * without sorting all of it again.
 */
export class Durations {
  readonly #values: Ns[] = []
  readonly #blocks = new Map<string, Float64Array>()

  add(duration: Ns): void {
    this.#values.push(Math.round(duration))
  }

  /**
   * Percentiles (1 to 100) of the values from index `from` up to `to`, by nearest rank: the shortest of them that at
   * least this share does not exceed. Unlike an interpolated value, it is a time that a request really took.
   */
  percentiles(percents: readonly number[], from: number, to: number): Ns[] | null {
    if (to <= from) return null
    const blocks = this.#cover(from, to)
    return percents.map((percent) => valueOfRank(blocks, Math.ceil((percent * (to - from)) / 100)))
  }

  #cover(from: number, to: number): Float64Array[] {
    const blocks: Float64Array[] = []
    for (let at = from; at < to; at += blocks.at(-1)!.length) {
      const fits = (size: number): boolean => at % size === 0 && at + size <= to
      if (fits(MIN_BLOCK_SIZE)) {
        let size = MIN_BLOCK_SIZE
        while (fits(size * FACTOR)) size *= FACTOR
        blocks.push(this.#block(at, size))
      } else blocks.push(this.#sorted(at, Math.min(to, at - (at % MIN_BLOCK_SIZE) + MIN_BLOCK_SIZE)))
    }
    return blocks
  }

  #block(at: number, size: number): Float64Array {
    const key = `${at} ${size}`
    if (!this.#blocks.has(key)) this.#blocks.set(key, this.#sorted(at, at + size))
    return this.#blocks.get(key)!
  }

  #sorted(from: number, to: number): Float64Array {
    return new Float64Array(this.#values.slice(from, to)).sort()
  }
}

/** Bisects for the value that would be at `rank`, counted from 1, if the sorted blocks were merged. */
function valueOfRank(blocks: readonly Float64Array[], rank: number): Ns {
  let [low, high] = [0, Math.max(...blocks.map((block) => block.at(-1)!))]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    let count = 0
    for (const block of blocks) count += firstAfter(block.length, (i) => block[i]!, middle)
    if (count >= rank) high = middle
    else low = middle + 1
  }
  return low
}
