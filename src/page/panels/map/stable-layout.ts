import type { Edge, Graph } from './boxes.ts'
import { withDetour } from './detour.ts'
import { fitLinkIntoLayout } from './fit-link.ts'
import type { Size } from './geometry.ts'
import { layOutGraph, layOutWithStates } from './layout.ts'
import { hasAllLabels, type Placement } from './placement.ts'

/** With `low`, the room is only as high as the drawing needs: `low` if that is enough, and at most `height`. */
export interface Room extends Size {
  low?: number
}

/** A room that is only as high as necessary: its free space above and below the drawing, and the zoom buttons' height. */
const AROUND = 4
const MIN_MAP_HEIGHT = 92

/**
 * Places a graph that grows. A new link is routed between the boxes, which stay where they are. A link that has
 * disappeared keeps its space for the next run. Everything is placed again only if a service is added or removed, or if
 * the room changes.
 */
export function createStableLayout(): (graph: Graph, room: Room) => Placement {
  let last: { nodes: string; room: string; placement: Placement } | null = null
  return (graph, room) => {
    const now = { nodes: graph.nodes.map(({ id }) => id).join(), room: `${room.width} ${room.height}` }
    const before = last?.nodes === now.nodes ? last.placement : null
    const known = before?.edges ?? []
    const fresh = graph.edges.filter(({ id }) => !known.some((edge) => edge.id === id))
    const placement =
      before && last!.room === now.room
        ? fresh.reduce((all, edge) => withLink(all, edge, room), before)
        : placeIn({ nodes: graph.nodes, edges: [...known, ...fresh] }, room)
    last = { ...now, placement }
    return placement
  }
}

function placeIn(graph: Graph, room: Room): Placement {
  const low = room.low === undefined ? null : layOutWithStates(graph, { width: room.width, height: room.low })
  return low && hasAllLabels(low) ? low : layOutGraph(graph, room)
}

/** Returns the height of a room that holds this drawing. */
export const computeMapHeight = ({ height, scale }: Placement, room: Room): number =>
  room.low === undefined
    ? room.height
    : Math.min(room.height, Math.max(MIN_MAP_HEIGHT, Math.ceil(height * scale) + 2 * AROUND))

function withLink(placement: Placement, edge: Edge, room: Room): Placement {
  const own = { width: room.width / placement.scale, height: computeMapHeight(placement, room) / placement.scale }
  return fitLinkIntoLayout(placement, edge, own) ?? withDetour(placement, edge, own)
}
