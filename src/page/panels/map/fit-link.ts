import { labelSize, measureLayers, type Box, type Edge } from './boxes.ts'
import type { Direction } from './curves.ts'
import type { Size } from './geometry.ts'
import { routeLinks } from './link-paths.ts'
import { labelArea, type Layers, type Placement, type LinkPath } from './placement.ts'

interface Area {
  along: number
  across: number
  length: number
  breadth: number
}

/** The distance between a line and a box that it passes. */
const CLEAR = 8
/** The distance between two lanes to try. */
const STEP = 4
/** The penalty for a line through a label, as extra length in pixels. */
const THROUGH_LABEL = 150

/**
 * Adds a link from layer to layer, between boxes that stay where they are. The drawing is centred in `room`. Returns
 * null if no lane is free: between services of one layer, or if boxes and labels fill the space.
 */
export function fitLinkIntoLayout(placement: Placement, edge: Edge, room: Size): Placement | null {
  const way = placement.layers && freeWay(placement, placement.layers, edge, room)
  if (!placement.layers || !way) return null
  const edges = [...placement.edges, edge]
  const layers = { ...placement.layers, ways: new Map([...placement.layers.ways, [edge.id, way]]) }
  const drawn = routeLinks(
    edges.filter(({ id }) => layers.ways.has(id)),
    layers,
    placement.boxes,
  )
  return { ...placement, edges, layers, routes: new Map([...placement.routes, ...drawn]) }
}

function freeWay(placement: Placement, { direction, labels }: Layers, edge: Edge, room: Size): LinkPath | null {
  const { boxes, routes } = placement
  const [from, to] = [boxes.get(edge.from), boxes.get(edge.to)]
  if (!from || !to) return null
  const turned = turn(direction)
  const layers = measureLayers(boxes, direction)
  const layerOf = (box: Box) => layers.findIndex(({ middle }) => Math.abs(middle - turned(box).along) < 1)
  const [first, last] = [layerOf(from), layerOf(to)].sort((a, b) => a - b) as [number, number]
  if (first === last) return null

  const passed = layers.slice(first + 1, last)
  const obstacles = [...boxes.values()]
    .map(turned)
    .filter((box) => passed.some(({ middle }) => Math.abs(middle - box.along) < 1))
  const gaps = layers.slice(first, last).map((layer, i) => {
    const next = layers[first + i + 1]!
    return (layer.middle + layer.half + next.middle - next.half) / 2
  })
  const others = [...routes.values()].map((route) => ({
    label: turned(labelArea(route) ?? { ...route.label, width: 0, height: 0 }),
    steps: route.steps.map((step) => turned({ ...step, width: 0, height: 0 })),
  }))
  const { length, breadth } = turned({ x: 0, y: 0, ...labelSize(labels, direction) })
  const straight = (turned(from).across + turned(to).across) / 2
  const side = direction === 'LR' ? 'height' : 'width'
  const [extent, spare] = [placement[side], (room[side] - placement[side]) / 2]

  let best: { lane: number; gap: number; cost: number } | null = null
  for (let lane = breadth / 2 - spare; lane <= extent + spare - breadth / 2; lane += STEP) {
    if (obstacles.some((box) => Math.abs(box.across - lane) < box.breadth / 2 + CLEAR)) continue
    const crossed = gaps.map(
      (gap) => others.filter(({ label }) => meet(label, { along: gap, across: lane, length: 2, breadth: 2 })).length,
    )
    for (const [i, gap] of gaps.entries()) {
      const label = { along: gap, across: lane, length, breadth }
      if (others.some((other) => meet(other.label, label))) continue
      const lines = others.filter(({ steps }) => steps.some((step) => meet(step, label))).length
      const elsewhere = crossed.reduce((sum, count, at) => sum + (at === i ? 0 : count), 0)
      const cost = Math.abs(lane - straight) + THROUGH_LABEL * (lines + elsewhere)
      if (best === null || cost < best.cost) best = { lane, gap, cost }
    }
  }
  if (best === null) return null
  const { lane, gap } = best
  const inner = [...passed.map(({ middle }) => middle), ...gaps]
    .sort((a, b) => a - b)
    .map((along) => point(along, lane, direction))
  if (turned(from).along > turned(to).along) inner.reverse()
  return { points: [from, ...inner, to], ...point(gap, lane, direction) }
}

/** Converts coordinates to positions along and across the drawing's direction. */
const turn =
  (direction: Direction) =>
  ({ x, y, width, height }: Omit<Box, 'id'>): Area =>
    direction === 'LR'
      ? { along: x, across: y, length: width, breadth: height }
      : { along: y, across: x, length: height, breadth: width }

const point = (along: number, across: number, direction: Direction) =>
  direction === 'LR' ? { x: along, y: across } : { x: across, y: along }

const meet = (a: Area, b: Area) =>
  Math.abs(a.along - b.along) < (a.length + b.length) / 2 && Math.abs(a.across - b.across) < (a.breadth + b.breadth) / 2
