import type { Ns } from '../../../lib/time.ts'
import { isOver, lockWait, outcomeAt, ownWork, workedUntil } from '../../../views/reducers/index.ts'
import type { PathSegment, Span, Stretch, TimeRange } from '../../../views/reducers/index.ts'
import type { Row } from './rows.ts'
import { drawSigns } from './row-markers.ts'

/** The custom properties with the bars' colours. */
export const BAR_COLOURS = {
  surface: '--surface',
  idle: '--line-strong',
  work: '--text-soft',
  failed: '--failed',
  accent: '--accent',
  path: '--text',
  fold: '--text-faint',
  degraded: '--degraded',
}
type Colours = Readonly<Record<keyof typeof BAR_COLOURS, string>>

export interface Scene {
  /** The rows, from top to bottom. */
  rows: readonly Row[]
  rowHeight: number
  /** Where the bars begin, in px from the left, and the width available to them. */
  left: number
  width: number
  range: TimeRange
  now: Ns
  /** The critical path of the selected request. */
  path: readonly PathSegment[]
  colourOf(process: string): string
}

/** The minimum width (px) of a visible bar. */
const MIN_BAR_WIDTH = 2

/**
 * Draws each request as a bar from sent to answered, in the colour of the service that handles it. Shapes distinguish
 * the parts: filled, framed, hatched, with a line above or below.
 */
export function drawRows(ctx: CanvasRenderingContext2D, scene: Scene, colours: Colours): void {
  const middleOf = (i: number) => (i + 0.5) * scene.rowHeight
  scene.rows.forEach((row, i) => drawSigns(ctx, row, middleOf(i), scene.now, colours))
  ctx.translate(scene.left, 0)
  scene.rows.forEach(({ span }, i) => new Bar(ctx, scene, colours, middleOf(i)).draw(span))
}

class Bar {
  readonly #ctx: CanvasRenderingContext2D
  readonly #scene: Scene
  readonly #colours: Colours
  readonly #middle: number

  constructor(ctx: CanvasRenderingContext2D, scene: Scene, colours: Colours, middle: number) {
    this.#ctx = ctx
    this.#scene = scene
    this.#colours = colours
    this.#middle = middle
  }

  draw(span: Span): void {
    const { range, now, path } = this.#scene
    const end = isOver(span, now) ? span.end! : now
    const idleUntil = span.kind === 'call' ? workedUntil(span, now) : end
    if (Math.max(end, idleUntil) < range.from) return this.#pointer(3, -1)
    if (span.start > range.to) return this.#pointer(this.#scene.width - 3, 1)
    const hasFailed = this.#whole(span, end)
    this.#each(
      ownWork(span, now).map(({ from, to }) => ({ from, to: Math.min(to, end) })),
      -3,
      6,
      hasFailed ? this.#colours.failed : this.#scene.colourOf(span.to),
    )
    const locked = lockWait(span, now)
    if (locked) this.#each([locked], -3, 6, this.#colours.degraded)
    if (idleUntil > end) this.#forNobody({ from: Math.max(end, span.arrived ?? 0), to: idleUntil })
    this.#each(
      path.filter((piece) => piece.span === span),
      7,
      2,
      this.#colours.path,
    )
    if (span.exported !== null)
      this.#each([span.exported], -10, 2, span.exported.isCutOff ? this.#colours.failed : this.#colours.accent)
    for (const failed of [false, true]) {
      const lines = span.lines.filter((line) => line.t <= now && line.failed === failed)
      this.#each(
        lines.map(({ t }) => ({ from: t, to: t })),
        -8,
        16,
        failed ? this.#colours.failed : this.#colours.accent,
      )
    }
  }

  /** Draws the bar from sent to answered. Returns whether the work in it is shown as failed. */
  #whole(span: Span, end: Ns): boolean {
    const { failed, work, accent, surface } = this.#colours
    const [x, width] = this.#across({ from: span.start, to: end })
    const outcome = outcomeAt(span, this.#scene.now)
    this.#rect(x, width, -6, 12, surface)
    if (outcome === 'waiting') {
      this.#ctx.setLineDash([3, 3])
      this.#ctx.strokeStyle = work
      this.#ctx.lineWidth = 1
      this.#ctx.strokeRect(x + 0.5, this.#middle - 5.5, Math.max(1, width - 1), 11)
      this.#ctx.setLineDash([])
      this.#rect(x + width - 2, 2, -6, 12, accent)
      return false
    }
    this.#ctx.globalAlpha = 0.45
    this.#rect(x, width, -6, 12, outcome === 'ok' ? this.#scene.colourOf(span.to) : failed)
    this.#ctx.globalAlpha = 1
    if (outcome === 'gave up') this.#rect(x + width - 3, 3, -6, 12, failed)
    return outcome === 'failed'
  }

  /** Draws work whose caller no longer waited: stripes in a frame. */
  #forNobody(stretch: Stretch): void {
    const { work, surface } = this.#colours
    const [x, width] = this.#across(stretch)
    this.#rect(x, width, -3, 6, work)
    for (let at = x + 1; at < x + width - 1; at += 5) this.#rect(at, Math.min(3, x + width - 1 - at), -2, 4, surface)
  }

  /** Draws an arrow towards a bar that is outside the visible range. */
  #pointer(x: number, way: 1 | -1): void {
    const ctx = this.#ctx
    ctx.fillStyle = this.#colours.idle
    ctx.beginPath()
    ctx.moveTo(x - 2 * way, this.#middle - 4)
    ctx.lineTo(x + 2 * way, this.#middle)
    ctx.lineTo(x - 2 * way, this.#middle + 4)
    ctx.fill()
  }

  /** Draws time ranges at this offset from the middle of the row. If several share a pixel, only one is drawn. */
  #each(stretches: readonly Stretch[], top: number, height: number, colour: string): void {
    let drawnTo = -Infinity
    for (const stretch of stretches) {
      if (stretch.to < stretch.from || stretch.to < this.#scene.range.from || stretch.from > this.#scene.range.to)
        continue
      const [x, width] = this.#across(stretch)
      if (x + width <= drawnTo + 0.5) continue
      drawnTo = x + width
      this.#rect(x, width, top, height, colour)
    }
  }

  #rect(x: number, width: number, top: number, height: number, colour: string): void {
    this.#ctx.fillStyle = colour
    this.#ctx.fillRect(x, this.#middle + top, width, height)
  }

  /** Returns the position and width of a time range on the axis, in px. */
  #across({ from, to }: Stretch): [number, number] {
    const { range, width } = this.#scene
    const x = (t: Ns): number => Math.max(0, Math.min(1, (t - range.from) / (range.to - range.from))) * width
    return [Math.min(x(from), width - MIN_BAR_WIDTH), Math.max(MIN_BAR_WIDTH, x(to) - x(from))]
  }
}
