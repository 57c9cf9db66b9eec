import { useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react'
import styles from './Split.module.css'

export interface Side {
  id: string
  content: ReactNode
  /** In px. Dragging the boundary to less than half of this folds the side. */
  minSize: number
  /** Its size while it is folded, in px; 0 by default. */
  foldedSize?: number
  isFolded: boolean
  /** If this is missing, dragging cannot fold the side. */
  onFold?(): void
}

interface SplitProps {
  orientation: 'horizontal' | 'vertical'
  sides: readonly [Side, Side]
  /** The first side's share, in per cent. */
  share: number
  /** The name of the boundary, for screen readers. */
  label: string
  onMove(share: number): void
}

/** How far each key moves the boundary, in per cent. */
const STEPS: Record<string, number> = { ArrowLeft: -5, ArrowUp: -5, ArrowRight: 5, ArrowDown: 5, Home: -100, End: 100 }

/**
 * Two panes with a boundary that can be moved: WAI-ARIA's window splitter. Their content stays mounted when the
 * orientation changes. A library for this would take a twentieth of the JavaScript that a lesson may load (U18).
 */
export function Split({ orientation, sides, share, label, onMove }: SplitProps) {
  const group = useRef<HTMLDivElement>(null)
  const [dragged, setDragged] = useState<number | null>(null)
  const [first, second] = sides
  const isRow = orientation === 'horizontal'
  const shown = dragged ?? share

  const length = () => group.current!.getBoundingClientRect()[isRow ? 'width' : 'height']
  const shareAt = (px: number) => (100 * Math.max(first.minSize, Math.min(px, length() - second.minSize))) / length()
  const offsetOf = ({ clientX, clientY }: PointerEvent) => {
    const { left, top } = group.current!.getBoundingClientRect()
    return isRow ? clientX - left : clientY - top
  }
  const drag = (event: PointerEvent) => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) setDragged(shareAt(offsetOf(event)))
  }
  const drop = (event: PointerEvent) => {
    if (dragged === null) return
    setDragged(null)
    const sizes = [offsetOf(event), length() - offsetOf(event)]
    const squeezed = sides.find(({ minSize }, i) => sizes[i]! < minSize / 2)
    if (squeezed?.onFold === undefined) onMove(dragged)
    else squeezed.onFold()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key]
    if (step === undefined) return
    event.preventDefault()
    onMove(shareAt(((share + step) / 100) * length()))
  }
  const pane = ({ id, content, isFolded, foldedSize = 0 }: Side, part: number) => (
    <div id={`pane-${id}`} className={styles.pane} style={{ flex: isFolded ? `0 0 ${foldedSize}px` : `${part} 1 0` }}>
      {content}
    </div>
  )
  return (
    <div ref={group} className={styles[orientation]}>
      {pane(first, shown)}
      {!first.isFolded && !second.isFolded && (
        <div
          role="separator"
          tabIndex={0}
          aria-label={label}
          aria-controls={`pane-${first.id}`}
          aria-orientation={isRow ? 'vertical' : 'horizontal'}
          aria-valuenow={Math.round(shown)}
          className={styles.handle}
          onKeyDown={onKeyDown}
          onPointerDown={({ button, currentTarget, pointerId }) =>
            button === 0 && currentTarget.setPointerCapture(pointerId)
          }
          onPointerMove={drag}
          onPointerUp={drop}
          onLostPointerCapture={() => setDragged(null)}
        />
      )}
      {pane(second, 100 - shown)}
    </div>
  )
}
