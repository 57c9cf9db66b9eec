import { useLayoutEffect, useRef } from 'react'
import type { Ns } from '../../../lib/time.ts'
import type { PathSegment } from '../../../views/reducers/index.ts'
import { prepareCanvas } from '../parts/canvas.ts'
import { useColours } from '../parts/colours.ts'
import { useSize } from '../parts/use-size.ts'
import { BAR_COLOURS, drawRows } from './bars.ts'
import type { Row } from './rows.ts'
import { useRange, type Times } from './times.ts'
import styles from './TracesPanel.module.css'

/**
 * Everything in the visible rows that is not text. It is a single canvas that moves with the rows, so that a new moment
 * or axis changes no elements.
 */
export function BarsLayer({
  rows,
  rowHeight,
  now,
  path,
  times,
  colourOf,
}: {
  rows: readonly Row[]
  rowHeight: number
  now: Ns
  path: readonly PathSegment[]
  times: Times
  colourOf(this: void, process: string): string
}) {
  const [whole, track, canvas] = [
    useRef<HTMLDivElement>(null),
    useRef<HTMLSpanElement>(null),
    useRef<HTMLCanvasElement>(null),
  ]
  const [room, { width }] = [useSize(whole).width, useSize(track)]
  const range = useRange(times)
  const colours = useColours(BAR_COLOURS)
  const height = rows.length * rowHeight
  useLayoutEffect(() => {
    let isLatest = true
    // A new axis arrives in the same frame, right after its rows. Wait for both before drawing.
    queueMicrotask(() => {
      const ctx = isLatest && width > 0 && canvas.current !== null ? prepareCanvas(canvas.current, room, height) : null
      if (ctx !== null)
        drawRows(ctx, { rows, rowHeight, left: room - width, width, range, now, path, colourOf }, colours)
    })
    return () => {
      isLatest = false
    }
  })
  return (
    <div ref={whole} className={styles.bars} style={{ height }} aria-hidden="true">
      <span ref={track} />
      <canvas ref={canvas} style={{ width: room, height }} />
    </div>
  )
}
