import type { Upload } from '../../../../contract/school-lessons.ts'
import { Mark } from '../../../design/index.ts'
import common from '../../staff/teach.module.css'
import styles from './lessons.module.css'

const STATES: Record<Upload['state'], string> = {
  waiting: 'The lesson is queued for the school’s tests. You can close this dialog.',
  proving: 'The school is testing the lesson. You can close this dialog.',
  failed: 'The lesson failed the school’s tests, so it cannot be published. Fix it, and try again.',
  proved: 'The lesson passed the school’s tests.',
}

/** [SC101] The table of `faultline check`, with its failures first. */
export function Proof({ upload: { state, rows } }: { upload: Upload }) {
  const table = rows.length > 0 && (
    <div className={common.scrolls} role="group" aria-label="The school’s proof" tabIndex={0}>
      <table className={styles.proof}>
        {rows
          .toSorted((a, b) => Number(a.ok) - Number(b.ok))
          .map(({ name, ok, summary, problems }, i) => (
            <tbody key={i}>
              <tr>
                <th scope="row">
                  <Mark meaning={ok ? 'healthy' : 'failed'} /> {name}
                  <span className="visually-hidden">{ok ? ', as expected' : ', wrong'}</span>
                </th>
                <td>{summary}</td>
              </tr>
              {problems.map((problem, j) => (
                <tr key={j}>
                  <td colSpan={2}>
                    <pre>{problem}</pre>
                  </td>
                </tr>
              ))}
            </tbody>
          ))}
      </table>
    </div>
  )
  return (
    <>
      <p role="status">{STATES[state]}</p>
      {(state === 'waiting' || state === 'proving') && <progress className={styles.progress} aria-label="Proving" />}
      {state === 'proved' ? (
        <details className={styles.details}>
          <summary>The proof</summary>
          {table}
        </details>
      ) : (
        table
      )}
    </>
  )
}
