import { useId, useState } from 'react'
import { getFileText, type Files } from '../../../contract/files.ts'
import { diffLines, foldLines } from '../../../course/diff/line-diff.ts'
import styles from './Add.module.css'

/** The files that an addition changes. Each unfolds to its diff. */
export function Changes({ files, edits }: { files: Readonly<Files>; edits: Record<string, string> }) {
  const id = useId()
  const isNew = (path: string): number => Number(!Object.hasOwn(files, path))
  const paths = Object.keys(edits).sort((a, b) => isNew(a) - isNew(b) || a.localeCompare(b))
  return (
    <div role="group" aria-labelledby={id}>
      <div id={id} className={styles.label}>
        Files that will change
      </div>
      <div className={styles.changes}>
        {paths.map((path) => (
          <Change key={path} path={path} before={getFileText(files, path)} after={edits[path]!} />
        ))}
      </div>
    </div>
  )
}

function Change({ path, before, after }: { path: string; before: string | undefined; after: string }) {
  const [isOpen, setOpen] = useState(false)
  const lines = foldLines(diffLines(before ?? null, after), 2).filter(({ sign }, i) => i > 0 || sign !== '⋯')
  const count = (sign: string): number => lines.filter((line) => line.sign === sign).length
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <code>{path}</code>{' '}
        <span className={styles.count}>
          {before === undefined ? 'new' : `+${count('+')}${count('-') > 0 ? ` −${count('-')}` : ''}`}
        </span>
      </summary>
      {isOpen && (
        <div className={styles.code}>
          {lines.map(({ sign, text }, i) => (
            <div key={i} data-sign={before === undefined ? undefined : sign}>
              {before === undefined ? text || ' ' : sign === '⋯' ? '…' : sign + text}
            </div>
          ))}
        </div>
      )}
    </details>
  )
}
