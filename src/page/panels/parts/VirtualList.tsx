import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useReducer,
  useRef,
  useState,
  useEffectEvent,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
} from 'react'
import { flushSync } from 'react-dom'
import { ArrowDown } from 'lucide-react'
import { Button, classes } from '../../design/index.ts'
import { RecycledRows } from './RecycledRows.tsx'
import { createRowOffsets } from './row-offsets.ts'
import { useSize } from './use-size.ts'
import styles from './VirtualList.module.css'

interface VirtualListProps<T> {
  items: readonly T[]
  /** The number of items to show, from the first; all by default. */
  count?: number
  /** The number of rows at the start that will not change again; all by default. */
  settled?: number
  /** A row's height in pixels. */
  height(item: T): number
  /** Whether a row's height is only a guess. Such rows are measured once they are shown. */
  guessed?(item: T): boolean
  row(item: T, index: number): ReactNode
  /** Renders a layer over the existing rows, which moves with them. */
  over?(begin: number, end: number): ReactNode
  /**
   * The height of every row, in px. Such rows reuse the elements of those that have left the view. Only for lists whose
   * text nobody selects.
   */
  recycled?: number
  /** Called with the row that is pressed, and how far from the list's left, in px. */
  onPress?(index: number, x: number): void
  /** Must change when the heights do, for example for another width or another list. */
  layout: string
  /** Stays at the end while the list grows, until the reader scrolls away from it. */
  follow: boolean
  /** While the list follows its end, this row does not leave the view at the top. */
  anchor?: number
  /** Brings this row into view when it changes; -1 for none. */
  reveal?: number
  /** The row to put at the top then, as far as the revealed one stays in view; -1 to scroll as little as possible. */
  revealFrom?: number
  /** Called with the rows in view whenever they change. */
  onView?(first: number, last: number): void
  label: string
  role?: 'log' | 'listbox' | 'tree'
  activeId?: string
  onKey?(event: KeyboardEvent): void
  className?: string
}

/** The number of rows to render above and below the view. Scrolling shows them before the page receives the event. */
const SPARE = 8
/** How long after the last scroll event, in ms, the list counts as scrolling. */
const SCROLLING = 150
/** A reader within this distance of the end counts as being at the end. */
const NEAR_PX = 24

/**
 * A list of any length that renders only the rows in view. At its end, the rows in view are computed from the end, not
 * from the last scroll position: the page learns of a scroll one frame later, and a list that grows by a screenful
 * would be blank until then.
 */
export function VirtualList<T>({
  items,
  count = items.length,
  settled = items.length,
  height,
  guessed,
  row,
  over,
  recycled = 0,
  onPress,
  layout,
  follow,
  anchor = -1,
  reveal = -1,
  revealFrom = -1,
  onView,
  label,
  role = 'log',
  activeId,
  onKey,
  className,
}: VirtualListProps<T>) {
  const scroller = useRef<HTMLDivElement>(null)
  const drawn = useRef<HTMLDivElement>(null)
  const view = useSize(scroller).height
  const [pinned, setPinned] = useState(true)
  const [, drawAgain] = useReducer((n: number) => n + 1, 0)
  const offsets = useRef(createRowOffsets<T>()).current
  /** The last known scroll position. */
  const top = useRef(0)
  const firstInView = useRef(0)

  offsets.take(items, count, settled, layout, height)
  const size = offsets.size()
  const stays = follow && pinned
  const isAnchored = anchor >= 0 && offsets.of(anchor) < size - view
  const latest = isAnchored ? offsets.of(anchor) : size - view
  const from = stays ? latest : Math.min(top.current, size - view)
  firstInView.current = offsets.at(from)
  const lastInView = offsets.at(from + view)
  // As many recycled rows at each place of the list, so that scrolling changes neither their elements nor the size of
  // what lies over them.
  const elements = recycled === 0 ? 0 : Math.ceil(view / recycled) + 1 + 2 * SPARE
  const begin = Math.max(0, Math.min(firstInView.current - SPARE, elements === 0 ? Infinity : count - elements))
  const end = Math.min(count, elements === 0 ? lastInView + 1 + SPARE : begin + elements)
  const rowAt = useCallback((index: number) => row(items[index]!, index), [row, items])
  const startScrolling = useScrolling()

  const scrollTo = (y: number) => {
    scroller.current!.scrollTop = y
    top.current = Math.max(0, Math.min(y, size - view))
  }
  const correctGuesses = useEffectEvent(() => {
    let wrong = 0
    let above = 0
    for (const element of drawn.current?.querySelectorAll<HTMLElement>(':scope > [data-guess]') ?? []) {
      const index = Number(element.dataset['guess'])
      const by = offsets.correct(index, element.getBoundingClientRect().height)
      wrong += Math.abs(by)
      if (offsets.of(index) < from) above += by
    }
    if (wrong < 0.5) return
    if (above !== 0 && !stays) scrollTo(top.current + above)
    drawAgain()
  })
  useLayoutEffect(() => correctGuesses())
  const scrollToLatest = useEffectEvent(() => scrollTo(isAnchored ? latest : size))
  useLayoutEffect(() => {
    if (stays) scrollToLatest()
  }, [stays, size, view, latest])
  const revealRow = useEffectEvent(() => {
    const room = scroller.current!.clientHeight
    if (reveal < 0 || reveal >= count || room === 0) return
    if (revealFrom >= 0) scrollTo(Math.max(offsets.of(revealFrom), offsets.of(reveal + 1) - room))
    else if (offsets.of(reveal) < top.current) scrollTo(offsets.of(reveal))
    else if (offsets.of(reveal + 1) > top.current + room) scrollTo(offsets.of(reveal + 1) - room)
    else return
    setPinned(!isAnchored && size - room - top.current < NEAR_PX)
    drawAgain()
  })
  useLayoutEffect(() => revealRow(), [reveal, view])

  const [firstShown, isVisible] = [firstInView.current, view > 0]
  const reportView = useEffectEvent(() => onView?.(firstShown, lastInView))
  useLayoutEffect(() => {
    if (isVisible) reportView()
  }, [firstShown, lastInView, isVisible])

  const onScroll = () => {
    // A list that has just been hidden has no element, but may still get the event.
    if (scroller.current === null) return
    const { scrollTop, scrollHeight, clientHeight } = scroller.current
    const left = scrollHeight - scrollTop - clientHeight
    // Only scrolling up leaves the end, because a list that grows, shrinks or is resized scrolls by itself.
    const goneUp = scrollTop < top.current - 1 && left > 1
    const hasLeftAnchor = isAnchored && Math.abs(scrollTop - top.current) > 1
    top.current = scrollTop
    if (recycled > 0) startScrolling(scroller.current)
    flushSync(() => {
      if (goneUp || hasLeftAnchor) setPinned(false)
      else if (left < NEAR_PX && !isAnchored) setPinned(true)
      if (offsets.at(scrollTop) !== firstInView.current) drawAgain()
    })
  }
  const toEnd = () => {
    setPinned(true)
    // The pressed button disappears, so move the focus.
    scroller.current!.focus()
  }
  const onMouseDown = (event: MouseEvent<HTMLElement>) => {
    const { left, top } = event.currentTarget.getBoundingClientRect()
    const [x, y] = [event.clientX - left, event.clientY - top + event.currentTarget.scrollTop]
    // Right of the rows is the scroll bar.
    if (x < event.currentTarget.clientWidth && y < size) onPress?.(offsets.at(y), x)
  }
  return (
    <div className={styles.frame}>
      <div
        ref={scroller}
        className={classes(styles.scroller, className)}
        role={role}
        aria-label={label}
        {...(role === 'log' ? { 'aria-live': 'off' } : {})}
        {...(activeId === undefined ? {} : { 'aria-activedescendant': activeId })}
        tabIndex={0}
        onScroll={onScroll}
        onKeyDown={onKey}
        onMouseDown={onMouseDown}
      >
        <div className={styles.whole} style={{ height: size }} role="presentation">
          {recycled > 0 ? (
            view > 0 && <RecycledRows begin={begin} end={end} elements={elements} height={recycled} row={rowAt} />
          ) : (
            <div
              ref={drawn}
              className={styles.window}
              style={{ transform: `translateY(${offsets.of(begin)}px)` }}
              role="presentation"
            >
              {items.slice(begin, end).map((item, place) => {
                const index = begin + place
                // While the list follows its end, rows keep their elements and change their text, which is far cheaper
                // than new elements. While the reader looks around, each row has its own element, so that a selection
                // stays where it is.
                return guessed?.(item) ? (
                  <div key={`row-${index}`} data-guess={index} role="presentation">
                    {row(item, index)}
                  </div>
                ) : (
                  <div key={stays ? `place-${place}` : index} role="presentation">
                    {row(item, index)}
                  </div>
                )
              })}
            </div>
          )}
          {over !== undefined && view > 0 && (
            <div
              className={styles.window}
              style={{ transform: `translateY(${offsets.of(begin)}px)` }}
              role="presentation"
            >
              {over(begin, end)}
            </div>
          )}
        </div>
      </div>
      {follow && !pinned && (
        <Button size="sm" className={styles.toEnd!} icon={<ArrowDown aria-hidden />} onPress={toEnd}>
          Latest
        </Button>
      )}
    </div>
  )
}

/**
 * Returns a function that marks an element while it scrolls. Its rows are not under the pointer then, because each
 * would light up for a frame.
 */
function useScrolling(): (element: HTMLElement) => void {
  const timer = useRef(0)
  useEffect(() => () => clearTimeout(timer.current), [])
  return (element) => {
    clearTimeout(timer.current)
    element.toggleAttribute('data-scrolling', true)
    timer.current = window.setTimeout(() => element.removeAttribute('data-scrolling'), SCROLLING)
  }
}

/** The item to which a key moves the selection from index `at` (-1 for none); undefined for any other key. */
export function indexAfterKey(key: string, at: number, length: number): number | undefined {
  const [last, page] = [length - 1, 12]
  const up = at < 0 ? last : at - 1
  const to = { ArrowDown: at + 1, ArrowUp: up, Home: 0, End: last, PageDown: at + page, PageUp: at - page }[key]
  return to === undefined ? undefined : Math.max(0, Math.min(last, to))
}
