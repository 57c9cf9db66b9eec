import type uPlot from 'uplot'
import { SECOND, type Ns } from '../../../lib/time.ts'
import type { FaultView, TimeRange } from '../../../views/reducers/index.ts'
import { hatch } from '../timebar/draw.ts'
import { tickText } from '../timebar/draw-axis.ts'
import { ticks } from '../timebar/scale.ts'

/** The custom properties that charts are drawn with. */
export const CHART_COLOURS = {
  line: '--line',
  strong: '--line-strong',
  faint: '--text-faint',
  soft: '--text-soft',
  surface: '--surface',
  injected: '--injected',
  injectedSoft: '--injected-soft',
  failed: '--failed',
  font: '--font',
  series1: '--series-1',
  series2: '--series-2',
  series3: '--series-3',
  series4: '--series-4',
  series5: '--series-5',
  series6: '--series-6',
  series7: '--series-7',
  series8: '--series-8',
}
export type ChartColours = Readonly<Record<keyof typeof CHART_COLOURS, string>>

const SERIES_COLOURS = 8
/** Of the lines in their order. A line is told by them where its colour is not. */
const DASHES: readonly (readonly number[])[] = [[], [6, 3], [2, 2], [8, 3, 2, 3]]

/** What a line is drawn with: by its place, or `failed` where it stands for failures. */
export type Ink = number | 'failed'

export const getSeriesColour = (colours: ChartColours, ink: Ink): string =>
  colours[ink === 'failed' ? ink : (`series${(ink % SERIES_COLOURS) + 1}` as keyof ChartColours)]
/** The second time that a colour comes, it has the next dashes. */
export const getSeriesDash = (ink: Ink): readonly number[] =>
  ink === 'failed' ? DASHES[0]! : DASHES[(ink + Math.floor(ink / SERIES_COLOURS)) % DASHES.length]!

/**
 * How lines are drawn. `areas`: with a fill below them; `stack`: with a fill down to the line before; `steps`: a value
 * holds until the next; `points`: without lines.
 */
export type Style = 'lines' | 'areas' | 'stack' | 'bars' | 'points' | 'steps'

/** What a chart shows besides its lines. It is read at each drawing, so it may change without a new plot. */
export interface Scene {
  range: TimeRange
  /** The moment that is looked at, and where the log ends. */
  now: Ns
  end: Ns
  faults: readonly FaultView[]
  /** The least that the top of the scale stands for, and fixed ends where there are any. */
  least: number
  min?: number | undefined
  max?: number | undefined
  /** Values from which on something is wrong, drawn across the chart. */
  limits: readonly { value: number; colour: string }[]
}

interface Shape {
  width: number
  height: number
  inks: readonly Ink[]
  style: Style
  format(value: number): string
}

const FONT_PX = 11

/** The options of a plot: uPlot draws its axes and lines, and calls back for what lies behind them. */
export function buildPlotOptions(
  { width, height, inks, style, format }: Shape,
  scene: { current: Scene },
  colours: ChartColours,
  paths: uPlot.Series.PathBuilderFactories,
): uPlot.Options {
  const font = `${FONT_PX}px ${colours.font}`
  const axis = { stroke: colours.faint, font, ticks: { show: false }, grid: { stroke: colours.line, width: 1 } }
  return {
    width,
    height,
    padding: [8, 6, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    select: { show: false, left: 0, top: 0, width: 0, height: 0 },
    scales: {
      x: { time: false, range: () => [scene.current.range.from / SECOND, scene.current.range.to / SECOND] },
      y: { range: (_plot, min, max) => scaleOf(scene.current, min, max) },
    },
    axes: [
      { ...axis, size: FONT_PX + 6, gap: 2, ...timeAxis(scene) },
      {
        ...axis,
        gap: 4,
        splits: (_plot, _axis, min, max) => valuesBetween(min, max, height),
        values: (_plot, splits) => splits.map((value) => format(value)),
        size: (_plot, values) => 10 + textWidth(values),
      },
    ],
    series: [{}, ...inks.map((ink) => seriesOf(ink, style, colours, paths))],
    ...(style === 'stack' ? { bands: inks.slice(1).map((_ink, i): uPlot.Band => ({ series: [i + 2, i + 1] })) } : {}),
    hooks: {
      drawClear: [
        (plot) =>
          inPixels(plot, (ctx, box) => {
            drawFaults(ctx, box, scene.current, colours)
          }),
      ],
      draw: [
        (plot) =>
          inPixels(plot, (ctx, box) => {
            drawLimits(ctx, box, plot, scene.current)
            drawNow(ctx, box, scene.current, colours)
          }),
      ],
    },
  }
}

function seriesOf(
  ink: Ink,
  style: Style,
  colours: ChartColours,
  paths: uPlot.Series.PathBuilderFactories,
): uPlot.Series {
  const stroke = getSeriesColour(colours, ink)
  const path =
    style === 'bars'
      ? paths.bars!({ size: [0.8, 40], align: -1 })
      : style === 'steps'
        ? paths.stepped!({ align: -1 })
        : style === 'points'
          ? () => null
          : undefined
  return {
    stroke,
    width: 1.5,
    dash: [...getSeriesDash(ink)],
    points: { size: 4, fill: stroke, filter: isolatedPoints, ...(style === 'points' ? { show: true } : {}) },
    ...(path ? { paths: path } : {}),
    ...(style === 'areas' || style === 'bars' || style === 'stack'
      ? { fill: stroke.replace(')', ` / ${style === 'stack' ? 0.35 : 0.2})`) }
      : {}),
  }
}

/** Where points are too dense to be marked, a value between two gaps would have neither a line nor a mark. */
const isolatedPoints: uPlot.Series.Points.Filter = ({ data }, series, areAllShown) => {
  const values = [...data[series]!]
  const isGap = (i: number): boolean => (values[i] ?? null) === null
  return areAllShown ? null : values.flatMap((_, i) => (!isGap(i) && isGap(i - 1) && isGap(i + 1) ? [i] : []))
}

/** The moments that the time bar names. */
const timeAxis = (scene: { current: Scene }): Pick<uPlot.Axis, 'align' | 'splits' | 'values'> => {
  const marks = (plot: uPlot) => ticks(scene.current.range, Math.max(1, plot.width / 76))
  return {
    // Beside its line, as on the time bar.
    align: 1,
    splits: (plot) => marks(plot).at.map((t) => t / SECOND),
    values(plot, splits) {
      const { step } = marks(plot)
      const { from, to } = scene.current.range
      return splits.map((t) => {
        const text = tickText(t * SECOND, step, { from, to })
        return ((to - t * SECOND) / (to - from)) * plot.width < text.length * 6 ? '' : text
      })
    },
  }
}

/** From zero, if nothing is below it, to a round number above all values. */
function scaleOf(
  { least, min: fixedMin, max: fixedMax }: Pick<Scene, 'least' | 'min' | 'max'>,
  min: number | null,
  max: number | null,
): [number, number] {
  const [low, high] = [Math.min(0, min ?? 0), Math.max(least, max ?? 0)]
  const bottom = fixedMin ?? (low < 0 ? -roundUp(-low) : 0)
  const top = fixedMax ?? Math.max(bottom < 0 ? 0 : least, roundUp(high))
  return top > bottom ? [bottom, top] : [bottom, bottom + 1]
}

const ROUND = [1, 1.5, 2, 3, 4, 5, 6, 8, 10]
function roundUp(value: number): number {
  if (value <= 0) return 0
  const power = 10 ** Math.floor(Math.log10(value))
  return (ROUND.find((one) => one * power >= value * 0.999_999) ?? 10) * power
}

/** Round values for the axis, with room for a line of text each. */
function valuesBetween(min: number, max: number, height: number): number[] {
  const count = Math.max(2, Math.min(6, Math.floor(height / 36)))
  const rough = (max - min) / count
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = ([1, 2, 2.5, 5, 10].find((one) => one * power >= rough * 0.999_999) ?? 10) * power
  const values: number[] = []
  for (let i = Math.ceil(min / step - 1e-9); i * step <= max + step * 1e-9; i++)
    values.push(Number((i * step).toPrecision(12)))
  return values
}

/**
 * Eleven pixels high, a character is about 6.2 wide: measuring each at every drawing would cost more than the lines.
 */
const textWidth = (values: readonly (string | number | null)[] | null): number =>
  Math.max(...(values ?? ['']).map((text) => String(text ?? '').length)) * 6.2

interface Box {
  left: number
  top: number
  width: number
  height: number
}

/** Draws in CSS pixels, within the lines' part of the canvas. */
function inPixels({ ctx, bbox }: uPlot, draw: (ctx: CanvasRenderingContext2D, box: Box) => void): void {
  const scale = devicePixelRatio || 1
  ctx.save()
  ctx.scale(scale, scale)
  const box = { left: bbox.left / scale, top: bbox.top / scale, width: bbox.width / scale, height: bbox.height / scale }
  ctx.beginPath()
  ctx.rect(box.left, box.top, box.width, box.height)
  ctx.clip()
  draw(ctx, box)
  ctx.restore()
}

const xIn = ({ left, width }: Box, { from, to }: TimeRange, t: Ns): number => left + ((t - from) / (to - from)) * width

function drawFaults(
  ctx: CanvasRenderingContext2D,
  box: Box,
  { range, end, faults }: Scene,
  colours: ChartColours,
): void {
  for (const { armedAt, clearedAt } of faults) {
    const [from, to] = [
      Math.max(box.left, xIn(box, range, armedAt)),
      Math.min(box.left + box.width, xIn(box, range, clearedAt ?? end)),
    ]
    if (to < box.left || from > box.left + box.width) continue
    const width = Math.max(2, to - from)
    ctx.fillStyle = colours.injectedSoft
    ctx.fillRect(from, box.top, width, box.height)
    hatch(ctx, from, box.top, width, box.height, colours.injected)
    ctx.fillStyle = colours.injected
    ctx.fillRect(from, box.top, 1, box.height)
  }
}

function drawLimits(ctx: CanvasRenderingContext2D, box: Box, plot: uPlot, { limits }: Scene): void {
  ctx.setLineDash([5, 4])
  for (const { value, colour } of limits) {
    const y = Math.round(box.top + plot.valToPos(value, 'y')) + 0.5
    ctx.strokeStyle = colour
    ctx.beginPath()
    ctx.moveTo(box.left, y)
    ctx.lineTo(box.left + box.width, y)
    ctx.stroke()
  }
  ctx.setLineDash([])
}

/** The moment of the time bar. What comes after it is pale. */
function drawNow(ctx: CanvasRenderingContext2D, box: Box, { range, now, end }: Scene, colours: ChartColours): void {
  if (now >= end) return
  const x = xIn(box, range, now)
  ctx.fillStyle = colours.surface
  ctx.globalAlpha = 0.6
  ctx.fillRect(x, box.top, box.left + box.width - x, box.height)
  ctx.globalAlpha = 1
  ctx.fillStyle = colours.strong
  ctx.fillRect(Math.round(x) - 0.5, box.top, 1.5, box.height)
}
