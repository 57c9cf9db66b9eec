import { Fragment, useMemo, useState, type KeyboardEvent } from 'react'
import type { ChangedFile, LineComment } from '../../../../contract/school-marking.ts'
import { diffLines, foldLines } from '../../../../course/diff/line-diff.ts'
import { escapeBidi } from '../../../../lib/escape-bidi.ts'
import { Button } from '../../../design/index.ts'
import diff from '../../../practice/review/Diff.module.css'
import { CommentField } from './CommentField.tsx'
import styles from './marking.module.css'

/** Unchanged lines around a change. */
const CONTEXT = 6
/** A learner can hand in many more lines than a page can draw. */
const MAX_LINES = 1500

interface Props {
  file: ChangedFile
  comments: LineComment[]
  remarks: string[]
  isReadOnly: boolean
  onChange(comments: LineComment[]): void
  /** The marker has finished a comment. */
  onDone(): void
}

const isSubmitted = ({ sign }: { sign: string }): boolean => sign === '+' || sign === ' '

/** The file is one stop for the Tab key, and the arrow keys move between its lines. */
function moveFocus(event: KeyboardEvent): void {
  const lines = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-line]')]
  const [at, step] = [lines.indexOf(event.target as HTMLElement), { ArrowDown: 1, ArrowUp: -1 }[event.key]]
  if (at < 0 || step === undefined) return
  event.preventDefault()
  lines[at + step]?.focus()
}

/** [SC117] What a learner has changed in a file. Choosing a line begins a comment on it. */
export function Code({ file: { path, starter, text }, comments, remarks, isReadOnly, onChange, onDone }: Props) {
  const all = useMemo(() => (text === null ? [] : diffLines(starter, text)), [starter, text])
  const folded = useMemo(() => foldLines(all, CONTEXT), [all])
  const [wantsWhole, setWhole] = useState(false)
  const [begun, setBegun] = useState(0)
  const own = comments.filter((comment) => comment.path === path)
  const hidesComment = own.some(({ line }) => !folded.some((one) => one.number === line && isSubmitted(one)))
  const lines = wantsWhole || hidesComment ? all : folded
  const first = lines.find(isSubmitted)
  const setComment = (line: number, words: string | null) => {
    const others = comments.filter((comment) => comment.path !== path || comment.line !== line)
    onChange(words === null ? others : [...others, { path, line, text: words }].sort((a, b) => a.line - b.line))
  }
  return (
    <section className={styles.file} aria-label={path} onKeyDown={moveFocus}>
      <div className={diff.path}>
        <code>{escapeBidi(path)}</code>
        {folded.length !== all.length && !hidesComment && (
          <Button variant="quiet" size="sm" onPress={() => setWhole(!wantsWhole)}>
            {wantsWhole ? 'Show only the changes' : 'Show the whole file'}
          </Button>
        )}
      </div>
      {text === null && <p className={styles.note}>This file is binary, or too long to show here.</p>}
      {lines.slice(0, MAX_LINES).map((line) => {
        const { sign, number } = line
        if (sign === '⋯') return <div key={sign + number} className={diff.gap} />
        const content = (
          <>
            <span>{sign === '-' ? '' : number}</span>
            <span>{sign}</span>
            <code>{escapeBidi(line.text)}</code>
          </>
        )
        if (sign === '-')
          return (
            <div key={sign + number} className={styles.line} data-sign={sign}>
              {content}
            </div>
          )
        const comment = own.find((one) => one.line === number)
        const begin = () => {
          setBegun(number)
          if (!comment) setComment(number, '')
        }
        return (
          <Fragment key={number}>
            <button
              type="button"
              className={styles.line}
              title={isReadOnly ? undefined : 'Comment on this line'}
              disabled={isReadOnly}
              data-sign={sign}
              data-line={number}
              tabIndex={line === first ? 0 : -1}
              onClick={begin}
            >
              {content}
            </button>
            {comment && (
              <CommentField
                line={number}
                text={comment.text}
                remarks={remarks}
                isCurrent={begun === number}
                isReadOnly={isReadOnly}
                onChange={(words) => setComment(number, words)}
                onDone={onDone}
              />
            )}
          </Fragment>
        )
      })}
      {lines.length > MAX_LINES && <p className={styles.note}>{lines.length - MAX_LINES} more lines are not shown.</p>}
    </section>
  )
}
