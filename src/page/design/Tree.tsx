import { useRef, useState, type CSSProperties, type KeyboardEvent, type MouseEvent, type ReactNode } from 'react'
import { ChevronDown, ChevronRight } from 'lucide-react'
import { classes } from './classes.ts'
import styles from './Tree.module.css'

export interface TreeRow {
  id: string
  /** Typing its first letters moves the focus to the row. */
  name: string
  level: number
  /** Only a row with children has it. */
  isExpanded?: boolean
}

interface TreeProps<Row extends TreeRow> {
  label: string
  /** The visible rows, from top to bottom. */
  rows: readonly Row[]
  selected: string
  /** What a screen reader says for a row. */
  labelOf(row: Row): string
  /** `isTabStop`: Tab enters the tree at this row, so the row's own buttons may be tab stops too. */
  render(row: Row, isTabStop: boolean): ReactNode
  onToggle(row: Row): void
  /** Called for a row without children. `isByEnter`: the learner wants to continue in what it opens. */
  onOpen(row: Row, isByEnter: boolean): void
  onRename?(row: Row): void
  /** Rows with children can be opened too. Only the chevron and the arrow keys then collapse them. */
  opensParents?: boolean
  className?: string | undefined
}

/** Letters that are typed within so many milliseconds of each other form one prefix. */
const TYPING_MS = 700

/** A tree with the keys of the WAI-ARIA pattern: arrows, Home, End, Enter, Space, and a name's first letters. */
export function Tree<Row extends TreeRow>(props: TreeProps<Row>) {
  const { label, rows, selected, labelOf, render, onToggle, onOpen, onRename, opensParents, className } = props
  const tree = useRef<HTMLDivElement>(null)
  const typed = useRef({ prefix: '', at: 0 })
  const [focused, setFocused] = useState('')
  const tabStop = [focused, selected].find((id) => rows.some((row) => row.id === id)) ?? rows[0]?.id
  const act = (row: Row, isByEnter: boolean) =>
    opensParents || row.isExpanded === undefined ? onOpen(row, isByEnter) : onToggle(row)

  const onKeyDown = (event: KeyboardEvent, at: number) => {
    const { key, target, currentTarget, ctrlKey, metaKey, altKey, timeStamp } = event
    if (target !== currentTarget || ctrlKey || metaKey || altKey) return
    const row = rows[at]!
    let next: number | null = null
    if (key === 'Enter' || key === ' ') act(row, key === 'Enter')
    else if (key === 'F2') onRename?.(row)
    else if (key === (row.isExpanded ? 'ArrowLeft' : 'ArrowRight') && row.isExpanded !== undefined) onToggle(row)
    else if (key.length === 1) {
      const prefix = (timeStamp - typed.current.at < TYPING_MS ? typed.current.prefix : '') + key.toLowerCase()
      typed.current = { prefix, at: timeStamp }
      next = rowStartingWith(prefix, rows, prefix.length === 1 ? at + 1 : at)
    } else if ((next = rowAfterKey(key, rows, at)) === null) return
    event.preventDefault()
    if (next !== null) (tree.current?.children[next] as HTMLElement | undefined)?.focus()
  }

  const places = placesAmongSiblings(rows)
  return (
    <div ref={tree} role="tree" aria-label={label} className={classes(styles.tree, className)}>
      {rows.map((row, at) => (
        <div
          key={row.id}
          role="treeitem"
          aria-label={labelOf(row)}
          aria-level={row.level}
          aria-posinset={places[at]!.position}
          aria-setsize={places[at]!.siblings.count}
          aria-expanded={row.isExpanded}
          aria-selected={row.id === selected}
          tabIndex={row.id === tabStop ? 0 : -1}
          className={styles.row}
          style={{ '--level': row.level } as CSSProperties}
          onFocus={() => setFocused(row.id)}
          onKeyDown={(event) => onKeyDown(event, at)}
          onClick={(event) => isOnRow(event) && act(row, false)}
        >
          <span
            className={styles.chevron}
            onClick={(event) => {
              if (row.isExpanded === undefined) return
              event.stopPropagation()
              onToggle(row)
            }}
          >
            {row.isExpanded !== undefined && (row.isExpanded ? <ChevronDown /> : <ChevronRight />)}
          </span>
          {render(row, row.id === tabStop)}
        </div>
      ))}
    </div>
  )
}

/** React also passes on the clicks on a row's buttons, and on the menus that they open elsewhere in the page. */
const isOnRow = ({ target, currentTarget }: MouseEvent): boolean =>
  target instanceof Element && target.closest('button, [role=treeitem]') === currentTarget

/** Returns the index of the row to which a key moves; null if the key does not move. */
function rowAfterKey(key: string, rows: readonly TreeRow[], at: number): number | null {
  const { level, isExpanded } = rows[at]!
  const moves: Record<string, number> = {
    ArrowDown: at + 1,
    ArrowUp: at - 1,
    ArrowRight: isExpanded ? at + 1 : at,
    ArrowLeft: rows.findLastIndex((row, i) => i < at && row.level < level),
    Home: 0,
    End: rows.length - 1,
  }
  return moves[key] ?? null
}

function rowStartingWith(prefix: string, rows: readonly TreeRow[], from: number): number | null {
  const order = rows.map((_, i) => (from + i) % rows.length)
  return order.find((i) => rows[i]!.name.toLowerCase().startsWith(prefix)) ?? null
}

/** The rows are not nested in the DOM, so a screen reader has to be told "2 of 5". */
function placesAmongSiblings(rows: readonly TreeRow[]): { position: number; siblings: { count: number } }[] {
  const byLevel: { count: number }[] = []
  return rows.map(({ level }) => {
    byLevel.length = level
    const siblings = (byLevel[level - 1] ??= { count: 0 })
    return { position: ++siblings.count, siblings }
  })
}
