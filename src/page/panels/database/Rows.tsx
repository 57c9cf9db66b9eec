import { memo } from 'react'
import type { DatabaseContents, Table } from '../../../contract/table-inspection.ts'
import { countText } from '../../../views/reducers/index.ts'
import { Cell } from './Answer.tsx'
import { rowKey, tableLabel, type Source } from './readings.ts'
import styles from './DatabasePanel.module.css'

/** The rows of a table, the latest first. `fresh`: the keys of those that are marked as new. */
export const Rows = memo(function Rows({
  selected: { table, rows, error },
  system,
  fresh,
}: {
  selected: NonNullable<DatabaseContents['selected']>
  system: Source['system']
  fresh: ReadonlySet<string> | undefined
}) {
  const label = tableLabel(table)
  return (
    <div className={styles.grid} role="group" aria-label={`Rows of ${label}`} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col" className={styles.gutter}>
              <span className="visually-hidden">Change</span>
            </th>
            {table.columns.map(({ name, type }) => (
              <th key={name} scope="col" title={`${name}: ${type}`}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, r) => {
            const isFresh = fresh?.has(rowKey(row)) ?? false
            return (
              <tr key={r} className={isFresh ? styles.fresh : undefined} data-testid="database-row">
                <td className={styles.gutter}>{isFresh && 'new'}</td>
                {row.values.map((value, i) => (
                  <Cell key={i} value={value} />
                ))}
              </tr>
            )
          })}
        </tbody>
      </table>
      {error !== undefined ? (
        <p className={styles.note}>{`Cannot read ${label}: ${error}.`}</p>
      ) : rows.length === 0 ? (
        <p className={styles.note}>{`${label} is empty. Rows appear here as soon as they are committed.`}</p>
      ) : (
        rows.length !== table.count && <p className={styles.note}>{extentText(table, rows.length, system)}</p>
      )}
    </div>
  )
})

/** Says which of a table's rows are shown. SQLite knows only their order by key, not when they were written. */
function extentText({ isView, count }: Table, shown: number, system: Source['system']): string {
  if (isView) return `The first ${countText(shown, 'row')} of this view.`
  if (count === null) return `The last ${countText(shown, 'row')}. The others could not be counted.`
  return system === 'sqlite'
    ? `The last ${shown} of ${countText(count, 'row')}.`
    : `The latest ${shown} of ${countText(count, 'row')}. Use a query to see the others.`
}
