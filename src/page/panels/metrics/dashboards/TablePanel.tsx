import { reduceValues } from '../../../../views/metrics/grafana/reduce.ts'
import { displayFieldValue } from '../../../../views/metrics/grafana/field.ts'
import type { Panel } from '../../../../views/metrics/grafana/panel.ts'
import { buildPanelTable } from '../../../../views/metrics/grafana/table.ts'
import { ColumnHeads } from '../../../design/ColumnHeads.tsx'
import { classes, Mark } from '../../../design/index.ts'
import chart from '../../charts/chart.module.css'
import { thresholdColourToMeaning } from './colours.ts'
import styles from './dashboards.module.css'
import type { PanelSeries } from './use-panel-data.ts'

const MAX_ROWS = 200

export function TablePanel({ panel, series }: { panel: Panel; series: readonly PanelSeries[] }) {
  const { labels, queries, rows } = buildPanelTable(
    series.map((one) => ({ ...one, value: reduceValues(panel.calc, one.values) })),
    panel.transformations,
  )
  const fieldOf = (query: string) => series.find((one) => one.query === query)!.field
  return (
    <div className={classes(chart.scroll, styles.table)} role="group" aria-label={panel.title || 'Table'} tabIndex={0}>
      <table className={chart.table}>
        <ColumnHeads titles={[...labels, ...queries].map(({ title }) => title)} />
        <tbody>
          {rows.slice(0, MAX_ROWS).map((row, i) => (
            <tr key={i}>
              {labels.map(({ name }) => (
                <td key={name}>{row.labels[name] ?? ''}</td>
              ))}
              {queries.map(({ name }) => {
                const { text, colour } =
                  name in row.values ? displayFieldValue(fieldOf(name), row.values[name]!) : { text: '', colour: null }
                const meaning = thresholdColourToMeaning(colour)
                return (
                  <td key={name} data-meaning={meaning ?? undefined}>
                    {meaning !== null && <Mark meaning={meaning} />} {text}
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
