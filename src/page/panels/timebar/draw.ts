import type { Ns } from '../../../lib/time.ts'
import { countMarksPerColumn, firstFrom, faultText } from '../../../views/reducers/index.ts'
import type { FaultsView, FaultView, MarkRow, TimelineView, TimeRange } from '../../../views/reducers/index.ts'
import { rowsFor, type Rows, type StripColours } from './draw-axis.ts'
import { drawLoad } from './draw-lanes.ts'
import { INSET, timeToX } from './scale.ts'

const FAULT_HEIGHT = 9

interface StripModel {
  timeline: TimelineView
  faults: FaultsView
  range: TimeRange
  /** The end of the log. Nothing is known after it. */
  end: Ns
  /** Moments at which a check found something wrong. */
  checkFailures: readonly Ns[]
  /** The last moment from which the check could still have passed. */
  pointOfNoReturn: Ns | null
}

type Scene = StripModel & { rows: Rows }

/**
 * Draws a run over the strip's axis. 50,000 events take about 2 ms, because only one of many that share a few
 * pixels is drawn. Returns the number of requests for each drawn one.
 */
export function drawRun(
  ctx: CanvasRenderingContext2D,
  { width, height }: { width: number; height: number },
  shown: StripModel,
  colours: StripColours,
): number {
  const rows = rowsFor(height)
  const model = { ...shown, rows }
  drawDowntime(ctx, width, model, colours)
  drawBlocked(ctx, width, model, colours)
  const each = drawLoad(
    ctx,
    model.timeline.load,
    { top: rows.traffic, height: rows.trafficHeight, width, range: model.range, end: model.end },
    colours,
  )
  drawErrors(ctx, width, model, colours)
  drawRollouts(ctx, width, model, colours)
  drawFaults(ctx, width, model, colours)
  drawMarks(ctx, width, model, colours)
  drawPointOfNoReturn(ctx, width, model, colours)
  return each
}

const COLUMN = 3

/** Errors hang below the line, so that their position distinguishes them from the marks above it. */
function drawErrors(
  ctx: CanvasRenderingContext2D,
  width: number,
  { timeline, range, rows }: Scene,
  colours: StripColours,
): void {
  const columns = Math.max(1, Math.floor((width - 2 * INSET) / COLUMN))
  const errors = countMarksPerColumn(timeline.rows.error, range, columns)
  let most = 4
  for (let i = 0; i < columns; i++) most = Math.max(most, errors[i]!)
  const y = rows.traffic + rows.trafficHeight + 1
  ctx.fillStyle = colours.failed
  for (let i = 0; i < columns; i++) {
    // The square root keeps a single error visible beside a burst of hundreds.
    if (errors[i]! > 0)
      ctx.fillRect(INSET + i * COLUMN, y, COLUMN - 1, Math.max(3, Math.sqrt(errors[i]! / most) * (rows.marks - y)))
  }
}

/** Draws each rollout between two posts, in the row of the faults, which are drawn over it. */
function drawRollouts(
  ctx: CanvasRenderingContext2D,
  width: number,
  { timeline, range, end, rows }: Scene,
  colours: StripColours,
): void {
  ctx.font = `500 9px ${colours.font}`
  ctx.textBaseline = 'middle'
  for (const { deployment, revision, state, from, to } of timeline.rollouts) {
    const [left, right] = [timeToX(from, range, width), timeToX(to ?? end, range, width)]
    if (right < 0 || left > width) continue
    const x = Math.max(0, left)
    const w = Math.max(3, Math.min(width, right) - x)
    const isStalled = state === 'stalled'
    const height = rows.traffic + rows.trafficHeight - rows.faults
    ctx.fillStyle = isStalled ? colours.degradedSoft : colours.trafficSoft
    ctx.fillRect(x, rows.faults, w, FAULT_HEIGHT)
    ctx.fillStyle = isStalled ? colours.degraded : colours.traffic
    ctx.fillRect(left, rows.faults, 1, height)
    if (to !== null) ctx.fillRect(right - 1, rows.faults, 1, height)
    const word = isStalled ? 'stalled rollout' : 'rollout'
    const text = [`${word} of ${deployment}, revision ${revision}`, `${word} of ${deployment}`, word].find(
      (one) => ctx.measureText(one).width + 8 < w,
    )
    if (text !== undefined) ctx.fillText(text, x + 4, rows.faults + FAULT_HEIGHT / 2 + 0.5)
  }
}

function drawFaults(
  ctx: CanvasRenderingContext2D,
  width: number,
  { faults, range, end, rows }: Scene,
  colours: StripColours,
): void {
  ctx.font = `500 9px ${colours.font}`
  ctx.textBaseline = 'middle'
  const lanes = assignFaultLanes(faults.all)
  const count = Math.max(1, ...lanes.map((lane) => lane + 1))
  const height = Math.max(2, Math.floor((FAULT_HEIGHT - (count - 1)) / count))
  faults.all.forEach((fault, i) => {
    const from = timeToX(fault.armedAt, range, width)
    const to = timeToX(fault.clearedAt ?? end, range, width)
    if (to < 0 || from > width) return
    const x = Math.max(0, from)
    const y = rows.faults + lanes[i]! * (height + 1)
    const w = Math.max(3, Math.min(width, to) - x)
    ctx.fillStyle = colours.injectedSoft
    ctx.fillRect(x, y, w, height)
    hatch(ctx, x, y, w, height, colours.injected)
    ctx.fillStyle = colours.injected
    ctx.fillRect(x, y, 2, height)
    const text = faultText(fault.spec)
    const room = ctx.measureText(text).width + 8
    if (height >= 9 && w > room + 6) {
      ctx.fillStyle = colours.injectedSoft
      ctx.fillRect(x + 4, y, room - 2, height)
      ctx.fillStyle = colours.injected
      ctx.fillText(text, x + 6, y + height / 2 + 0.5)
    }
  })
}

const MAX_LANES = 3

/** Assigns a lane to each fault, so that simultaneous ones are drawn below each other. */
export function assignFaultLanes(faults: readonly Pick<FaultView, 'armedAt' | 'clearedAt'>[]): number[] {
  const freeFrom: number[] = []
  return faults.map(({ armedAt, clearedAt }) => {
    const free = freeFrom.findIndex((t) => t <= armedAt)
    const lane = free >= 0 ? free : Math.min(freeFrom.length, MAX_LANES - 1)
    freeFrom[lane] = clearedAt ?? Infinity
    return lane
  })
}

/** The stripes of an injected fault. */
export function hatch(ctx: CanvasRenderingContext2D, x: number, y: number, w: number, h: number, colour: string): void {
  ctx.save()
  ctx.beginPath()
  ctx.rect(x, y, w, h)
  ctx.clip()
  ctx.strokeStyle = colour
  ctx.globalAlpha = 0.35
  ctx.lineWidth = 1
  ctx.beginPath()
  for (let at = x - h; at < x + w; at += 5) {
    ctx.moveTo(at, y + h)
    ctx.lineTo(at + h, y)
  }
  ctx.stroke()
  ctx.restore()
}

/** Draws a line from the end of a process to its next start. */
function drawDowntime(
  ctx: CanvasRenderingContext2D,
  width: number,
  { timeline, range, end, rows }: Scene,
  colours: StripColours,
): void {
  ctx.fillStyle = colours.failed
  for (const spans of timeline.lives.values()) {
    for (const span of spans) {
      if (span.up) continue
      const from = Math.max(0, timeToX(span.from, range, width))
      const to = Math.min(width, timeToX(span.to ?? end, range, width))
      if (to > from) ctx.fillRect(from, rows.marks + 3.5, to - from, 1.5)
    }
  }
}

const BLOCKED = 'loop blocked'

/**
 * Draws the time during which an event loop was blocked: a hatched bar between two posts, with its name if there is
 * room.
 */
function drawBlocked(
  ctx: CanvasRenderingContext2D,
  width: number,
  { timeline, range, rows }: Scene,
  colours: StripColours,
): void {
  const y = rows.marks
  ctx.font = `500 9px ${colours.font}`
  ctx.textBaseline = 'middle'
  const wordWidth = timeline.blocked.size === 0 ? 0 : ctx.measureText(BLOCKED).width
  for (const spans of timeline.blocked.values()) {
    let drawnTo = -1
    for (
      let i = firstFrom(spans.length, (at) => spans[at]!.to, range.from);
      i < spans.length && spans[i]!.from <= range.to;
      i++
    ) {
      const from = Math.max(0, timeToX(spans[i]!.from, range, width))
      const to = Math.min(width, Math.max(from + 3, timeToX(spans[i]!.to, range, width)))
      // If many share a pixel, draw only one.
      if (to <= drawnTo + 0.5) continue
      drawnTo = to
      bar(ctx, from, y, to - from, colours)
      if (to - from < wordWidth + 14) continue
      ctx.fillStyle = colours.degradedSoft
      ctx.fillRect(from + 4, y + 1, wordWidth + 6, 7)
      ctx.fillStyle = colours.degraded
      ctx.fillText(BLOCKED, from + 7, y + 5)
    }
  }
}

function bar(
  ctx: CanvasRenderingContext2D,
  x: number,
  y: number,
  w: number,
  { degraded, degradedSoft }: StripColours,
): void {
  ctx.fillStyle = degradedSoft
  ctx.fillRect(x, y + 1, w, 7)
  ctx.fillStyle = degraded
  ctx.globalAlpha = 0.35
  for (let at = x + 5; at < x + w - 2; at += 5) ctx.fillRect(at, y + 1, 1, 7)
  ctx.globalAlpha = 1
  ctx.fillRect(x, y, 1.5, 9)
  ctx.fillRect(x + w - 1.5, y, 1.5, 9)
}

function drawMarks(ctx: CanvasRenderingContext2D, width: number, model: Scene, colours: StripColours): void {
  const { rows } = model.timeline
  const y = model.rows.marks
  const row = (marks: MarkRow, colour: string, shape: (x: number) => void) => {
    ctx.fillStyle = colour
    const columns = countMarksPerColumn(marks, model.range, Math.max(1, Math.floor((width - 2 * INSET) / 2)))
    for (let i = 0; i < columns.length; i++) if (columns[i]! > 0) shape(INSET + i * 2 + 1)
  }
  const path = (points: readonly (readonly [number, number])[]) => (x: number) => {
    ctx.beginPath()
    for (const [px, py] of points) ctx.lineTo(x + px, y + py)
    ctx.closePath()
    ctx.fill()
  }
  const triangle = path([
    [-4, 8],
    [0, 1],
    [4, 8],
  ])
  row(rows.start, colours.healthy, triangle)
  row(rows.restart, colours.healthy, triangle)
  row(
    rows.stop,
    colours.soft,
    path([
      [-3, 1.5],
      [3, 1.5],
      [3, 7.5],
      [-3, 7.5],
    ]),
  )
  row(
    rows.unhealthy,
    colours.degraded,
    path([
      [-4, 1],
      [4, 1],
      [0, 8],
    ]),
  )
  row(
    rows.problem,
    colours.degraded,
    path([
      [-4, 4.5],
      [0, 0.5],
      [4, 4.5],
      [0, 8.5],
    ]),
  )
  row(rows.crash, colours.failed, path(CROSS))
  row({ t: [...model.checkFailures], seq: [] }, colours.failed, (x) => {
    ctx.fillRect(x - 1, 2, 2, y + 6)
    path([
      [-5, 1],
      [5, 1],
      [5, 8],
      [-5, 8],
    ])(x)
  })
}

/** Draws a signpost: a line through all rows, with an arm. */
function drawPointOfNoReturn(
  ctx: CanvasRenderingContext2D,
  width: number,
  { pointOfNoReturn, range, rows }: Scene,
  colours: StripColours,
): void {
  if (pointOfNoReturn === null) return
  const x = Math.round(timeToX(pointOfNoReturn, range, width))
  if (x < 0 || x > width) return
  ctx.fillStyle = colours.traffic
  ctx.fillRect(x - 1, 2, 2, rows.marks + 6)
  ctx.beginPath()
  for (const [px, py] of [
    [0, 2],
    [9, 2],
    [13, 6],
    [9, 10],
    [0, 10],
  ] as const)
    ctx.lineTo(x + px, py)
  ctx.closePath()
  ctx.fill()
}

const CROSS = [
  [-4, 2],
  [-2.5, 0.5],
  [0, 3],
  [2.5, 0.5],
  [4, 2],
  [1.5, 4.5],
  [4, 7],
  [2.5, 8.5],
  [0, 6],
  [-2.5, 8.5],
  [-4, 7],
  [-1.5, 4.5],
] as const
