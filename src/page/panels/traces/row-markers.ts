import type { Ns } from '../../../lib/time.ts'
import { MARK_SHAPES, type Meaning } from '../../design/index.ts'
import type { Row } from './rows.ts'
import { meaningAt } from './span-text.ts'

/**
 * Sizes in px of the space before a row's text: the margin, the indent for each level, the fold arrow, the mark of its
 * result, and the gap.
 */
const [LEFT, STEP, FOLD, MARK, GAP] = [6, 12, 14, 8, 5]

const foldAt = (depth: number): number => LEFT + Math.min(depth, 8) * STEP
export const computeLabelOffset = (depth: number, meaning: Meaning | null): number =>
  foldAt(depth) + FOLD + GAP + (isMarked(meaning) ? MARK + GAP : 0)
/** Whether a click at this distance from the row's left edge hits its fold arrow. */
export const isOnFold = (x: number, depth: number): boolean => x >= foldAt(depth) && x < foldAt(depth) + FOLD + GAP

/** Successful requests have no mark. */
const isMarked = (meaning: Meaning | null): meaning is 'degraded' | 'failed' =>
  meaning === 'degraded' || meaning === 'failed'

let shapes: Record<'degraded' | 'failed', Path2D> | null = null

/** Draws a row's fold arrow and mark, vertically centred. */
export function drawSigns(
  ctx: CanvasRenderingContext2D,
  { span, depth, hasMore, isOpen }: Row,
  middle: number,
  now: Ns,
  colours: Record<'fold' | 'degraded' | 'failed', string>,
): void {
  const x = foldAt(depth) + FOLD / 2
  if (hasMore) {
    ctx.strokeStyle = colours.fold
    ctx.lineWidth = 1.25
    ctx.beginPath()
    if (isOpen)
      for (const [dx, dy] of [
        [-3, -1.5],
        [0, 1.5],
        [3, -1.5],
      ] as const)
        ctx.lineTo(x + dx, middle + dy)
    else
      for (const [dx, dy] of [
        [-1.5, -3],
        [1.5, 0],
        [-1.5, 3],
      ] as const)
        ctx.lineTo(x + dx, middle + dy)
    ctx.stroke()
  }
  const meaning = meaningAt(span, now)
  if (!isMarked(meaning)) return
  shapes ??= { degraded: new Path2D(MARK_SHAPES.degraded), failed: new Path2D(MARK_SHAPES.failed) }
  ctx.save()
  ctx.translate(foldAt(depth) + FOLD + GAP, middle - MARK / 2)
  ctx.scale(MARK / 10, MARK / 10)
  ctx.fillStyle = colours[meaning]
  ctx.fill(shapes[meaning])
  ctx.restore()
}
