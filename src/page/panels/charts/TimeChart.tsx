import { useEffect, useLayoutEffect, useRef, useEffectEvent, type PointerEvent } from 'react'
import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { useLessonStores } from '../../lab/index.ts'
import { faults, type TimeRange } from '../../../views/reducers/index.ts'
import { useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { useColours } from '../parts/colours.ts'
import { useSize } from '../parts/use-size.ts'
import { goToMoment, findNearestTime, useCrosshair } from './crosshair.tsx'
import styles from './chart.module.css'
import { CHART_COLOURS, buildPlotOptions, type Ink, type Scene, type Style } from './plot.ts'

/**
 * A name and a value for each of the chart's times. `ink`: other than that of its place. `drawn`: where its values are
 * drawn, if they stand on others.
 */
export interface Line {
  name: string
  values: readonly (number | null)[]
  drawn?: readonly (number | null)[]
  ink?: Ink
}

export interface ChartProps {
  times: readonly Ns[]
  lines: readonly Line[]
  range: TimeRange
  moment: Moment
  format(value: number): string
  height: number
  style?: Style
  /** The least that the top of the scale stands for. */
  least?: number
  scale?: { min?: number | undefined; max?: number | undefined }
  limits?: Scene['limits']
}

const NO_LIMITS: Scene['limits'] = []

/** Lines over virtual time, with the active faults behind them. A click returns to that moment. */
export function TimeChart({
  times,
  lines,
  range,
  moment,
  format,
  height,
  style = 'lines',
  least = 0,
  scale = {},
  limits = NO_LIMITS,
}: ChartProps) {
  const { ui } = useLessonStores()
  const frame = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot | null>(null)
  const crosshair = useCrosshair()
  const colours = useColours(CHART_COLOURS)
  const armed = useWholeView(faults, moment)
  const { width } = useSize(frame)
  const scene = useRef<Scene>(null!)
  scene.current = { range, now: moment.now, end: moment.end, faults: armed.all, least, limits, ...scale }
  const inks = lines.map(({ ink }, i) => ink ?? i)
  const shape = JSON.stringify([inks, style, height])

  const hasRoom = width > 0
  const newPlot = useEffectEvent(
    () =>
      new uPlot(
        buildPlotOptions({ width, height, inks, style, format }, scene, colours, uPlot.paths),
        dataOf(times, lines),
        frame.current!,
      ),
  )
  useLayoutEffect(() => {
    if (!hasRoom) return
    const made = newPlot()
    plot.current = made
    return () => {
      made.destroy()
      plot.current = null
    }
  }, [shape, colours, hasRoom])

  useLayoutEffect(() => {
    if (width > 0 && plot.current?.width !== width) plot.current?.setSize({ width, height })
  }, [width, height])
  useLayoutEffect(() => {
    plot.current?.setData(dataOf(times, lines))
  }, [times, lines, range.from, range.to, moment.now, armed.version, limits])

  const line = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const place = () => {
      const [t, made] = [crosshair.getState().t, plot.current]
      const x = t === null || made === null ? -1 : made.valToPos(t / SECOND, 'x')
      line.current!.hidden = made === null || x < 0 || x > made.bbox.width / devicePixelRatio
      if (made !== null) line.current!.style.transform = `translateX(${made.bbox.left / devicePixelRatio + x}px)`
    }
    place()
    return crosshair.subscribe(place)
  })

  const timeAt = (event: PointerEvent): Ns | null => {
    const made = plot.current
    if (made === null) return null
    const x = event.clientX - frame.current!.getBoundingClientRect().left - made.bbox.left / devicePixelRatio
    return findNearestTime(times, made.posToVal(x, 'x') * SECOND)
  }
  return (
    <div
      ref={frame}
      className={styles.chart}
      style={{ height }}
      aria-hidden="true"
      onPointerMove={(event) => {
        crosshair.setState({ t: timeAt(event) })
      }}
      onPointerLeave={() => {
        crosshair.setState({ t: null })
      }}
      onClick={(event) => {
        const t = timeAt(event as unknown as PointerEvent)
        if (t !== null) goToMoment(ui, moment, t)
      }}
    >
      <div ref={line} className={styles.crosshair} hidden />
    </div>
  )
}

/** A plot cannot draw what is no number or endless. */
const dataOf = (times: readonly Ns[], lines: readonly Line[]): uPlot.AlignedData => [
  times.map((t) => t / SECOND),
  ...lines.map(({ values, drawn = values }) =>
    drawn.map((value) => (value !== null && Number.isFinite(value) ? value : null)),
  ),
]
