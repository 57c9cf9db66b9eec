import type { QueryAnswer, QueryError, QueryResult } from '../../../contract/database-queries.ts'
import type { Ns } from '../../../lib/time.ts'
import { countText, durationText } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import { classes, Mark } from '../../design/index.ts'
import styles from './DatabasePanel.module.css'

const TRANSACTION = {
  none: '',
  open: 'A transaction is open. End it with COMMIT or ROLLBACK.',
  failed: 'The transaction has failed. End it with ROLLBACK.',
}

/** What a database has answered: the rows of each statement, its notices and its error. */
export function Answer({
  sql,
  database,
  answer: { results, notices, error, transaction },
  took,
}: {
  sql: string
  database?: string | undefined
  answer: QueryAnswer
  took: Ns
}) {
  return (
    <section className={styles.answer} aria-label="Answer" tabIndex={0}>
      <code className={styles.sql}>{database === undefined ? sql : `${database}=# ${sql}`}</code>
      {notices.map((notice, i) => (
        <p key={i} className={styles.soft}>
          {notice}
        </p>
      ))}
      {results.map((result, i) => (
        <Result key={i} result={result} />
      ))}
      {error && <Failure sql={sql} error={error} />}
      {transaction !== 'none' && <p className={styles.transaction}>{TRANSACTION[transaction]}</p>}
      {took > 0 && <p className={styles.soft}>{durationText(took)}</p>}
    </section>
  )
}

function Result({ result: { columns, rows, count, tag } }: { result: QueryResult }) {
  if (columns.length === 0) return <p className={styles.tag}>{tag}</p>
  return (
    <>
      <div className={styles.rows}>
        <table>
          <ColumnHeads titles={columns} />
          <tbody>
            {rows.map((row, r) => (
              <tr key={r}>
                {row.map((value, i) => (
                  <Cell key={i} value={value} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className={styles.soft}>
        {countText(count, 'row')}
        {count > rows.length && `, showing the first ${rows.length}`}
      </p>
    </>
  )
}

/** A long value ends in an ellipsis, and its tooltip has the rest. */
export const Cell = ({ value }: { value: string | null }) => (
  <td
    className={classes(value === null && styles.null)}
    title={value !== null && value.length > 40 ? value : undefined}
  >
    {value ?? 'null'}
  </td>
)

function Failure({ sql, error: { code, message, detail, hint, position } }: { sql: string; error: QueryError }) {
  return (
    <div role="alert" className={styles.failure}>
      <p>
        <Mark meaning="failed" /> {message}
        {code !== '' && <code>{code}</code>}
      </p>
      {detail !== undefined && <p>{detail}</p>}
      {hint !== undefined && <p>{hint}</p>}
      {position !== undefined && <pre>{markErrorPosition(sql, position)}</pre>}
    </div>
  )
}

/**
 * The line of the error, with a mark below its place. Positions count characters from 1, as people do, and not the
 * halves of pairs.
 */
export function markErrorPosition(sql: string, position: number): string {
  const before = [...sql].slice(0, position - 1).join('')
  const start = before.lastIndexOf('\n') + 1
  const line = sql.slice(start).split('\n')[0]!
  return `${line}\n${' '.repeat([...before.slice(start)].length)}^`
}
