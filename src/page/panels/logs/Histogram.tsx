import { Table2, X } from 'lucide-react'
import { useId, useRef, useState, type MouseEvent } from 'react'
import type { Ns } from '../../../lib/time.ts'
import { clockText, countText, growingHistogram, HISTOGRAM_LEVELS, numberText } from '../../../views/reducers/index.ts'
import type { Histogram as Counted, Level, LogEntry } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import { IconButton } from '../../design/index.ts'
import { LEVEL_WORDS } from './levels.tsx'
import styles from './LogsPanel.module.css'

const HEIGHT = 26
/** A single error among thousands of entries has to be visible. */
const MIN_BAR_HEIGHT = 2

const titleOf = (level: Level | null): string => (level === null ? 'Without a level' : LEVEL_WORDS[level].many)

/**
 * The number of entries over virtual time by level. A click returns to that moment; the table has the same for
 * everybody.
 */
export function Histogram({
  entries,
  settled,
  now,
  end,
  onMoment,
}: {
  entries: readonly LogEntry[]
  settled: number
  now: Ns
  end: Ns
  onMoment(t: Ns): void
}) {
  const count = useRef(growingHistogram())
  const [isTable, setTable] = useState(false)
  const pattern = useId()
  const counted = count.current(entries, settled)
  const { width, counts } = counted
  const columns = Math.max(1, end / width)
  const columnAt = ({ clientX, currentTarget }: MouseEvent<SVGSVGElement>): number => {
    const { left, width: room } = currentTarget.getBoundingClientRect()
    return Math.max(0, Math.floor(((clientX - left) / room) * columns))
  }
  const describe = (event: MouseEvent<SVGSVGElement>) => {
    const column = columnAt(event)
    event.currentTarget.firstElementChild!.textContent = `${clockText(column * width)}: ${wordsAt(counted, column) || 'nothing'}`
  }
  return (
    <>
      <div className={styles.chart}>
        <svg
          viewBox={`0 0 ${columns} ${HEIGHT}`}
          preserveAspectRatio="none"
          role="img"
          aria-label={`${countText(entries.length, 'entry', 'entries')} over time by level. The table has the numbers.`}
          onMouseMove={describe}
          onClick={(event) => onMoment(columnAt(event) * width)}
        >
          <title />
          <defs>
            <pattern id={pattern} width={1} height={4} patternUnits="userSpaceOnUse">
              <path className={styles.stripe} d="M0 0h1v2.5h-1z" />
            </pattern>
          </defs>
          {pathsOf(counts).map(
            (path, i) =>
              path !== '' && (
                <path
                  key={i}
                  className={styles[HISTOGRAM_LEVELS[i] ?? 'none']}
                  d={path}
                  {...(HISTOGRAM_LEVELS[i] === 'warning' ? { fill: `url(#${pattern})` } : {})}
                />
              ),
          )}
          {now < end && <path className={styles.now} d={`M${now / width} 0V${HEIGHT}`} />}
        </svg>
        <span aria-hidden="true">{clockText(0)}</span>
        <span aria-hidden="true">{clockText(end)}</span>
      </div>
      <IconButton
        size="sm"
        label={isTable ? 'Close the table' : 'Entries over time as a table'}
        aria-expanded={isTable}
        onPress={() => setTable(!isTable)}
      >
        {isTable ? <X aria-hidden /> : <Table2 aria-hidden />}
      </IconButton>
      {isTable && <Numbers counted={counted} onMoment={onMoment} />}
    </>
  )
}

/** One path for each level. The most severe stand at the bottom. */
function pathsOf(counts: readonly Uint32Array[]): string[] {
  const columns = counts[0]!.length
  const below = new Float64Array(columns)
  let most = 1
  for (let column = 0; column < columns; column++)
    most = Math.max(
      most,
      counts.reduce((sum, row) => sum + row[column]!, 0),
    )
  return counts.map((row) => {
    let path = ''
    row.forEach((n, column) => {
      if (n === 0) return
      const height = Math.min(HEIGHT - below[column]!, Math.max(MIN_BAR_HEIGHT, (n / most) * HEIGHT))
      path += `M${column + 0.08} ${HEIGHT - below[column]!}v${-height}h.84v${height}z`
      below[column]! += height
    })
    return path
  })
}

const wordsAt = ({ counts }: Counted, column: number): string =>
  counts
    .flatMap((row, i) =>
      (row[column] ?? 0) > 0 ? [`${titleOf(HISTOGRAM_LEVELS[i]!)} ${numberText(row[column]!)}`] : [],
    )
    .join(', ')

function Numbers({ counted: { width, counts }, onMoment }: { counted: Counted; onMoment(t: Ns): void }) {
  const levels = counts.flatMap((row, i) => (row.some((n) => n > 0) ? [i] : []))
  const columns = [...counts[0]!.keys()].filter((column) => levels.some((i) => counts[i]![column]! > 0))
  return (
    <div className={styles.numbers} role="region" aria-label="Entries over time" tabIndex={0}>
      <table>
        <ColumnHeads titles={['From', ...levels.map((i) => titleOf(HISTOGRAM_LEVELS[i]!))]} />
        <tbody>
          {columns.map((column) => (
            <tr key={column}>
              <th scope="row">
                <button type="button" title="Return to this moment" onClick={() => onMoment(column * width)}>
                  {clockText(column * width)}
                </button>
              </th>
              {levels.map((i) => (
                <td key={i}>{numberText(counts[i]![column]!)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
