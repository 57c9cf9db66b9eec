import type { InstantAnswer } from '../../../../views/metrics/questions.ts'
import { fullName } from '../../../../views/metrics/series-names.ts'
import { plainText } from '../../../../views/metrics/units.ts'
import { clockText, countText } from '../../../../views/reducers/index.ts'
import { ColumnHeads } from '../../../design/ColumnHeads.tsx'
import chart from '../../charts/chart.module.css'

const MAX_ROWS = 200

/** What an expression gives at one moment, a row for each series, a column for each label. */
export function InstantTable({ answer: { kind, rows } }: { answer: InstantAnswer }) {
  const labels = [...new Set(rows.flatMap(({ labels }) => Object.keys(labels)))]
  return (
    <div className={chart.scroll} role="region" aria-label="Values" tabIndex={0}>
      <table className={chart.table}>
        <ColumnHeads
          titles={[
            ...labels.map((label) => (label === '__name__' ? 'metric' : label)),
            kind === 'matrix' ? 'values' : 'value',
          ]}
        />
        <tbody>
          {rows.slice(0, MAX_ROWS).map((row) => (
            <tr key={fullName(row.labels)}>
              {labels.map((label) => (
                <td key={label}>{row.labels[label] ?? ''}</td>
              ))}
              <td>
                {row.values ? (
                  row.values.map((value, i) => (
                    <div key={i}>{`${plainText(value)} at ${clockText(row.times![i]!)}`}</div>
                  ))
                ) : typeof row.value === 'string' ? (
                  row.value
                ) : (
                  <b>{plainText(row.value)}</b>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > MAX_ROWS && <p>{`Showing ${MAX_ROWS} of ${countText(rows.length, 'series', 'series')}.`}</p>}
    </div>
  )
}
