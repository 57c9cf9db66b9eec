import { useCallback, useLayoutEffect, useRef, useState } from 'react'
import { useStore } from 'zustand/react'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Ns } from '../../../lib/time.ts'
import { wholeExtent, type Span, type TimeRange } from '../../../views/reducers/index.ts'
import { computeRowsRange, fitAxisRange, type Row } from './rows.ts'

/**
 * The time range of the bars, and the request to which it was fitted; null for the rows in view. Scrolling changes it
 * without rendering the panel again.
 */
export type Times = StoreApi<{ of: Span | null; range: TimeRange }>

export const useRange = (times: Times): TimeRange => useStore(times, ({ range }) => range)

/** Keeps the axis fitted to the selected request, or to the rows in view. `rowsBetween` includes both ends. */
export function useTimes(
  root: Span | null,
  now: Ns,
  rowsBetween: (first: number, last: number) => readonly Row[],
): { times: Times; onView(first: number, last: number): void } {
  const [times] = useState(() =>
    createStore<{ of: Span | null; range: TimeRange }>(() => ({ of: null, range: { from: 0, to: now } })),
  )
  const inView = useRef<readonly [number, number]>([0, 20])
  const isNew = useRef(true)
  const fit = () => {
    const wanted = (root === null ? computeRowsRange(rowsBetween(...inView.current), now) : wholeExtent(root, now)) ?? {
      from: 0,
      to: now,
    }
    const before = times.getState()
    const range = fitAxisRange(before.of === root && !isNew.current ? before.range : null, wanted)
    isNew.current = false
    if (range !== before.range || root !== before.of) times.setState({ of: root, range })
  }
  const latest = useRef(fit)
  latest.current = fit
  useLayoutEffect(fit)
  const onView = useCallback((first: number, last: number) => {
    inView.current = [first, last]
    latest.current()
  }, [])
  return { times, onView }
}
