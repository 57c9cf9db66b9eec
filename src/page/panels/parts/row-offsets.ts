/**
 * The positions of a list's rows, in pixels from its top. A list may have 50,000 rows and grow many times a second, so
 * only rows that are new or may have changed are computed again.
 */
interface RowOffsets<T> {
  /**
   * Reads the first `count` items of a list; the first `settled` of them will not change again. Another list or layout
   * starts over.
   */
  take(items: readonly T[], count: number, settled: number, layout: string, height: (item: T) => number): void
  /** Returns the position of a row, or of the end of the list. */
  of(index: number): number
  /** Returns the row at this pixel, or the nearest one. */
  at(y: number): number
  /** The height of the whole list. */
  size(): number
  /** Sets the measured height of a row. Returns the difference from the computed one. */
  correct(index: number, height: number): number
}

export function createRowOffsets<T>(): RowOffsets<T> {
  let source: readonly T[] | null = null
  let name = ''
  /** Has one more entry than there are rows: the last is the height of the list. */
  const offsets = [0]
  let reckoned = 0
  /**
   * Measured heights that differ from the computed ones. Rows that may still change are computed each time, and without
   * this the same error would return for ever.
   */
  const seen = new Map<number, { reckoned: number; height: number }>()
  const heightOf = (index: number, guess: number): number => {
    const known = seen.get(index)
    return known?.reckoned === guess ? known.height : guess
  }
  return {
    take(items, count, settled, layout, height) {
      const isSame = items === source && layout === name
      if (!isSame) seen.clear()
      const keep = isSame ? Math.min(reckoned, count, offsets.length - 1) : 0
      source = items
      name = layout
      for (let i = keep; i < count; i++) offsets[i + 1] = offsets[i]! + heightOf(i, height(items[i]!))
      offsets.length = count + 1
      reckoned = settled
    },
    of: (index) => offsets[index]!,
    at(y) {
      let low = 0
      let high = Math.max(0, offsets.length - 2)
      while (low < high) {
        const middle = (low + high + 1) >>> 1
        if (offsets[middle]! <= y) low = middle
        else high = middle - 1
      }
      return low
    },
    size: () => offsets.at(-1)!,
    correct(index, height) {
      const before = offsets[index + 1]! - offsets[index]!
      const wrong = height - before
      const known = seen.get(index)
      if (wrong !== 0) seen.set(index, { reckoned: known?.height === before ? known.reckoned : before, height })
      if (wrong !== 0) for (let i = index + 1; i < offsets.length; i++) offsets[i]! += wrong
      return wrong
    },
  }
}
