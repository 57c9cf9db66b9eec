import { Timer } from 'lucide-react'
import { msText, listSlowestStatements, type ServerView } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import { EmptyState } from '../../design/index.ts'
import styles from './DatabasePanel.module.css'

const SHOWN = 50

const timeOf = (ms: number): string => (ms === 0 ? '0' : msText(ms))

/** The statements that take longest. Those that differ only in their values are one. */
export function Statements({ server }: { server: ServerView }) {
  const all = listSlowestStatements(server)
  if (all.length === 0)
    return (
      <EmptyState icon={<Timer />} title="No statements yet">
        Each statement appears here with how often it ran and how long it took.
      </EmptyState>
    )
  return (
    <div className={styles.statements} tabIndex={0} role="group" aria-label="Slowest statements">
      <table>
        <ColumnHeads titles={['Statement', 'Calls', 'Longest', 'Total']} />
        <tbody>
          {all.slice(0, SHOWN).map(({ text, calls, errors, mostMs, totalMs }) => (
            <tr key={text}>
              <th scope="row">
                <code>{text}</code>
                {errors > 0 && <span className={styles.errors}>{errors} failed</span>}
              </th>
              <td>{calls}</td>
              <td>{timeOf(mostMs)}</td>
              <td>{timeOf(totalMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles.soft}>
        In virtual time a statement takes only as long as it waits: for a lock, or in pg_sleep.
      </p>
    </div>
  )
}
