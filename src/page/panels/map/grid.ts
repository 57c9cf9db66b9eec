import { nextUint32, type RngState } from '../../../lib/random.ts'
import { LABEL_ON_LINE, measureNode, type Box, type Density, type Edge, type Graph } from './boxes.ts'
import { withDetour } from './detour.ts'
import { segmentsCross, distance, passesThrough, type Point, type Size } from './geometry.ts'
import { hasAllLabels, type Placement } from './placement.ts'

const MARGIN = 4
/** Gaps between two cells: enough for an arrow, enough for a label too, and the largest. */
const MIN_GAP = { width: 16, height: 12 }
const GOOD_GAP = { width: LABEL_ON_LINE.width + 18, height: LABEL_ON_LINE.height + 16 }
const MAX_GAP = { width: 120, height: 64 }
/** Free cells let links run straight. */
const CELLS_PER_NODE = 1.3

/** What makes a drawing hard to read, in pixels of a link's length. */
const COST = { throughBox: 260, crossing: 70, noLabel: 50, backwards: 0.25, lateStart: 0.5 }
/** The search for a good order tries so many swaps, or fewer in a large graph, where each takes longer. */
const MAX_SWAPS = 2500
const MAX_TESTS = 1_500_000

interface Grid {
  columns: number
  rows: number
}

/**
 * Wraps the nodes into a grid that has the shape of the room, so that linked ones are close. Returns null if they do not
 * fit. `guessed`: links that pull their ends together, but are not drawn.
 */
export function layOutGrid(graph: Graph, guessed: readonly Edge[], density: Density, room: Size): Placement | null {
  const sizes = graph.nodes.map((node) => measureNode(node, density))
  const cell = { width: Math.max(...sizes.map((s) => s.width)), height: Math.max(...sizes.map((s) => s.height)) }
  const [best, second] = gridsFor(sizes.length, cell, room)
  if (best === undefined) return null
  const drawn = draw(graph, guessed, density, best, { sizes, cell, room })
  const other = second && !hasAllLabels(drawn) && draw(graph, guessed, density, second, { sizes, cell, room })
  return other && hasAllLabels(other) ? other : drawn
}

function draw(
  graph: Graph,
  guessed: readonly Edge[],
  density: Density,
  grid: Grid,
  { sizes, cell, room }: { sizes: readonly Size[]; cell: Size; room: Size },
): Placement {
  const indexOf = (id: string) => graph.nodes.findIndex((node) => node.id === id)
  const links = [...graph.edges, ...guessed]
    .filter(({ from, to }) => from !== to)
    .map(({ from, to }) => [indexOf(from), indexOf(to)] as const)
  const cells = bestOrder(sizes, links, centresOf(grid, cell, room))

  // Empty rows and columns give their room to the others.
  const [columns, rows] = [cells.map((at) => at % grid.columns), cells.map((at) => Math.floor(at / grid.columns))].map(
    (all) => all.map((line) => new Set(all.filter((other) => other < line)).size),
  ) as [number[], number[]]
  const used = { columns: Math.max(...columns) + 1, rows: Math.max(...rows) + 1 }
  const centres = centresOf(used, cell, room)
  const boxes = graph.nodes.map(({ id }, i): Box => ({
    id,
    ...centres[rows[i]! * used.columns + columns[i]!]!,
    ...sizes[i]!,
  }))
  const corner = centres.at(-1)!
  const empty: Placement = {
    boxes: new Map(boxes.map((box) => [box.id, box])),
    routes: new Map(),
    edges: [],
    width: corner.x + cell.width / 2 + MARGIN,
    height: corner.y + cell.height / 2 + MARGIN,
    density,
    layers: null,
    scale: 1,
  }
  // Short links come first, because they have the fewest places for their label.
  const lengthOf = ({ from, to }: Edge) => distance(empty.boxes.get(from)!, empty.boxes.get(to)!)
  const routed = graph.edges
    .toSorted((a, b) => lengthOf(a) - lengthOf(b))
    .reduce((placement, edge) => withDetour(placement, edge, room, graph.edges), empty)
  return { ...routed, edges: graph.edges }
}

/** Returns the best grid for each number of columns that fits, by its free cells, its gaps and its shape. */
function gridsFor(count: number, cell: Size, room: Size): Grid[] {
  const grids: (Grid & { score: number })[] = []
  for (let columns = 1; columns <= count; columns++) {
    const fewest = Math.ceil(count / columns)
    for (let rows = fewest; rows <= fewest + 2; rows++) {
      const gap = gapOf({ columns, rows }, cell, room)
      if (gap.width < MIN_GAP.width || gap.height < MIN_GAP.height) continue
      const score =
        Math.min(1, gap.width / GOOD_GAP.width) +
        2 * Math.min(1, gap.height / GOOD_GAP.height) +
        Math.min(1, (columns * rows) / (count * CELLS_PER_NODE)) -
        (columns === 1 || rows === 1 ? 1 : 0) -
        0.05 *
          Math.abs(
            Math.log(
              (columns * (cell.width + gap.width) * room.height) / (rows * (cell.height + gap.height) * room.width),
            ),
          )
      grids.push({ columns, rows, score })
    }
  }
  return grids
    .sort((a, b) => b.score - a.score)
    .filter(({ columns }, i) => grids.findIndex((other) => other.columns === columns) === i)
}

function gapOf({ columns, rows }: Grid, cell: Size, room: Size): Size {
  const along = (count: number, side: keyof Size) => {
    const free = room[side] - 2 * MARGIN - count * cell[side]
    if (free < 0 || count === 1) return free < 0 ? 0 : MAX_GAP[side]
    // Once the gaps are wide enough, the drawing also keeps its distance from the edges.
    const gap = Math.max(Math.min(GOOD_GAP[side], free / (count - 1)), (free - 8 * MARGIN) / (count - 1))
    return Math.floor(Math.min(MAX_GAP[side], gap))
  }
  return { width: along(columns, 'width'), height: along(rows, 'height') }
}

/** Returns the centres of the cells, row by row. */
function centresOf(grid: Grid, cell: Size, room: Size): Point[] {
  const gap = gapOf(grid, cell, room)
  return Array.from({ length: grid.columns * grid.rows }, (_, at) => ({
    x: MARGIN + cell.width / 2 + (at % grid.columns) * (cell.width + gap.width),
    y: MARGIN + cell.height / 2 + Math.floor(at / grid.columns) * (cell.height + gap.height),
  }))
}

type Link = readonly [from: number, to: number]

/** Returns the cell of each node. It anneals with a fixed seed, so a graph always gets the same drawing. */
function bestOrder(sizes: readonly Size[], links: readonly Link[], centres: readonly Point[]): number[] {
  // The entries after those of the nodes are the free cells.
  const cells = centres.map((_, at) => at)
  const swap = (a: number, b: number) => ([cells[a], cells[b]] = [cells[b]!, cells[a]!])
  const costNow = () =>
    costOf(
      sizes.map(({ width, height }, i) => ({ x: centres[cells[i]!]!.x, y: centres[cells[i]!]!.y, width, height })),
      links,
    )
  // Any fixed state will do. Deriving one from a seed would load SHA-256 before the editor.
  const random: RngState = [1512911289, 1667253918, 3537717653, 1459042155]
  const swaps = Math.min(MAX_SWAPS, 20 * cells.length ** 2, MAX_TESTS / (links.length * (links.length + sizes.length)))
  let cost = costNow()
  let best = { cost, cells: [...cells] }
  for (let i = 0; i < swaps; i++) {
    const [a, b] = [nextUint32(random) % sizes.length, nextUint32(random) % cells.length]
    swap(a, b)
    const next = costNow()
    if (next <= cost + COST.throughBox * (1 - i / swaps) ** 2) cost = next
    else swap(a, b)
    if (cost < best.cost) best = { cost, cells: [...cells] }
  }
  return best.cells.slice(0, sizes.length)
}

/** The first node is the learner, who belongs at the top left. */
function costOf(boxes: readonly Omit<Box, 'id'>[], links: readonly Link[]): number {
  let cost = COST.lateStart * (boxes[0]!.x + boxes[0]!.y)
  for (let i = 0; i < links.length; i++) {
    const [from, to] = [boxes[links[i]![0]]!, boxes[links[i]![1]]!]
    cost += distance(from, to) + COST.backwards * (Math.max(0, from.x - to.x) + Math.max(0, from.y - to.y))
    if (from.y === to.y && Math.abs(from.x - to.x) - (from.width + to.width) / 2 < GOOD_GAP.width) cost += COST.noLabel
    for (const box of boxes) if (box !== from && box !== to && passesThrough(from, to, box, 3)) cost += COST.throughBox
    for (let j = 0; j < i; j++)
      if (segmentsCross(from, to, boxes[links[j]![0]]!, boxes[links[j]![1]]!)) cost += COST.crossing
  }
  return cost
}
