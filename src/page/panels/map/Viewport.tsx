import { Minus, Plus, Scan } from 'lucide-react'
import { useRef, useState, type KeyboardEvent, type ReactNode, type RefObject } from 'react'
import { flushSync } from 'react-dom'
import { classes, IconButton } from '../../design/index.ts'
import type { Point, Size } from './geometry.ts'
import { useDrag, usePinch } from './gestures.ts'
import styles from './Viewport.module.css'

/** The factor of one step, and the largest size on screen as a multiple of the drawing's own. */
const STEP = 1.4
const MAX_ZOOM = 3
/** How far an arrow key pans, in px. */
const PAN = 48
const ARROWS: Record<string, [number, number]> = {
  ArrowLeft: [-PAN, 0],
  ArrowRight: [PAN, 0],
  ArrowUp: [0, -PAN],
  ArrowDown: [0, PAN],
}

interface ViewportProps {
  /** Gets the element whose size is the room for the drawing. */
  frame: RefObject<HTMLDivElement | null>
  /** The size of the drawing, and the scale at which all of it is in view. */
  drawing: Size & { scale: number }
  /** `cornered`: the zoom buttons leave the top right corner free. */
  tools: 'plain' | 'cornered'
  children: ReactNode
}

/** Shows a whole drawing, or an enlarged part of it. Panning is scrolling, so scroll bars and touch work as usual. */
export function Viewport({ frame, drawing, tools, children }: ViewportProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const stage = useRef<HTMLDivElement>(null)
  const [zoom, setZoom] = useState(1)
  const most = MAX_ZOOM / drawing.scale
  const scale = drawing.scale * zoom

  /** Keeps the point of the drawing that is at `anchor` in the window where it is. */
  const zoomBy = (factor: number, anchor = centreOf(scroller.current!.getBoundingClientRect())) => {
    const before = stage.current!.getBoundingClientRect()
    flushSync(() => setZoom((now) => (now * factor < 1.01 ? 1 : Math.min(most, now * factor))))
    const after = stage.current!.getBoundingClientRect()
    const grown = after.width / before.width
    scroller.current!.scrollBy(
      after.x + (anchor.x - before.x) * grown - anchor.x,
      after.y + (anchor.y - before.y) * grown - anchor.y,
    )
  }
  usePinch(scroller, zoomBy)
  const drag = useDrag(zoom > 1)

  const onKeyDown = (event: KeyboardEvent) => {
    // The keys of a popup arrive here too.
    if (event.ctrlKey || event.metaKey || event.altKey || !event.currentTarget.contains(event.target as Node)) return
    const factor = { '+': STEP, '=': STEP, '-': 1 / STEP, '0': 0 }[event.key]
    const pan = ARROWS[event.key]
    if (factor !== undefined) zoomBy(factor)
    else if (pan && zoom > 1) scroller.current!.scrollBy(...pan)
    else return
    event.preventDefault()
  }
  // A disabled button would lose the focus.
  const tool = (factor: number, isAtLimit: boolean) =>
    ({ size: 'sm', 'aria-disabled': isAtLimit, onPress: () => zoomBy(factor) }) as const
  return (
    <div className={styles.viewport} onKeyDown={onKeyDown}>
      <div ref={frame} className={styles.frame}>
        <div
          ref={scroller}
          className={styles.scroller}
          data-zoomed={zoom > 1 || undefined}
          role="group"
          aria-label="Services and links"
          tabIndex={zoom > 1 ? 0 : -1}
          {...drag}
        >
          <div className={styles.scaled} style={{ width: drawing.width * scale, height: drawing.height * scale }}>
            <div
              ref={stage}
              className={styles.stage}
              style={{ width: drawing.width, height: drawing.height, ...(scale !== 1 && { scale }) }}
            >
              {children}
            </div>
          </div>
        </div>
      </div>
      <div className={classes(styles.tools, tools === 'cornered' && styles.cornered)}>
        <IconButton label="Zoom in on the map" keys="+" {...tool(STEP, zoom >= most)}>
          <Plus aria-hidden />
        </IconButton>
        <IconButton label="Zoom out of the map" keys="-" {...tool(1 / STEP, zoom === 1)}>
          <Minus aria-hidden />
        </IconButton>
        <IconButton label="Fit the whole map" keys="0" {...tool(0, zoom === 1)}>
          <Scan aria-hidden />
        </IconButton>
      </div>
    </div>
  )
}

const centreOf = ({ x, y, width, height }: DOMRect): Point => ({ x: x + width / 2, y: y + height / 2 })
