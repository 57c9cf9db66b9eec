import { Hourglass } from 'lucide-react'
import type { Ns } from '../../../lib/time.ts'
import { durationText, whoText, type ServerView, type SessionView } from '../../../views/reducers/index.ts'
import { EmptyState } from '../../design/index.ts'
import styles from './DatabasePanel.module.css'

/** Who waits for which lock, and what those do who have it. */
export function Locks({ server, waits, now }: { server: ServerView; waits: readonly SessionView[]; now: Ns }) {
  if (waits.length === 0)
    return (
      <EmptyState icon={<Hourglass />} title="Nothing is waiting">
        Statements appear here while they wait for another transaction’s lock.
      </EmptyState>
    )
  return (
    <ul className={styles.waits} aria-label="Waiting for a lock" tabIndex={0}>
      {waits.map(
        ({ session, client, waits }) =>
          waits && (
            <li key={session}>
              <p>
                <b>{nameOf(server, client)}</b> has waited {durationText(now - waits.since)} for {waits.lock}
              </p>
              <code>{waits.text}</code>
              {waits.blockedBy.map((id) => (
                <Holder key={id} server={server} session={server.sessions.get(id)} />
              ))}
            </li>
          ),
      )}
    </ul>
  )
}

function Holder({ server, session }: { server: ServerView; session: SessionView | undefined }) {
  if (!session) return <p className={styles.soft}>behind a session that has ended</p>
  return (
    <div className={styles.holder}>
      <p>
        behind <b>{nameOf(server, session.client)}</b>
        {session.waits ? ', which is also waiting:' : ', whose last statement was:'}
      </p>
      <code>{session.said === '' ? 'none' : session.said}</code>
    </div>
  )
}

/** The learner's own session comes from the server's container. */
const nameOf = ({ name }: ServerView, client: string): string => (client === name ? 'your session' : whoText(client))
