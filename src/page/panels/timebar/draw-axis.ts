import { SECOND, type Ns } from '../../../lib/time.ts'
import { clockText, type TimeRange } from '../../../views/reducers/index.ts'
import { ticks, timeToX } from './scale.ts'

/** The strip's rows from top to bottom, in CSS pixels. `axis` is the baseline of the times. */
export interface Rows {
  faults: number
  traffic: number
  trafficHeight: number
  marks: number
  axis: number
}

/** In a lower strip, the requests and the errors give up room. Marks and words keep their size. */
export function rowsFor(height: number): Rows {
  const spare = Math.max(0, Math.min(1, (height - 38) / 24))
  const [faults, traffic] = [Math.round(3 * spare), 10 + Math.round(5 * spare)]
  return {
    faults,
    traffic,
    trafficHeight: 8 + Math.round(12 * spare),
    marks: height - 17 - Math.round(2 * spare),
    axis: height - 1,
  }
}

/** The custom properties with the strip's colours. */
export const STRIP_COLOURS = {
  line: '--line',
  faint: '--text-faint',
  soft: '--line-strong',
  traffic: '--accent',
  trafficSoft: '--accent-soft',
  failed: '--failed',
  healthy: '--healthy',
  degraded: '--degraded',
  degradedSoft: '--degraded-soft',
  injected: '--injected',
  injectedSoft: '--injected-soft',
  surface: '--surface',
  font: '--font',
}

export type StripColours = Readonly<Record<keyof typeof STRIP_COLOURS, string>>

/** Draws the times and the base line: all that the strip shows before a run. `end` is the end of the log. */
export function drawAxis(
  ctx: CanvasRenderingContext2D,
  { width, height }: { width: number; height: number },
  { range, end }: { range: TimeRange; end: Ns },
  colours: StripColours,
): void {
  const rows = rowsFor(height)
  const { step, at } = ticks(range, Math.max(2, width / 110))
  ctx.font = `10px ${colours.font}`
  ctx.textBaseline = 'alphabetic'
  for (const t of at) {
    const x = Math.round(timeToX(t, range, width)) + 0.5
    ctx.fillStyle = colours.line
    ctx.fillRect(x - 0.5, rows.faults, 1, rows.axis - rows.faults - 8)
    ctx.fillStyle = colours.faint
    const text = tickText(t, step, range)
    // A digit that is ten pixels high is 6 wide. Measuring the text would cost more than drawing the rest of the strip.
    if (x + text.length * 6 + 6 < width) ctx.fillText(text, x + 3, rows.axis)
  }
  const base = rows.traffic + rows.trafficHeight
  ctx.fillStyle = colours.line
  ctx.fillRect(0, base, width, 1)
  const until = Math.max(0, Math.min(width, timeToX(end, range, width)))
  ctx.fillStyle = colours.soft
  ctx.fillRect(0, base, until, 1)
}

/** Formats a time as briefly as the step allows, in one way for the whole axis: 12 s, 01:30, 12.48 s. */
export function tickText(t: Ns, step: Ns, { to }: TimeRange): string {
  if (step >= SECOND) return to < 60 * SECOND ? `${Math.round(t / SECOND)} s` : clockText(t).slice(0, -4)
  const digits = Math.min(6, Math.ceil(-Math.log10(step / SECOND) - 1e-9))
  return `${(t / SECOND).toFixed(digits)} s`
}
