export interface Point {
  x: number
  y: number
}
/** Sizes are in CSS pixels. */
export interface Size {
  width: number
  height: number
}

export const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2)

/** Returns the point at a distance from `from`, on the way to `to`. */
export function toward(from: Point, to: Point, by: number): Point {
  const share = by / (distance(from, to) || 1)
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

/** Positive on one side of the line through `a` and `b`, negative on the other. */
const sideOf = (a: Point, b: Point, p: Point): number => (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x)

/** Whether the lines from `a` to `b` and from `c` to `d` cross. A shared end does not count. */
export const segmentsCross = (a: Point, b: Point, c: Point, d: Point): boolean =>
  sideOf(a, b, c) * sideOf(a, b, d) < 0 && sideOf(c, d, a) * sideOf(c, d, b) < 0

/** Whether the line from `a` to `b` meets a box that is enlarged by `margin`. */
export function passesThrough(a: Point, b: Point, box: Point & Size, margin: number): boolean {
  const across = box.width / 2 + margin
  const down = box.height / 2 + margin
  if (Math.min(a.x, b.x) >= box.x + across || Math.max(a.x, b.x) <= box.x - across) return false
  if (Math.min(a.y, b.y) >= box.y + down || Math.max(a.y, b.y) <= box.y - down) return false
  return Math.abs(sideOf(a, b, box)) < across * Math.abs(b.y - a.y) + down * Math.abs(b.x - a.x)
}

/** Returns where the line from a point inside a box to one outside leaves it. */
export function findBoxExit(box: Point & Size, inside: Point, outside: Point): Point {
  const shareAlong = (axis: keyof Point, half: number) => {
    const way = outside[axis] - inside[axis]
    return way === 0 ? Infinity : (box[axis] + Math.sign(way) * half - inside[axis]) / way
  }
  const share = Math.min(shareAlong('x', box.width / 2), shareAlong('y', box.height / 2))
  return toward(inside, outside, share * distance(inside, outside))
}
