import { useMemo } from 'react'
import type { Ns } from '../../../lib/time.ts'
import { isOver, readFilter, type Span, type TracesView } from '../../../views/reducers/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import { LATEST, flattenSpans, selectVisibleLines } from './span-lines.ts'
import type { Lines, LineFilter, VisibleLines } from './span-lines.ts'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

interface Wanted {
  text: string
  zoomed: readonly [Ns, Ns] | null
  folded: ReadonlySet<number>
}

/**
 * Returns the lines that match the moment, the filter and the zoomed part of the time bar. If the filter is invalid, it
 * is ignored.
 */
export function useShown(
  view: TracesView,
  { text, zoomed, folded }: Wanted,
  { now, past }: Moment,
): { lines: Lines; look: LineFilter; shown: VisibleLines; error: string } {
  const filter = useMemo(() => readFilter(text), [text])
  const test = 'error' in filter ? null : filter.test
  const lines = useKeyedMemo(() => flattenSpans(view.roots), [view, view.version])
  // Without a filter, the lines change only with the log, not with each tick of the clock.
  const tick = past || test !== null ? now : 0
  return useKeyedMemo(() => {
    const wants =
      test === null && zoomed === null
        ? null
        : (root: Span) =>
            (zoomed === null || (root.start <= zoomed[1] && (!isOver(root, now) || root.end! >= zoomed[0]))) &&
            (test === null || test(root, now))
    const look = { now: past ? now : LATEST, folded, wants }
    return { lines, look, shown: selectVisibleLines(lines, look), error: 'error' in filter ? filter.error : '' }
  }, [lines, folded, filter, test, zoomed, past, tick])
}
