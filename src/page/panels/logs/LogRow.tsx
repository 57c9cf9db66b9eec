import { memo } from 'react'
import { clockText, parseLogFields, type Field, type Level, type LogEntry } from '../../../views/reducers/index.ts'
import { classes } from '../../design/index.ts'
import { PlaceLink } from '../parts/TextWithLinks.tsx'
import type { CodeReference } from '../parts/code-references.ts'
import { LEVEL_CHARS, LEVEL_WORDS, LevelMark } from './levels.tsx'
import styles from './LogsPanel.module.css'
import { isPlain, wrapLine } from './line-wrapping.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'
import { manualReferences } from '../../../lib/manual.ts'

const STDERR = 'err '

/** Servers write lines of every level to stderr, so only lines without a level are marked. */
const isMarked = ({ stream, level }: LogEntry): boolean => stream === 'stderr' && level === null

/** The first line of a traceback says enough. */
const wordOf = ({ level, traceback }: LogEntry): string | null =>
  level === null || traceback ? null : LEVEL_WORDS[level].word

/** Returns the number of characters before the text on its first line. All characters have the same width. */
export const countPrefixChars = (entry: LogEntry, showProcess: boolean): number =>
  (wordOf(entry) === null ? 0 : LEVEL_CHARS) +
  (showProcess ? entry.process.length + 1 : 0) +
  (isMarked(entry) ? STDERR.length : 0)

/**
 * An entry: its time, its level and its text. The elements with `data-name` and `data-value` can be clicked to filter;
 * LogsPanel handles that.
 */
export const LogRow = memo(function LogRow({
  entry,
  text,
  level,
  index,
  columns,
  showProcess,
  isSelected,
  places,
}: {
  entry: LogEntry
  /** The entry's text and level, which may still change. */
  text: string
  level: Level | null
  index: number
  columns: number
  showProcess: boolean
  isSelected: boolean
  places(text: string, process: string): CodeReference[]
}) {
  const word = wordOf(entry)
  const fields = parseLogFields(entry)
  const meaning = level && LEVEL_WORDS[level].meaning
  return (
    <div
      className={classes(styles.row, meaning && styles[meaning], entry.traceback && styles.traceback)}
      data-row={index}
      data-testid="log-entry"
      {...(isSelected ? { 'aria-current': true } : {})}
    >
      <time className={styles.time}>{clockText(entry.t)}</time>
      <span className={styles.level}>
        <LevelMark level={level} />
      </span>
      <span className={styles.text}>
        {word !== null && (
          <span className={styles.word} data-name="level" data-value={level}>
            {word.padEnd(LEVEL_CHARS)}
          </span>
        )}
        {showProcess && <b className={styles.process}>{`${entry.process} `}</b>}
        {isMarked(entry) && (
          <abbr className={styles.stream} title="written to stderr">
            {STDERR}
          </abbr>
        )}
        {isPlain(text)
          ? text
              .split('\n')
              .map((line, i) => (
                <Line
                  key={i}
                  line={line}
                  fields={i === 0 ? fields : []}
                  lead={i === 0 ? countPrefixChars(entry, showProcess) : 0}
                  columns={columns}
                  place={places(line, entry.process)[0]}
                  seq={entry.seq}
                />
              ))
          : withFields(text, 0, text.length, fields)}
      </span>
    </div>
  )
})

/**
 * Renders a line in pieces. Each piece is an inline block as wide as the panel, so the line breaks exactly between
 * them, and copied text has no extra line breaks.
 */
function Line({
  line,
  fields,
  lead,
  columns,
  place,
  seq,
}: {
  line: string
  fields: readonly Field[]
  lead: number
  columns: number
  place: CodeReference | undefined
  seq: number
}) {
  const pieces = wrapLine(line, lead, columns)
  const whole = pieces.length === 1 ? withFields(line, 0, line.length, fields) : renderPieces(line, pieces, fields)
  // One link cannot contain another.
  const text =
    place === undefined || manualReferences(line).length > 0 ? (
      whole
    ) : (
      <PlaceLink place={place} origin={{ viewed: seq }}>
        {whole}
      </PlaceLink>
    )
  return lead > 0 ? text : <span className={styles.line}>{text}</span>
}

/** A part of a line, in which the fields stand out. */
function withFields(line: string, from: number, to: number, fields: readonly Field[]) {
  const parts = []
  let at = from
  for (const { name, value, ...field } of fields) {
    const [begin, end] = [Math.max(field.from, from), Math.min(field.to, to)]
    if (begin >= end) continue
    const middle = Math.min(end, Math.max(begin, field.from + name.length + 1))
    parts.push(
      withManualLinks(line, at, begin),
      <span key={begin} className={styles.field} data-name={name} data-value={value}>
        <i>{line.slice(begin, middle)}</i>
        {withManualLinks(line, middle, end)}
      </span>,
    )
    at = end
  }
  return parts.length === 0 ? withManualLinks(line, from, to) : [...parts, withManualLinks(line, at, to)]
}

function renderPieces(line: string, pieces: readonly string[], fields: readonly Field[]) {
  let from = 0
  return pieces.map((piece, i) => (
    <span key={i} className={styles.piece}>
      {withFields(line, from, (from += piece.length), fields)}
    </span>
  ))
}
