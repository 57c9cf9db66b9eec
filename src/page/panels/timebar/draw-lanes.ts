import type { Ns } from '../../../lib/time.ts'
import { LANES, type Load, type TimeRange } from '../../../views/reducers/index.ts'
import { timeToX } from './scale.ts'

/** The area of the lanes in CSS pixels, and the part of the run to draw. `end` is the run's present end. */
interface Place {
  top: number
  height: number
  width: number
  range: TimeRange
  end: Ns
}

/** The height of a lane and its gap in CSS pixels. It is smaller if many requests wait at once. */
const LANE_PX = 5

/**
 * Draws each request of the run as a line from sent to answered. The lines fill lanes from the top, so that heavy load
 * and hanging requests are visible. If many share a pixel, only one is drawn, and a failed one is preferred. Returns
 * the number of requests for each drawn one.
 */
export function drawLoad(
  ctx: CanvasRenderingContext2D,
  load: Load,
  { top, height: room, width, range, end }: Place,
  colours: { traffic: string; failed: string },
): number {
  const { lanes, requests } = inView(load, range)
  if (lanes === 0) return 1
  let drawn = 0
  const lane = Math.max(1, Math.min(LANE_PX, room / lanes))
  const height = lane > 2 ? lane - 1 : lane
  const draw = (colour: string, alpha: number, isWanted: (i: number) => boolean) => {
    const drawnTo = new Float64Array(LANES)
    ctx.fillStyle = colour
    ctx.globalAlpha = alpha
    for (let i = 0; i < load.from.length; i++) {
      const { from, to, lane: at } = bar(load, i)
      if (to < range.from || from > range.to || !isWanted(i)) continue
      const left = Math.max(0, timeToX(from, range, width))
      const right = Math.max(left + 1.5, Math.min(width, timeToX(Math.min(to, end), range, width)))
      if (right <= drawnTo[at]! + 0.5) continue
      drawnTo[at] = right
      drawn++
      ctx.fillRect(left, top + Math.min(at * lane, room - height), right - left, height)
    }
  }
  draw(colours.traffic, 0.62, (i) => load.to[i] !== Infinity && !load.failed[i])
  // Waiting requests are pale, with an edge that moves on.
  draw(colours.traffic, 0.3, (i) => load.to[i] === Infinity)
  draw(colours.failed, 1, (i) => load.failed[i]!)
  ctx.globalAlpha = 1
  ctx.fillStyle = colours.traffic
  const edge = timeToX(end, range, width)
  for (const i of load.waiting.values()) {
    if (load.from[i]! <= range.to)
      ctx.fillRect(edge - 1.5, top + Math.min(load.lane[i]! * lane, room - height), 1.5, height)
  }
  return requests / Math.max(1, drawn)
}

const bar = (load: Load, i: number) => ({ from: load.from[i]!, to: load.to[i]!, lane: load.lane[i]! })

/** Counts the requests in a range, and the lanes that they need. */
function inView(load: Load, range: TimeRange): { lanes: number; requests: number } {
  let [lanes, requests] = [0, 0]
  for (let i = 0; i < load.from.length; i++) {
    if (load.to[i]! < range.from || load.from[i]! > range.to) continue
    requests++
    if (load.lane[i]! >= lanes) lanes = load.lane[i]! + 1
  }
  return { lanes, requests }
}
