import { useEffect, useLayoutEffect, useMemo, useRef, useState, type PointerEvent } from 'react'
import { flushSync } from 'react-dom'
import type { Ns } from '../../../lib/time.ts'
import { logKey, useChecks, useLessonStores, useRun, useStarting, useUi } from '../../lab/index.ts'
import { clockText, durationText, faults, numberText, whoText } from '../../../views/reducers/index.ts'
import { useAbandonedRun } from '../../workbench/time/run-difference.ts'
import { useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { prepareCanvas } from '../parts/canvas.ts'
import { useColours } from '../parts/colours.ts'
import { useSize } from '../parts/use-size.ts'
import { drawAxis, STRIP_COLOURS } from './draw-axis.ts'
import { useEventWords, useRunDrawing } from './lazy-modules.ts'
import type { NearbyEvents } from './nearby-events.ts'
import { INSET, pan, xToTime, wholeRun, timeToX, zoom } from './scale.ts'
import styles from './TimeBar.module.css'
import { useRunCode } from './use-run-code.ts'

/** The maximum distance (px) between the pointer and a mark that the tooltip describes. */
const REACH_PX = 5
const NO_FAILURES: readonly Ns[] = []

/**
 * The run as a strip. Drag to go back to a moment. Zoom with the wheel or + and -, or into a range with Shift and drag.
 * The arrow keys move between events.
 */
export function Strip() {
  const frame = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const { width, height } = useSize(frame)
  const { ui } = useLessonStores()
  const moment = useMoment()
  const words = useEventWords(moment.events.length > 0)
  const isStarting = useStarting()
  const drawing = useRunDrawing(isStarting || moment.events.length > 0 || moment.source.kind === 'check')
  const chosen = useUi((state) => state.range)
  const { timeline, handleStripKey } = useRunCode(moment)
  const lines = useWholeView(timeline, moment)
  const armed = useWholeView(faults, moment)
  const colours = useColours(STRIP_COLOURS)
  const failures = useCheckFailures()
  const pointOfNoReturn = usePointOfNoReturn()
  const difference = useAbandonedRun()?.difference ?? null
  const range = useMemo(
    () => (chosen ? { from: chosen[0], to: chosen[1] } : wholeRun(moment.end)),
    [chosen, moment.end],
  )
  const [pointed, setPointed] = useState<(NearbyEvents & { x: number }) | null>(null)
  /** The number of requests that each drawn one stands for. */
  const [each, setEach] = useState(1)
  /** The moment at which the strip got the focus; null without it. */
  const [focusedAt, setFocusedAt] = useState<Ns | null>(null)
  const isRunning = useRun((run) => run.status === 'running')
  const [brush, setBrush] = useState<{ from: number; to: number } | null>(null)

  useLayoutEffect(() => {
    const ctx = width === 0 ? null : prepareCanvas(canvas.current!, width, height)
    if (ctx === null) return
    const shown = { timeline: lines, faults: armed, range, end: moment.end, checkFailures: failures, pointOfNoReturn }
    drawAxis(ctx, { width, height }, shown, colours)
    if (drawing) setEach(Math.round(drawing.drawRun(ctx, { width, height }, shown, colours)))
  }, [
    width,
    height,
    lines,
    lines.version,
    armed,
    armed.version,
    range,
    moment.end,
    failures,
    pointOfNoReturn,
    colours,
    drawing,
  ])

  // React's wheel listeners are passive, so they could not stop the page from scrolling while the strip zooms.
  useEffect(() => {
    const element = frame.current
    if (!element) return
    const onWheel = (event: WheelEvent) => {
      event.preventDefault()
      const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey
      const delta = event.deltaX || event.deltaY
      const at = xToTime(event.clientX - element.getBoundingClientRect().left, range, width)
      const next = sideways
        ? pan(range, (delta / Math.max(1, width - 2 * INSET)) * (range.to - range.from), moment.end)
        : zoom(range, Math.exp(event.deltaY / 300), at, moment.end)
      const whole = wholeRun(moment.end)
      ui.getState().setRange(next.from <= 0 && next.to >= whole.to ? null : [next.from, next.to])
    }
    element.addEventListener('wheel', onWheel, { passive: false })
    return () => element.removeEventListener('wheel', onWheel)
  }, [range, width, moment.end, ui])

  const xIn = (event: PointerEvent) => event.clientX - frame.current!.getBoundingClientRect().left
  const moveTo = (x: number) => {
    const t = Math.max(0, Math.round(xToTime(x, range, width)))
    if (t >= moment.end && moment.source.kind === 'run') ui.setState({ cursor: null, selectedSeq: null })
    else ui.setState({ cursor: Math.min(t, moment.end), selectedSeq: null })
  }
  const onDown = (event: PointerEvent) => {
    if (event.button !== 0 || moment.events.length === 0) return
    frame.current!.setPointerCapture(event.pointerId)
    const x = xIn(event)
    if (event.shiftKey) setBrush({ from: x, to: x })
    else moveTo(x)
  }
  // React would render what the pointer is at after the moment that it moves to, in a frame of its own.
  const onMove = (event: PointerEvent) =>
    flushSync(() => {
      const x = xIn(event)
      if (brush) setBrush({ ...brush, to: x })
      else if (event.buttons === 1 && frame.current!.hasPointerCapture(event.pointerId)) moveTo(x)
      const reach = (REACH_PX / Math.max(1, width - 2 * INSET)) * (range.to - range.from)
      const t = xToTime(x, range, width)
      const near = words?.describeNearbyEvents(lines, armed, moment.events, t, reach)
      const isTurn = pointOfNoReturn !== null && Math.abs(pointOfNoReturn - t) <= reach
      setPointed(
        near === undefined || moment.events.length === 0
          ? null
          : { ...near, lines: isTurn ? ['Point of no return', ...near.lines] : near.lines, x },
      )
    })
  const onUp = () => {
    if (brush && Math.abs(brush.to - brush.from) > 4) {
      const [from, to] = [Math.min(brush.from, brush.to), Math.max(brush.from, brush.to)]
      ui.getState().setRange([xToTime(from, range, width), xToTime(to, range, width)])
    }
    setBrush(null)
  }

  const cursorX = timeToX(moment.now, range, width)
  const differenceX = difference !== null && moment.source.kind === 'run' ? timeToX(difference.t, range, width) : -1
  const inPast = moment.past
  const here = moment.events[moment.count - 1]
  // [U43] A screen reader reads out every new value of a slider that has the focus.
  const heldAt = isRunning && moment.live ? focusedAt : null
  return (
    <div
      ref={frame}
      className={styles.strip}
      role="slider"
      tabIndex={0}
      aria-label="Moment of virtual time"
      aria-valuemin={0}
      aria-valuemax={Math.round(moment.end / 1e6)}
      aria-valuenow={Math.round((heldAt ?? moment.now) / 1e6)}
      aria-valuetext={
        heldAt !== null
          ? 'now, running'
          : `${clockText(moment.now)}${inPast ? '' : ', now'}${here && words ? `: ${whoText(here.process)} ${words.describeEvent(here)}` : ''}`
      }
      onFocus={() => setFocusedAt(moment.now)}
      onBlur={() => setFocusedAt(null)}
      onPointerDown={onDown}
      onPointerMove={onMove}
      onPointerUp={onUp}
      onPointerLeave={() => setPointed(null)}
      onDoubleClick={() => ui.getState().setRange(null)}
      onKeyDown={(event) => {
        if (handleStripKey(event, { ui: ui.getState(), moment, range, timeline: lines })) event.preventDefault()
      }}
    >
      <canvas ref={canvas} className={styles.canvas} style={{ width, height }} aria-hidden="true" />
      {inPast && cursorX < width && (
        <div className={styles.veil}>
          <i style={{ transform: `translateX(${Math.max(0, cursorX)}px)` }} />
        </div>
      )}
      {moment.events.length > 0 && cursorX >= 0 && cursorX <= width && (
        <div
          className={styles.cursor}
          data-past={inPast || undefined}
          style={{ transform: `translateX(${cursorX}px)` }}
        />
      )}
      {differenceX >= 0 && differenceX <= width && (
        <div
          className={styles.difference}
          aria-hidden="true"
          title="The first difference from the run that you left"
          style={{ left: differenceX }}
          onPointerDown={(event) => {
            event.stopPropagation()
            ui.getState().select(difference!.seq, difference!.t)
          }}
        >
          ≠
        </div>
      )}
      {brush && (
        <div
          className={styles.brush}
          style={{ left: Math.min(brush.from, brush.to), width: Math.abs(brush.to - brush.from) }}
        />
      )}
      {pointed && !brush && pointed.lines.length > 0 && (
        <div
          className={styles.tip}
          style={{ transform: `translateX(${Math.max(0, Math.min(width - 240, pointed.x - 120))}px)` }}
        >
          <b>{clockText(pointed.t)}</b>
          {pointed.lines.map((line, i) => (
            <span key={i}>{line}</span>
          ))}
        </div>
      )}
      {(chosen !== null || each > 1) && (
        <span className={styles.zoomed}>
          {[
            ...(chosen ? [`${durationText(range.to - range.from)} in view`] : []),
            ...(each > 1 ? [`1 in ${numberText(each)} requests drawn`] : []),
          ].join(', ')}
        </span>
      )}
    </div>
  )
}

/** Returns the point of no return of the check whose world is in view, if it has been searched. */
function usePointOfNoReturn(): Ns | null {
  const source = useUi((state) => state.source)
  return useChecks(({ pointsOfNoReturn }) => {
    const search = source.kind !== 'check' ? undefined : pointsOfNoReturn.get(logKey(source.id, source.seed))
    return search?.status === 'done' ? (search.found.moment?.t ?? null) : null
  })
}

/** Returns the moments at which the check whose world is in view found something wrong. */
function useCheckFailures(): readonly Ns[] {
  const source = useUi((state) => state.source)
  const results = useChecks((state) => state.results)
  return useMemo(
    () =>
      source.kind !== 'check'
        ? NO_FAILURES
        : results
            .filter((r) => r.id === source.id && r.seed === source.seed && r.outcome !== 'passed')
            .map((r) => r.at),
    [source, results],
  )
}
