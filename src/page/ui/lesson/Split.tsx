import { useLayoutEffect, useRef, type ReactNode } from 'react'
import { Group, Panel, Separator, type GroupImperativeHandle } from 'react-resizable-panels'
import styles from './Split.module.css'

export interface Side {
  id: string
  content: ReactNode
  /** In px. Dragging the boundary well past this folds the side. */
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

/** Two panes with a boundary that can be moved. Their content stays mounted when the orientation changes. */
export function Split({ orientation, sides, share, label, onMove }: SplitProps) {
  const group = useRef<GroupImperativeHandle>(null)
  const element = useRef<HTMLDivElement>(null)
  const [first, second] = sides
  const shown = second.isFolded ? 100 : first.isFolded && !first.foldedSize ? 0 : share
  const layout = { [first.id]: shown, [second.id]: 100 - shown }
  const isFixed = first.isFolded || second.isFolded
  useLayoutEffect(() => void group.current?.setLayout(layout), [shown, orientation, isFixed])

  const onMoved = (now: Record<string, number>) => {
    const size = orientation === 'horizontal' ? element.current!.clientWidth : element.current!.clientHeight
    const folded = sides.find(({ id, foldedSize = 0 }) => (now[id]! / 100) * size < foldedSize + 1)
    if (folded === undefined) onMove(now[first.id]!)
    else folded.onFold?.()
  }
  const panel = ({ id, content, minSize, foldedSize = 0, onFold }: Side) => (
    <Panel id={id} minSize={minSize} collapsible={onFold !== undefined} collapsedSize={foldedSize}>
      {content}
    </Panel>
  )
  return (
    <Group
      groupRef={group}
      elementRef={element}
      orientation={orientation}
      defaultLayout={layout}
      disabled={isFixed}
      onLayoutChanged={(now, { isUserInteraction }) => isUserInteraction && onMoved(now)}
      className={styles.group}
    >
      {panel(first)}
      <Separator
        className={styles.handle}
        aria-label={label}
        disabled={isFixed}
        data-unused={shown % 100 === 0 || undefined}
      />
      {panel(second)}
    </Group>
  )
}
