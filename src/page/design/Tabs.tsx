import { ChevronDown } from 'lucide-react'
import {
  Activity,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
} from 'react'
import { Button } from './Button.tsx'
import { classes } from './classes.ts'
import { countFixedTabs } from './fitting-tabs.ts'
import { Menu } from './Menu.tsx'
import styles from './Tabs.module.css'

export interface TabItem<Id extends string = string> {
  id: Id
  title: string
  /** Shown after the title, such as a count or a mark. */
  extra?: ReactNode
  content: ReactNode
  /** Keeps the content's state while another tab is selected. Its effects do not run meanwhile. */
  keepsState?: boolean
  /** Puts this tab and those after it into the menu, even if they would fit. */
  startsMenu?: boolean
  /** Lets a note point at the tab, or at the menu that has it. */
  anchorName?: string | undefined
}

interface TabsProps<Id extends string> {
  /** Describes the choice that the tabs offer, for screen readers. */
  label: string
  items: readonly TabItem<Id>[]
  selected: Id
  onSelect(id: Id): void
  className?: string
  /** Moves the last tabs into a "More" menu if not all fit. Without this, the row scrolls. */
  hasMenu?: boolean
  /** Shown at the end of the row. */
  tools?: ReactNode
  /** Shown between the row and whichever panel is selected. */
  notice?: ReactNode
}

/** Tabs with panels. The component fills its container and scrolls inside. */
export function Tabs<Id extends string>({
  label,
  items,
  selected,
  onSelect,
  className,
  hasMenu,
  tools,
  notice,
}: TabsProps<Id>) {
  const base = useId()
  const list = useRef<HTMLDivElement>(null)
  const row = useRef<HTMLDivElement>(null)
  const width = useWidth(row)
  const [used, setUsed] = useState<readonly Id[]>([selected])
  if (used.at(-1) !== selected) setUsed([...used.filter((id) => id !== selected), selected])
  const titles = items.map(({ title }) => title)
  const most = items.findIndex(({ startsMenu }) => startsMenu)
  const fixed = hasMenu ? countFixedTabs(titles, width, most < 0 ? items.length : most) : items.length
  // The tab that was last opened from the menu has the place after the fixed ones.
  const guest = used.findLast((id) => items.findIndex((item) => item.id === id) >= fixed)
  const shown = items.filter(({ id }, i) => i < fixed || id === guest)
  const hidden = items.filter((item) => !shown.includes(item))
  useEffect(() => keepInSight(list.current!), [selected])
  const walk = (event: KeyboardEvent<HTMLElement>) => {
    const next = nextTab(
      event.key,
      shown.findIndex(({ id }) => id === selected),
      shown.length,
    )
    if (next === null) return
    event.preventDefault()
    event.currentTarget.querySelectorAll<HTMLElement>('[role=tab]')[next]!.focus()
    onSelect(shown[next]!.id)
  }
  return (
    <div className={classes(styles.tabs, hasMenu && styles.compact, className)}>
      <div className={styles.bar}>
        <div ref={row} className={styles.row}>
          <div ref={list} role="tablist" aria-label={label} className={styles.list} onKeyDown={walk}>
            {shown.map(({ id, title, extra, anchorName }) => (
              <button
                key={id}
                type="button"
                role="tab"
                id={`${base}${id}`}
                aria-selected={id === selected}
                aria-controls={id === selected ? `${base}${id}-panel` : undefined}
                tabIndex={id === selected ? 0 : -1}
                className={styles.tab}
                style={{ anchorName }}
                onClick={() => onSelect(id)}
              >
                {title}
                {extra}
              </button>
            ))}
          </div>
          {hidden.length > 0 && (
            <Menu
              label={`More ${label.toLowerCase()}`}
              entries={hidden.map(({ id, title }) => ({ id, title, onSelect: () => onSelect(id) }))}
            >
              <Button variant="quiet" size="sm" className={styles.more}>
                <span className={guest === undefined ? undefined : 'visually-hidden'}>More</span>
                <ChevronDown
                  aria-hidden="true"
                  style={{ anchorName: hidden.flatMap((item) => item.anchorName ?? []).join() }}
                />
              </Button>
            </Menu>
          )}
        </div>
        {tools}
      </div>
      {notice}
      {items
        .filter(({ id, keepsState }) => id === selected || (keepsState && used.includes(id)))
        .map(({ id, title, content }) => (
          <Activity key={id} mode={id === selected ? 'visible' : 'hidden'}>
            <div
              role="tabpanel"
              id={`${base}${id}-panel`}
              aria-labelledby={`${base}${id}`}
              tabIndex={0}
              className={styles.panel}
            >
              {/* Headings inside the panel start below this level. */}
              <h2 className="visually-hidden">{title}</h2>
              {content}
            </div>
          </Activity>
        ))}
    </div>
  )
}

/** Returns the tab to which a key moves from the tab `at`; null if the key has another meaning. */
function nextTab(key: string, at: number, count: number): number | null {
  if (key === 'Home') return 0
  if (key === 'End') return count - 1
  if (key === 'ArrowRight') return (at + 1) % count
  return key === 'ArrowLeft' ? (at - 1 + count) % count : null
}

/** The width of an element in px; zero until it is measured. */
function useWidth(ref: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const element = ref.current!
    const measure = () => setWidth(element.clientWidth)
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    return () => observer.disconnect()
  }, [ref])
  return width
}

/**
 * Keeps the selected tab in view, even when its count grows, until the reader scrolls. The tabs may be wider than a
 * narrow pane.
 */
function keepInSight(list: HTMLElement): () => void {
  const tab = list.querySelector('[aria-selected=true]')
  if (tab === null) return () => {}
  const show = () => tab.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  show()
  const observer = new ResizeObserver(() => {
    const [{ left }, room] = [tab.getBoundingClientRect(), list.getBoundingClientRect()]
    if (left >= room.left && left < room.right) show()
  })
  observer.observe(tab)
  return () => observer.disconnect()
}

/**
 * Whether the learner is moving along the tabs with the arrow keys. The focus then stays on the tab, so a panel must
 * not take it.
 */
export const isTabKeyboardFocused = (): boolean => document.querySelector('[role=tab]:focus-visible') !== null
