import { Mail } from 'lucide-react'
import { memo } from 'react'
import { whoText, type Span } from '../../../views/reducers/index.ts'
import { classes, type Meaning } from '../../design/index.ts'
import { computeLabelOffset } from './row-markers.ts'
import styles from './TracesPanel.module.css'

export const rowId = (span: number) => `trace-${span}`

interface TraceRowProps {
  id: number
  depth: number
  hasMore: boolean
  isOpen: boolean
  kind: Span['kind']
  from: string
  to: string
  colour: string
  what: string
  result: string
  meaning: Meaning | null
  took: string
  position: number
  size: number
  isSelected: boolean
}

/**
 * The text of a request: what it was, its result and its duration. The rest is on the canvas above it. The row gets
 * only strings and numbers, so that it renders again only if one of them changes.
 */
export const TraceRow = memo(
  function TraceRow({
    id,
    depth,
    hasMore,
    isOpen,
    kind,
    from,
    to,
    colour,
    what,
    result,
    meaning,
    took,
    position,
    size,
    isSelected,
  }: TraceRowProps) {
    return (
      <div
        id={rowId(id)}
        role="treeitem"
        data-testid="trace"
        title={`${what}, ${whoText(from)} to ${to}`}
        aria-level={depth + 1}
        aria-posinset={position}
        aria-setsize={size}
        aria-selected={isSelected}
        {...(hasMore ? { 'aria-expanded': isOpen } : {})}
        className={classes(styles.row, depth > 0 && kind !== 'statement' && styles.child)}
      >
        {/* With spaces between them, the words are also the row's name for a screen reader. */}
        <span className={styles.name} style={{ paddingLeft: computeLabelOffset(depth, meaning) }}>
          <b className={meaning === null ? undefined : styles[meaning]}>{result}</b>{' '}
          {kind === 'message' && <Mail aria-hidden />}{' '}
          <span className={styles.callee} style={{ borderColor: colour }}>
            {depth > 0 ? to : ''}
          </span>{' '}
          <span className={styles.what}>{what}</span>{' '}
        </span>
        <span className={styles.took}>{took}</span>
      </div>
    )
  },
  (before, now) =>
    (Object.keys(now) as (keyof TraceRowProps)[]).every(
      (name) => before[name] === now[name] || (name === 'size' && !now.isSelected),
    ),
)
