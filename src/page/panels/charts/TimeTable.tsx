import type { Ns } from '../../../lib/time.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import { useLessonStores } from '../../lab/index.ts'
import { clockText, countText } from '../../../views/reducers/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import styles from './chart.module.css'
import { goToMoment, findTimeIndex } from './crosshair.tsx'
import { valueText } from './Legend.tsx'
import type { Line } from './TimeChart.tsx'

/** More columns nobody reads. */
const MAX_COLUMNS = 12

/** The values behind a chart, a row for each moment that has any. A time returns to its moment. */
export function TimeTable({
  caption,
  times,
  lines,
  moment,
  formats,
}: {
  caption: string
  times: readonly Ns[]
  lines: readonly Line[]
  moment: Moment
  formats: readonly ((value: number) => string)[]
}) {
  const { ui } = useLessonStores()
  const shown = lines.slice(0, MAX_COLUMNS)
  const here = findTimeIndex(times, moment.now)
  const rows = times
    .map((t, i) => ({ t, i }))
    .filter(({ i }) => shown.some(({ values }) => values[i] !== null && values[i] !== undefined))
  return (
    <div className={styles.scroll} role="group" aria-label={caption} tabIndex={0}>
      <table className={styles.table}>
        <caption className="visually-hidden">{caption}</caption>
        <ColumnHeads titles={['Time', ...shown.map(({ name }) => name)]} />
        <tbody>
          {rows.map(({ t, i }) => (
            <tr key={t} aria-current={i === here ? 'time' : undefined}>
              <th scope="row">
                <button
                  type="button"
                  className={styles.time}
                  title="Return to this moment"
                  onClick={() => goToMoment(ui, moment, t)}
                >
                  {clockText(t)}
                </button>
              </th>
              {shown.map(({ name, values }, column) => (
                <td key={name}>{valueText(values[i], formats[column] ?? formats[0]!)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {lines.length > MAX_COLUMNS && (
        <p>{`Showing the first ${MAX_COLUMNS} of ${countText(lines.length, 'series', 'series')}.`}</p>
      )}
    </div>
  )
}
