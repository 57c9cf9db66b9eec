import type { Drawing, Ms } from '../../../contract/figure.ts'
import { MS } from '../../../lib/time.ts'
import { listBins, listLevels } from '../../../views/figures/describe.ts'
import { ticks } from '../../panels/timebar/scale.ts'

/** The width of every drawing, in px: that of a lesson's text on a laptop or a phone. */
export const WIDTH = 352
/** The average width of a letter of a label. */
export const LETTER = 6

/** An axis from zero. */
export interface Axis {
  most: number
  ticks: number[]
}

/** The panels of a figure share these, so that they can be compared. */
export interface Scales {
  time: Axis
  value: Axis
  /** The width of a bar. */
  bin: Ms
}

const BARS = 60

const timeStep = (length: Ms, count: number): Ms => ticks({ from: 0, to: Math.max(1, length) * MS }, count).step / MS
const countStep = (most: number): number => Math.max(1, ticks({ from: 0, to: Math.max(1, most) }, 4).step)

const axisOf = (most: number, step: number): Axis => ({
  most,
  ticks: Array.from({ length: Math.floor(most / step + 1e-9) + 1 }, (_, i) => i * step),
})

export function chooseScales(drawings: readonly Drawing[]): Scales {
  const length = Math.max(1, ...drawings.map((one) => one.length))
  const bin = timeStep(length, BARS)
  const isTimes = drawings[0]!.is === 'response times'
  const highest = Math.max(1, ...drawings.flatMap((one) => listValues(one, bin)))
  const step = isTimes ? timeStep(highest, 4) : countStep(highest)
  return {
    time: axisOf(length * 1.02 + (drawings[0]!.is === 'calls' ? bin : 0), timeStep(length, 7)),
    // A value that is just over a tick needs no further one.
    value: axisOf(Math.max(highest, Math.ceil(highest / step - 0.1) * step), step),
    bin,
  }
}

function listValues(drawing: Drawing, bin: Ms): number[] {
  if (drawing.is === 'sequence' || drawing.is === 'trace') return []
  if (drawing.is === 'calls') return listBins(drawing.calls, bin).map(({ calls }) => calls.length)
  if (drawing.is === 'response times') return drawing.calls.map(({ start, end }) => end - start)
  return listLevels(drawing as Parameters<typeof listLevels>[0]).map(([, count]) => count)
}

/** The unit in which an axis of milliseconds is labelled. */
export const unitOf = ({ most }: Axis): { name: string; ms: number } =>
  most < 1000 ? { name: 'ms', ms: 1 } : { name: 's', ms: 1000 }

export const tickText = (value: number): string => String(Number(value.toFixed(3)))

/** Shortens a label to this many px. */
export function fit(label: string, room: number): string {
  const most = Math.max(2, Math.floor(room / LETTER))
  return label.length <= most ? label : `${label.slice(0, most - 1)}…`
}
