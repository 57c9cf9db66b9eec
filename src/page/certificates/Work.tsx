import { memo, useState, type ReactNode } from 'react'
import { REPORT_LINES } from '../../contract/sitting.ts'
import { listChanges } from '../../course/diff/line-diff.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import type { Change, Exhibit } from './stores/exhibit.ts'
import type { Row } from './stores/verification.ts'
import { Button } from '../design/Button.tsx'
import styles from './verify.module.css'

/** What the holder did in one lesson. All of it is a stranger's text. */
export const Work = memo(function Work({ row: { work, exhibit } }: { row: Row }) {
  if (exhibit?.kind === 'sitting') return <Sitting {...exhibit} />
  const changes =
    exhibit?.kind === 'lesson'
      ? exhibit.changes
      : Object.entries(work.edits).map(([path, after]) => ({ path, before: null, after }))
  return changes.length === 0 ? <p>No file differs from the starter.</p> : <Changes changes={changes} />
})

function Sitting({ plan, record, deployments, others }: Extract<Exhibit, { kind: 'sitting' }>) {
  return (
    <>
      <h3>Tasks</h3>
      <ol className={styles.lines}>
        {plan.tasks.map(({ name, title, mailed }) => (
          <li key={name}>
            <span>{minutesText(mailed)}</span> {title}
          </li>
        ))}
      </ol>
      <p>
        Tasks drawn with random seed {record.seed}, and handed in at {minutesText(record.handedIn!)} of virtual time.
        {deployments.length === 0 && ' Nothing was deployed.'}
      </p>
      <Paged items={deployments} size={20} noun="deployments">
        {({ seq, t, changes }) => (
          <div key={seq} className={styles.stack}>
            <h3>Deployed at {minutesText(t)}</h3>
            <Changes changes={changes} />
          </div>
        )}
      </Paged>
      {others.length > 0 && <h3>Other actions</h3>}
      <Paged items={others} size={20} noun="actions">
        {({ t, command }, i) => (
          <code key={i}>
            {minutesText(t)} {escapeBidi(JSON.stringify(command))}
          </code>
        )}
      </Paged>
      {plan.rules.report && <h3>Report</h3>}
      {plan.rules.report &&
        REPORT_LINES.map((line) => (
          <p key={line}>
            <b>{line}:</b> {escapeBidi(record.report[line])}
          </p>
        ))}
    </>
  )
}

export const Changes = ({ changes }: { changes: readonly Change[] }) => (
  <Paged items={changes} size={10} noun="files">
    {(change) => <Diff key={change.path} {...change} />}
  </Paged>
)

const Diff = memo(function Diff({ path, before, after, isGraded = true }: Change) {
  const notes = [before === null && 'new', after === null && 'deleted', !isGraded && 'edits ignored in grading']
  const name = escapeBidi(path)
  return (
    <figure className={styles.diff}>
      <figcaption>
        <code>{name}</code> <span>{notes.filter(Boolean).join(', ')}</span>
      </figcaption>
      <pre>
        <Paged items={listChanges(before, after)} size={500} noun="lines">
          {({ sign, text }, i) => {
            const Line = sign === '+' ? 'ins' : sign === '-' ? 'del' : 'span'
            return <Line key={i}>{`${sign} ${escapeBidi(text)}\n`}</Line>
          }}
        </Paged>
      </pre>
    </figure>
  )
})

interface PagedProps<T> {
  items: readonly T[]
  size: number
  noun: string
  children(item: T, index: number): ReactNode
}

/** Shows a list in portions, so that no length can freeze the page. */
export function Paged<T>({ items, size, noun, children }: PagedProps<T>) {
  const [shown, setShown] = useState(size)
  return (
    <>
      {items.slice(0, shown).map(children)}
      {items.length > shown && (
        <Button onPress={() => setShown(shown + size)}>
          Show more {noun} ({items.length - shown} left)
        </Button>
      )}
    </>
  )
}
