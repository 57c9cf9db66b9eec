import { firstFrom } from '../../../views/reducers/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'

/** 1,234 is read aloud as 1.2k. */
const short = (n: number) =>
  n < 1000 ? String(n) : n < 10_000 ? `${(n / 1000).toFixed(1)}k` : `${Math.round(n / 1000)}k`

/** A tab's count is only for screen readers. It takes no space, because the panel itself shows it. */
export function Count({ n }: { n: number }) {
  return n === 0 ? null : <span className="visually-hidden"> {short(n)}</span>
}

/**
 * Returns the number of items at the moment in view. This is a search in the list, because computing a view for each
 * moment would slow down the time bar.
 */
export const countUpTo = (list: readonly { seq: number }[], { count, past }: Moment): number =>
  past ? firstFrom(list.length, (i) => list[i]!.seq, count) : list.length
