import { LABEL_ON_LINE, overlap, type Box, type Edge } from './boxes.ts'
import { ARROW, pointAt, roundedRoute, type Route } from './curves.ts'
import { distance, findBoxExit, passesThrough, toward, type Point, type Size } from './geometry.ts'
import { labelArea, type Placement } from './placement.ts'

/** The least distance between a line and a box that it passes. */
const CLEAR = 3
/** The distances from a box at which a line may turn around its corner. */
const TURNS = [6, 12]
/** Penalties, as extra length in pixels. */
const COST = { turn: 12, sharedTurn: 30, throughLabel: 60, throughBox: 2000 }
/** How far the two links between a pair of services are from the line between their centres. */
const APART = 6
/** Where to try a label, as shares of the route. */
const SPOTS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82]

/**
 * Adds a link by the shortest way around the boxes, which stay where they are. Its label is hidden if it has no room.
 * The drawing is centred in `room`. `coming`: links that will be added later.
 */
export function withDetour(placement: Placement, edge: Edge, room: Size, coming: readonly Edge[] = []): Placement {
  const [from, to] = [placement.boxes.get(edge.from)!, placement.boxes.get(edge.to)!]
  const isInRoom = (point: Point, { width, height }: Size) =>
    Math.abs(point.x - placement.width / 2) <= (room.width - width) / 2 &&
    Math.abs(point.y - placement.height / 2) <= (room.height - height) / 2
  const boxes = [...placement.boxes.values()]
  const others = [...placement.routes.values()]
  const labels = others.flatMap((route) => labelArea(route) ?? [])
  const turns = boxes
    .flatMap(cornersOf)
    .filter((turn) => isInRoom(turn, { width: 2, height: 2 }))
    .filter((turn) => !boxes.some((box) => overlap(box, { ...turn, width: 2 * CLEAR, height: 2 * CLEAR })))
  const taken = new Set(turns.filter((turn) => others.some(({ steps }) => steps.some((s) => distance(s, turn) < 4))))
  const costOf = (a: Point, b: Point) =>
    distance(a, b) +
    COST.turn +
    (taken.has(b) ? COST.sharedTurn : 0) +
    (labels.some((label) => passesThrough(a, b, label, -4)) ? COST.throughLabel : 0) +
    (boxes.some((box) => box !== a && box !== b && passesThrough(a, b, box, CLEAR)) ? COST.throughBox : 0)

  const isPaired = [...placement.edges, ...coming].some((other) => other.from === edge.to && other.to === edge.from)
  const points =
    from === to
      ? loopAt(from, from.y > placement.height / 2 ? -1 : 1)
      : betweenBorders(cheapestPath(from, to, turns, costOf), from, to, isPaired ? APART : 0)
  const route = roundedRoute(points)
  const isFree = (spot: Point) =>
    isInRoom(spot, LABEL_ON_LINE) && ![...boxes, ...labels].some((area) => overlap(area, { ...spot, ...LABEL_ON_LINE }))
  const free = SPOTS.filter((share) => isFree(pointAt(route, share)))
  const isAlone = (share: number) =>
    !others.some(({ steps }) => steps.some((step) => distance(step, pointAt(route, share)) < LABEL_ON_LINE.height / 2))
  const share = free.find(isAlone) ?? free[0]
  const labelled: Route =
    share === undefined ? route : { ...route, label: pointAt(route, share), labelAt: share * route.length, words: 'on' }
  return {
    ...placement,
    edges: [...placement.edges, edge],
    routes: new Map([...placement.routes, [edge.id, labelled]]),
  }
}

const cornersOf = ({ x, y, width, height }: Box): Point[] =>
  TURNS.flatMap((out) =>
    [-1, 1].flatMap((dx) => [-1, 1].map((dy) => ({ x: x + dx * (width / 2 + out), y: y + dy * (height / 2 + out) }))),
  )

/** A* search. A step costs at least its length. */
function cheapestPath(
  from: Point,
  to: Point,
  turns: readonly Point[],
  costOf: (a: Point, b: Point) => number,
): Point[] {
  const open = [to, ...turns].map((point) => ({ point, cost: Infinity, left: distance(point, to), path: [from] }))
  let at = { point: from, cost: 0, left: 0, path: [from] }
  while (at.point !== to) {
    for (const next of open) {
      const least = at.cost + distance(at.point, next.point)
      if (least >= next.cost || least + next.left >= open[0]!.cost) continue
      const cost = at.cost + costOf(at.point, next.point)
      if (cost < next.cost) Object.assign(next, { cost, path: [...at.path, next.point] })
    }
    at = open.reduce((best, next) => (next.cost + next.left < best.cost + best.left ? next : best))
    open.splice(open.indexOf(at), 1)
  }
  return at.path
}

/** Cuts a path between two centres at the boxes, and leaves room for the arrow. A straight one moves `aside`. */
function betweenBorders(path: readonly Point[], from: Box, to: Box, aside: number): Point[] {
  const by = path.length > 2 ? 0 : aside / distance(from, to)
  const moved = path.map(({ x, y }) => ({ x: x + (to.y - from.y) * by, y: y - (to.x - from.x) * by }))
  const [start, tip] = [findBoxExit(from, moved[0]!, moved[1]!), findBoxExit(to, moved.at(-1)!, moved.at(-2)!)]
  const before = [start, ...moved.slice(1, -1)]
  return [...before, toward(tip, before.at(-1)!, Math.min(ARROW, distance(tip, before.at(-1)!) - 1))]
}

/** A call of a service to itself: below its box if `side` is 1, above it if -1. */
function loopAt({ x, y, height }: Box, side: number): Point[] {
  const at = (across: number, out: number) => ({ x: x + across, y: y + side * (height / 2 + out) })
  return [at(-12, 0), at(-12, 9), at(12, 9), at(12, ARROW)]
}
