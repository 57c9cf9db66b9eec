import { useState } from 'react'
import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import { dateText } from '../course/dates.ts'
import { useAppStores } from '../shared/hooks.tsx'
import styles from './IncidentLog.module.css'
import { createRecords } from './stores/records.ts'
import type { LogEntry } from './stores/schemas.ts'
import { MAX_POINTS } from './stores/wording.ts'

/** Earlier incidents are folded away. */
const LISTED = 5

/** [IP5] The incidents that the learner has handled in projects, each with its post-mortem. */
export function IncidentLog() {
  const records = useAppStores().storeOf(createRecords)
  const [{ log, open }] = useState(() => ({ log: records.log(), open: records.open() }))
  if (log.length === 0) return null
  return (
    <section aria-labelledby="incident-log">
      <h2 id="incident-log">Your incidents</h2>
      <p>
        You have resolved {log.filter(({ isResolved }) => isResolved).length} of {countText(log.length, 'incident')}.{' '}
        <Link href={`/incident/${(open ?? log[0]!).lessonId}`}>
          {open ? 'Continue the open incident' : 'Take another call'}
        </Link>
      </p>
      <Entries entries={log.slice(0, LISTED)} />
      {log.length > LISTED && (
        <details>
          <summary>{countText(log.length - LISTED, 'earlier incident')}</summary>
          <Entries entries={log.slice(LISTED)} />
        </details>
      )}
    </section>
  )
}

const Entries = ({ entries }: { entries: LogEntry[] }) => (
  <ul className={styles.entries}>
    {entries.map(({ id, cause, began, ended, points, isResolved }) => (
      <li key={id}>
        <Link href={`/post-mortem/${id}`}>{cause.name}</Link>{' '}
        <small>
          {dateText(ended)} · {Math.max(1, Math.round((ended - began) / 60_000))} min · {points} of {MAX_POINTS} points
          {!isResolved && ' · Not resolved'}
        </small>
      </li>
    ))}
  </ul>
)
