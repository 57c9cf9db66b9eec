import { labelSize, LABEL_ON_LINE, type Box, type Density, type Edge, type Labels } from './boxes.ts'
import type { Direction, Route } from './curves.ts'
import type { Point, Size } from './geometry.ts'

/**
 * The path that Dagre has found for a link: its points, of which the first and last are on the boxes, and the position
 * of its label.
 */
export interface LinkPath extends Point {
  points: Point[]
}

/** Where everything on the map is. */
export interface Placement extends Size {
  boxes: Map<string, Box>
  routes: Map<string, Route>
  /** The links that have a route. */
  edges: readonly Edge[]
  density: Density
  /** Null if the boxes are wrapped into a grid. */
  layers: Layers | null
  /** Below 1 if even the densest drawing is larger than its room. */
  scale: number
}

export interface Layers {
  direction: Direction
  labels: Labels
  /** The paths of the links that lead from layer to layer. */
  ways: Map<string, LinkPath>
}

/** Returns the area that a route's label takes; null if it is hidden. */
export function labelArea({ label, words }: Route): Omit<Box, 'id'> | null {
  if (words === 'hidden') return null
  if (words === 'on') return { ...label, ...LABEL_ON_LINE }
  const size = labelSize('beside', words === 'right' ? 'TB' : 'LR')
  // The label of a loop hangs below it.
  return { x: label.x, y: words === 'below' ? label.y + size.height / 4 : label.y, ...size }
}

export const hasAllLabels = ({ routes }: Placement): boolean =>
  [...routes.values()].every(({ words }) => words !== 'hidden')
