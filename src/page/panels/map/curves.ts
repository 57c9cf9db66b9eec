import { distance, toward, type Point } from './geometry.ts'

interface Cubic {
  start: Point
  control1: Point
  control2: Point
  end: Point
}

/** The route of a link from the caller's edge to the callee's. It is drawn as a path, and dots move along it. */
export interface Route {
  path: string
  /** The arrow's head, in the direction of the last piece. */
  arrow: string
  length: number
  /** The position of the label, and its distance along the route, in pixels. */
  label: Point
  labelAt: number
  /**
   * Where the label's text is: above and below a horizontal line, to the right of a vertical one, below a loop, on the
   * line, or hidden for lack of room.
   */
  words: 'around' | 'right' | 'below' | 'on' | 'hidden'
  /** Points along the route, with their distance from its start. */
  steps: readonly (Point & { at: number })[]
}

export type Direction = 'LR' | 'TB'

/** The length of an arrow's head. Routes end at this distance from the box to which they point. */
export const ARROW = 7
const SAMPLES = 16

/**
 * Returns a smooth route through `points`, parallel to the drawing's direction at each of them. Between two points it
 * never leaves their bounding box, so a route around boxes stays clear of them. `spot`, the label's position, is one of
 * the points.
 */
export function smoothRoute(points: readonly Point[], spot: Point, direction: Direction): Route {
  const pieces: Cubic[] = []
  for (let i = 1; i < points.length; i++) pieces.push(bend(points[i - 1]!, points[i]!, direction))
  return routeOf(pieces, spot, direction === 'LR' ? 'around' : 'right')
}

function bend(start: Point, end: Point, direction: Direction): Cubic {
  if (direction === 'LR') {
    const x = (start.x + end.x) / 2
    return { start, control1: { x, y: start.y }, control2: { x, y: end.y }, end }
  }
  const y = (start.y + end.y) / 2
  return { start, control1: { x: start.x, y }, control2: { x: end.x, y }, end }
}

const line = (a: Point, b: Point): Cubic => ({ start: a, control1: a, control2: b, end: b })
const turn = (a: Point, over: Point, b: Point): Cubic => ({ start: a, control1: over, control2: over, end: b })

/** How long before a corner a route begins to turn. */
const TURN = 12

/** Returns a route of straight lines through `points`, with rounded corners. Its label is in the middle, and hidden. */
export function roundedRoute(points: readonly Point[]): Route {
  const pieces: Cubic[] = []
  let at = points[0]!
  for (let i = 1; i < points.length - 1; i++) {
    const corner = points[i]!
    const near = (other: Point) => toward(corner, other, Math.min(TURN, distance(corner, other) / 2))
    const [before, after] = [near(points[i - 1]!), near(points[i + 1]!)]
    pieces.push(line(at, before), turn(before, corner, after))
    at = after
  }
  const route = routeOf([...pieces, line(at, points.at(-1)!)], at, 'hidden')
  return { ...route, label: pointAt(route, 0.5), labelAt: route.length / 2 }
}

/** Half the width of a loop, its depth, and the radius of its corners. */
const LOOP = { half: 30, depth: 22, corner: 10 }
const UPRIGHT_LOOP = { half: 17, depth: 24, corner: 12 }

/**
 * Returns the route of a service that calls itself: it leaves at the lower edge (or the right one) and returns beside
 * it.
 */
export function selfLoopRoute(
  box: { x: number; y: number; width: number; height: number },
  direction: Direction,
): Route {
  const flat = direction === 'LR'
  const { half, depth, corner } = flat ? { ...LOOP, half: Math.min(LOOP.half, box.width / 2 - 8) } : UPRIGHT_LOOP
  // Computed as a loop below the box. For one on the right, the axes are swapped.
  const place = (along: number, out: number): Point =>
    flat ? { x: box.x - along, y: box.y + box.height / 2 + out } : { x: box.x + box.width / 2 + out, y: box.y + along }
  const [out, foot1, foot2] = [place(-half, 0), place(-half, depth - corner), place(-half + corner, depth)]
  const [foot3, foot4, end] = [place(half - corner, depth), place(half, depth - corner), place(half, ARROW)]
  const middle = place(0, depth)
  return routeOf(
    [
      line(out, foot1),
      turn(foot1, place(-half, depth), foot2),
      line(foot2, middle),
      line(middle, foot3),
      turn(foot3, place(half, depth), foot4),
      line(foot4, end),
    ],
    middle,
    flat ? 'below' : 'right',
  )
}

function routeOf(pieces: readonly Cubic[], label: Point, words: Route['words']): Route {
  const steps: (Point & { at: number })[] = [{ ...pieces[0]!.start, at: 0 }]
  for (const piece of pieces) {
    for (let i = 1; i <= SAMPLES; i++) {
      const before = steps.at(-1)!
      const next = on(piece, i / SAMPLES)
      steps.push({ ...next, at: before.at + Math.hypot(next.x - before.x, next.y - before.y) })
    }
  }
  const nearest = steps.reduce((best, step) => (distance(step, label) < distance(best, label) ? step : best))
  const last = pieces.at(-1)!
  return {
    path: `M ${text(pieces[0]!.start)}${pieces.map((p) => ` C ${text(p.control1)}, ${text(p.control2)}, ${text(p.end)}`).join('')}`,
    arrow: headAt(last.end, distance(last.end, last.control2) > 0 ? last.control2 : last.start),
    length: steps.at(-1)!.at,
    label,
    labelAt: nearest.at,
    words,
    steps,
  }
}

function on({ start, control1, control2, end }: Cubic, s: number): Point {
  const r = 1 - s
  const mix = (a: number, b: number, c: number, d: number) =>
    r * r * r * a + 3 * r * r * s * b + 3 * r * s * s * c + s * s * s * d
  return { x: mix(start.x, control1.x, control2.x, end.x), y: mix(start.y, control1.y, control2.y, end.y) }
}

function headAt(end: Point, from: Point): string {
  const length = distance(end, from) || 1
  const [dx, dy] = [(end.x - from.x) / length, (end.y - from.y) / length]
  const tip = { x: end.x + dx * (ARROW - 1), y: end.y + dy * (ARROW - 1) }
  const side = (sign: number) => ({ x: end.x - dx - sign * dy * 4, y: end.y - dy + sign * dx * 4 })
  return `M ${text(tip)} L ${text(side(1))} L ${text(side(-1))} z`
}

/** Returns the point at `share` (0..1) of the route. */
export function pointAt({ steps, length }: Route, share: number): Point {
  const at = Math.max(0, Math.min(1, share)) * length
  const i = Math.max(
    1,
    steps.findIndex((step) => step.at >= at),
  )
  const [a, b] = [steps[i - 1]!, steps[i]!]
  const part = b.at === a.at ? 0 : (at - a.at) / (b.at - a.at)
  return { x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part }
}

/** Leaves out the steps that are less than a pixel from a straight line between those that stay (Douglas-Peucker). */
export function simplifyRoute(steps: Route['steps']): Route['steps'] {
  const [first, last] = [steps[0]!, steps.at(-1)!]
  const off = steps.map(({ x, y, at }) => {
    const part = (at - first.at) / (last.at - first.at || 1)
    return Math.hypot(x - first.x - (last.x - first.x) * part, y - first.y - (last.y - first.y) * part)
  })
  const furthest = off.indexOf(Math.max(...off))
  return off[furthest]! < 1
    ? [first, last]
    : [...simplifyRoute(steps.slice(0, furthest + 1)), ...simplifyRoute(steps.slice(furthest)).slice(1)]
}

const round = (n: number) => Math.round(n * 10) / 10
const text = (p: Point) => `${round(p.x)} ${round(p.y)}`
