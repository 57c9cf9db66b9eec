import type { Edge, Graph } from './boxes.ts'
import type { Size } from './geometry.ts'
import { layOutGrid } from './grid.ts'
import { layOutLayers, type Style } from './layers.ts'
import type { Placement } from './placement.ts'

/** The factor by which a room is assumed to be larger, again and again, until the densest drawing fits. */
const GROWTH = 1.1

/** The styles of a drawing in layers, from the roomiest to the densest. */
const STYLES: readonly Style[] = [
  { density: 'full', labels: 'beside' },
  { density: 'full', labels: 'on' },
  { density: 'compact', labels: 'on' },
]

/**
 * [U32] Draws the whole graph within the room, with as much detail as fits. It changes direction, makes the boxes
 * compact and wraps them into a grid before it scales any text down.
 */
export function layOutGraph(graph: Graph, room: Size): Placement {
  const readable = layOutWithStates(graph, room)
  if (readable) return readable
  for (let factor = 1; ; factor *= GROWTH) {
    const larger = { width: Math.max(1, room.width) * factor, height: Math.max(1, room.height) * factor }
    const grid = layOutGrid(graph, guessedLinks(graph), 'tiny', larger)
    if (grid) return { ...grid, scale: 1 / factor }
  }
}

/** Returns a drawing whose boxes have a line for their state; null if none fits. */
export function layOutWithStates(graph: Graph, room: Size): Placement | null {
  const guessed = guessedLinks(graph)
  for (const style of STYLES) {
    const drawn = layOutLayers(graph, guessed, style, 'LR', room) ?? layOutLayers(graph, guessed, style, 'TB', room)
    if (drawn) return drawn
  }
  return layOutGrid(graph, guessed, 'compact', room)
}

/**
 * A service without a known link will probably get one, and authors list related services together. So there is room
 * for a link from the service before it.
 */
function guessedLinks({ nodes, edges }: Graph): Edge[] {
  return nodes.flatMap(({ id }, i) =>
    i === 0 || edges.some(({ from, to }) => from === id || to === id)
      ? []
      : [{ id: '', from: nodes[i - 1]!.id, to: id }],
  )
}
