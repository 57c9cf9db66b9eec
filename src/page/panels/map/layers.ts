import dagre from '@dagrejs/dagre'
import { labelSize, measureLayers, LOOP_LABEL, measureNode } from './boxes.ts'
import type { Box, Density, Edge, Graph, Labels } from './boxes.ts'
import { selfLoopRoute, type Direction } from './curves.ts'
import type { Size } from './geometry.ts'
import { routeLinks, computeLinkPaths } from './link-paths.ts'
import type { Placement, LinkPath } from './placement.ts'

export interface Style {
  density: Density
  labels: Labels
}

/** The gap between a box and a label, and between the label and the next box. */
const MIN_GAP: Record<Labels, number> = { beside: 12, on: 8 }
const MAX_GAP = { LR: 70, TB: 36 }
/** The distance between two boxes of a layer, and between two links. */
const SPACING: Record<Labels, { nodesep: number; edgesep: number }> = {
  beside: { nodesep: 22, edgesep: 8 },
  on: { nodesep: 10, edgesep: 4 },
}

/**
 * Places the nodes in layers, callers first. Gaps grow with the room, up to a limit. Returns null if the drawing does
 * not fit. `guessed`: links that pull their ends together, but are not drawn.
 */
export function layOutLayers(
  graph: Graph,
  guessed: readonly Edge[],
  style: Style,
  direction: Direction,
  room: Size,
): Placement | null {
  const least = MIN_GAP[style.labels]
  const tight = draw(graph, guessed, style, direction, least)
  const fits = ({ width, height }: Size) => width <= room.width && height <= room.height
  if (!fits(tight)) return null
  const gaps = Math.max(1, 2 * (measureLayers(tight.boxes, direction).length - 1))
  const slack = direction === 'LR' ? room.width - tight.width : room.height - tight.height
  const gap = Math.min(MAX_GAP[direction], least + Math.floor((0.8 * slack) / gaps))
  const spread = gap > least ? draw(graph, guessed, style, direction, gap) : tight
  return fits(spread) ? spread : tight
}

function draw(graph: Graph, guessed: readonly Edge[], style: Style, direction: Direction, gap: number): Placement {
  const { density, labels } = style
  const g = new dagre.graphlib.Graph()
  // A full box has the badge of its faults on its upper edge.
  g.setGraph({
    rankdir: direction,
    ranksep: 2 * gap,
    ...SPACING[labels],
    marginx: 4,
    marginy: density === 'full' ? 10 : 4,
  })
  for (const node of graph.nodes) g.setNode(node.id, measureNode(node, density))
  for (const { from, to } of [...graph.edges, ...guessed])
    g.setEdge(from, to, { ...(from === to ? LOOP_LABEL[direction] : labelSize(labels, direction)), labelpos: 'c' })
  dagre.layout(g)
  const boxes = new Map<string, Box>()
  for (const id of g.nodes()) {
    const { x, y, width, height } = g.node(id) as Omit<Box, 'id'>
    boxes.set(id, { id, x, y, width, height })
  }
  const { width = 0, height = 0 } = g.graph() as Partial<Size>
  const between = graph.edges.filter((edge) => edge.from !== edge.to)
  const layers = {
    direction,
    labels,
    ways: computeLinkPaths(between, (from, to) => g.edge(from, to) as LinkPath, direction),
  }
  const routes = routeLinks(between, layers, boxes)
  for (const { id, from, to } of graph.edges)
    if (from === to) routes.set(id, selfLoopRoute(boxes.get(from)!, direction))
  return { boxes, routes, edges: graph.edges, width, height, density, layers, scale: 1 }
}
