import { labelSize, measureLayers, type Box, type Edge } from './boxes.ts'
import { ARROW, smoothRoute, type Direction, type Route } from './curves.ts'
import type { Point } from './geometry.ts'
import type { Layers, LinkPath } from './placement.ts'

/**
 * Returns the path of each link. If two services call each other, the link of the first one runs above, and the other
 * below.
 */
export function computeLinkPaths(
  edges: readonly Edge[],
  wayOf: (from: string, to: string) => LinkPath,
  direction: Direction,
): Map<string, LinkPath> {
  const ways = new Map(edges.map((edge) => [edge.id, wayOf(edge.from, edge.to)]))
  for (const edge of edges) {
    const back = edges.find((other) => other.from === edge.to && other.to === edge.from)
    const [there, here] = [ways.get(edge.id)!, back && ways.get(back.id)]
    if (!back || !here || !leadsOn(there, direction)) continue
    const isBelow = direction === 'LR' ? there.y > here.y : there.x < here.x
    if (!isBelow) continue
    ways.set(edge.id, { ...here, points: [...here.points].reverse() })
    ways.set(back.id, { ...there, points: [...there.points].reverse() })
  }
  return ways
}

const leadsOn = ({ points }: LinkPath, direction: Direction) =>
  direction === 'LR' ? points[0]!.x < points.at(-1)!.x : points[0]!.y < points.at(-1)!.y

/** Routes links between boxes: straight past every layer that they cross, with a separate port at each end. */
export function routeLinks(
  edges: readonly Edge[],
  { ways, direction, labels }: Layers,
  boxes: ReadonlyMap<string, Box>,
): Map<string, Route> {
  const layers = measureLayers(boxes, direction)
  const flat = labelSize(labels, direction)[direction === 'LR' ? 'width' : 'height'] * FLAT[labels]
  const inner = new Map<string, { points: Point[]; label: Point }>()
  for (const { id } of edges) {
    const way = ways.get(id)!
    const label = { x: way.x, y: way.y }
    const points = way.points
      .slice(1, -1)
      .flatMap((point) => past(point, label, layers, direction, leadsOn(way, direction), flat))
    inner.set(id, { points, label })
  }
  const ports = portsOf(edges, inner, boxes, direction)
  return new Map(
    edges.map(({ id, from, to }) => {
      const { points, label } = inner.get(id)!
      const { start, end } = ports.get(id)!
      const route = smoothRoute(
        [
          start,
          ...out(start, boxes.get(from)!, layers, direction),
          ...points,
          ...out(end, boxes.get(to)!, layers, direction),
          end,
        ],
        label,
        direction,
      )
      return [id, labels === 'beside' ? route : { ...route, words: labels }]
    }),
  )
}

/**
 * Returns further points for a box that is smaller than others in its layer, so that its lines leave the layer before
 * they bend.
 */
function out(
  port: Point,
  box: Box,
  layers: readonly { middle: number; half: number }[],
  direction: Direction,
): Point[] {
  const [at, middle] = direction === 'LR' ? [port.x, box.x] : [port.y, box.y]
  const layer = layers.find((layer) => Math.abs(layer.middle - middle) < 1)
  if (!layer || Math.abs(at - middle) >= layer.half) return []
  const edge = middle + Math.sign(at - middle) * layer.half
  return [direction === 'LR' ? { x: edge, y: port.y } : { x: port.x, y: edge }]
}

/** The share of a label's length along which its line is straight, from the middle. The rest is for the bends. */
const FLAT = { beside: 0.5, on: 0.15 }

/**
 * Replaces a point of a path by several that keep the line straight: beside the boxes of its layer, or, between two
 * layers, beside labels.
 */
function past(
  point: Point,
  label: Point,
  layers: readonly { middle: number; half: number }[],
  direction: Direction,
  on: boolean,
  flat: number,
): Point[] {
  const along = direction === 'LR' ? point.x : point.y
  const layer = layers.find(({ middle }) => Math.abs(middle - along) < 1)
  const isLabel = Math.abs(point.x - label.x) < 1 && Math.abs(point.y - label.y) < 1
  const reach = (layer?.half ?? flat) * (on ? 1 : -1)
  const beside = (by: number): Point =>
    direction === 'LR' ? { x: point.x + by, y: point.y } : { x: point.x, y: point.y + by }
  return isLabel ? [beside(-reach), point, beside(reach)] : [beside(-reach), beside(reach)]
}

interface Ports {
  start: Point
  end: Point
}
/** The distance between two lines that end on the same side of a box, if there is room. */
const PORT_SPACE = 16

/** Returns where each path leaves and enters its boxes: side by side, in an order that avoids crossings. */
function portsOf(
  edges: readonly Edge[],
  inner: ReadonlyMap<string, { points: Point[] }>,
  boxes: ReadonlyMap<string, Box>,
  direction: Direction,
): Map<string, Ports> {
  const ports = new Map<string, Ports>()
  const sides = new Map<string, { id: string; end: keyof Ports; box: Box; way: 1 | -1; toward: Point }[]>()
  const across = (p: Point) => (direction === 'LR' ? p.y : p.x)
  const along = (p: Point) => (direction === 'LR' ? p.x : p.y)
  for (const { id, from, to } of edges) {
    const { points } = inner.get(id)!
    for (const [end, name, other, toward] of [
      ['start', from, to, points[0]],
      ['end', to, from, points.at(-1)],
    ] as const) {
      const box = boxes.get(name)!
      const aim = toward ?? boxes.get(other)!
      const way = along(aim) >= along(box) ? 1 : -1
      const key = `${name} ${way}`
      sides.set(key, [...(sides.get(key) ?? []), { id, end, box, way, toward: aim }])
    }
  }
  for (const side of sides.values()) {
    side.sort((a, b) => across(a.toward) - across(b.toward))
    side.forEach(({ id, end, box, way }, i) => {
      const [half, room] = direction === 'LR' ? [box.width / 2, box.height] : [box.height / 2, box.width]
      const space = Math.min(PORT_SPACE, (room - 10) / side.length)
      const aside = (i - (side.length - 1) / 2) * space
      const out = way * (half + (end === 'end' ? ARROW : 0))
      const point = direction === 'LR' ? { x: box.x + out, y: box.y + aside } : { x: box.x + aside, y: box.y + out }
      ports.set(id, { ...(ports.get(id) ?? { start: point, end: point }), [end]: point })
    })
  }
  return ports
}
