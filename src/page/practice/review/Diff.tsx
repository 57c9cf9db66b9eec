import { useState } from 'react'
import { selectTextFiles, type Files } from '../../../contract/files.ts'
import { foldLines, type DiffLine, type Gap } from '../../../course/diff/line-diff.ts'
import { isChange, type ChangedFile } from '../../../course/review/changed-files.ts'
import { Button } from '../../design/Button.tsx'
import styles from './Diff.module.css'

/** How many unchanged lines show around a change. */
const CONTEXT = 4
const WORDS = { '+': 'Added', '-': 'Removed', ' ': '' }

interface Choice {
  chosen: DiffLine | null
  onChoose(line: DiffLine): void
  /** Whether a line causes the bug. null until the verdict, after which the choice is final. */
  isGuilty: ((line: DiffLine) => boolean) | null
}

/** With a `choice`, the changed lines are radio buttons, so the arrow keys choose among them. */
export function Diff({ files, choice }: { files: ChangedFile[]; choice?: Choice }) {
  return (
    <fieldset className={styles.diff}>
      <legend className="visually-hidden">The change{choice && '. Which line causes a bug?'}</legend>
      {files.map((file) => (
        <FileDiff key={file.path} file={file} choice={choice} />
      ))}
    </fieldset>
  )
}

function FileDiff({ file: { path, lines }, choice }: { file: ChangedFile; choice: Choice | undefined }) {
  const [isWhole, setWhole] = useState(false)
  return (
    <div className={styles.file}>
      <div className={styles.path}>
        <code>{path}</code>
        <Button variant="quiet" size="sm" onPress={() => setWhole(!isWhole)}>
          {isWhole ? 'Show only the changes' : 'Show the whole file'}
        </Button>
      </div>
      <Lines lines={isWhole ? lines : foldLines(lines, CONTEXT)} choice={choice} />
    </div>
  )
}

/** For files of which only the changes are known. */
export const FoldedDiff = ({ files }: { files: { path: string; lines: (DiffLine | Gap)[] }[] }) => (
  <div>
    {files.map(({ path, lines }) => (
      <div key={path} className={styles.file}>
        <div className={styles.path}>
          <code>{path}</code>
        </div>
        <Lines lines={lines} choice={undefined} />
      </div>
    ))}
  </div>
)

const Lines = ({ lines, choice }: { lines: (DiffLine | Gap)[]; choice: Choice | undefined }) =>
  lines.map((line) => {
    const key = line.sign + line.number
    return line.sign === '⋯' ? <div key={key} className={styles.gap} /> : <Line key={key} line={line} choice={choice} />
  })

function Line({ line, choice }: { line: DiffLine; choice: Choice | undefined }) {
  // The rest of a wrapped line stays inside its block.
  const hanging = line.text.length - line.text.trimStart().length + 2
  const isOffered = choice !== undefined && isChange(line)
  const Row = isOffered ? 'label' : 'div'
  return (
    <Row className={styles.line} data-sign={line.sign}>
      <span>
        {isOffered && (
          <input
            type="radio"
            name="line"
            checked={choice.chosen === line}
            disabled={choice.isGuilty !== null}
            onChange={() => choice.onChoose(line)}
          />
        )}
      </span>
      <span className="visually-hidden">{WORDS[line.sign]}</span>
      <span className={styles.number}>{line.number}</span>
      <span aria-hidden="true">{line.sign}</span>
      <code style={{ paddingLeft: `${hanging}ch`, textIndent: `-${hanging}ch` }}>
        {line.text}
        {choice?.isGuilty?.(line) && <b className={styles.bug}>{line.sign === '-' ? 'was needed' : 'bug'}</b>}
      </code>
    </Row>
  )
}

/** The rest of the project, which a reviewer may need in order to judge the change. */
export function OtherFiles({ files, shown }: { files: Files; shown: string[] }) {
  const others = Object.entries(selectTextFiles(files)).filter(([path]) => !shown.includes(path))
  return (
    <details className={styles.others}>
      <summary>Other files of the project</summary>
      {others.map(([path, text]) => (
        <details key={path}>
          <summary>
            <code>{path}</code>
          </summary>
          <pre>{text}</pre>
        </details>
      ))}
    </details>
  )
}
