import type { Direction } from './curves.ts'
import type { Size } from './geometry.ts'

/**
 * How much a box shows. `full`: name and state, with room to spare. `compact`: the same in less room. `tiny`: one line,
 * with the state as a mark. No density has text smaller than 11 px.
 */
export type Density = 'full' | 'compact' | 'tiny'

/** `x` and `y` are its centre. */
export interface Box extends Size {
  id: string
  x: number
  y: number
}
export interface Edge {
  id: string
  from: string
  to: string
}
export interface Graph {
  nodes: readonly {
    id: string
    title: string
    outsider: boolean
    broker?: string
    fleet?: object | null
    workload?: { kind: string } | null
  }[]
  edges: readonly Edge[]
}

/** The font size of a name, which must match the style sheet. */
export const NAME_PX: Record<Density, number> = { full: 13, compact: 12, tiny: 11 }

type Kind = 'outsider' | 'service' | 'server' | 'function' | 'workload'
/** The smallest box of each kind, and the width of all that is beside its name: padding, an icon, a mark. */
const BOXES: Record<Density, Record<Kind, [width: number, height: number, beside: number]>> = {
  full: {
    outsider: [40, 44, 6],
    service: [94, 50, 24],
    server: [94, 56, 40],
    function: [126, 60, 40],
    workload: [144, 72, 40],
  },
  compact: {
    outsider: [32, 34, 4],
    service: [84, 36, 16],
    server: [84, 36, 32],
    function: [104, 44, 32],
    workload: [128, 54, 32],
  },
  tiny: {
    outsider: [28, 24, 4],
    service: [40, 24, 24],
    server: [40, 24, 24],
    function: [40, 24, 24],
    workload: [40, 24, 24],
  },
}
/** A longer name ends in an ellipsis. */
const MAX_BOX_WIDTH = 170

export function measureNode(
  { title, outsider, broker = '', fleet, workload }: Graph['nodes'][number],
  density: Density,
): Size {
  const kind = outsider ? 'outsider' : workload ? 'workload' : fleet ? 'function' : broker === '' ? 'service' : 'server'
  const [width, height, beside] = BOXES[density][kind]
  return {
    width: Math.max(width, Math.min(MAX_BOX_WIDTH, Math.ceil(emsOf(title) * NAME_PX[density] + beside))),
    height,
  }
}

/** Estimates the width of a name in bold, because the map is laid out before its font has loaded. */
function emsOf(name: string): number {
  const widthOf = (letter: string) =>
    /[ijl.]/.test(letter)
      ? 0.29
      : /[frt-]/.test(letter)
        ? 0.44
        : /[mwMW]/.test(letter)
          ? 0.94
          : letter < 'a'
            ? 0.72
            : 0.62
  return name.split('').reduce((sum, letter) => sum + widthOf(letter), 0)
}

/** How links are labelled: beside their line, or in two short lines on it. */
export type Labels = 'beside' | 'on'

export const LABEL_ON_LINE: Size = { width: 68, height: 30 }

/**
 * Returns the space for a link's label. In a drawing from left to right, a label beside its line is above and below it.
 * From top to bottom, it is to the right of its line, so half of the width stays empty.
 */
export function labelSize(labels: Labels, direction: Direction): Size {
  if (labels === 'on') return LABEL_ON_LINE
  return direction === 'LR' ? { width: 64, height: 56 } : { width: 136, height: 44 }
}

export const LOOP_LABEL = { LR: { width: 64, height: 66 }, TB: { width: 110, height: 40 } }

type Area = Omit<Box, 'id'>
export const overlap = (a: Area, b: Area): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2

/** Returns the position and extent of each layer in the drawing's direction, in order. */
export function measureLayers(
  boxes: ReadonlyMap<string, Box>,
  direction: Direction,
): { middle: number; half: number }[] {
  const layers = new Map<number, number>()
  for (const box of boxes.values()) {
    const [middle, half] = direction === 'LR' ? [box.x, box.width / 2] : [box.y, box.height / 2]
    const key = Math.round(middle)
    layers.set(key, Math.max(layers.get(key) ?? 0, half))
  }
  return [...layers].map(([middle, half]) => ({ middle, half })).sort((a, b) => a.middle - b.middle)
}
