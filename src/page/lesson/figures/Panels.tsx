import { Play } from 'lucide-react'
import type { ReactNode } from 'react'
import type { Drawing, DrawnCall, FigurePanel } from '../../../contract/figure.ts'
import { groupBy } from '../../../lib/group-by.ts'
import { describeDrawing, type Description } from '../../../views/figures/describe.ts'
import { countText } from '../../../views/reducers/units.ts'
import { Button } from '../../design/index.ts'
import { layOutChart } from './Chart.tsx'
import { chooseScales, WIDTH, type Scales } from './scales.ts'
import { layOutSequence } from './Sequence.tsx'
import { layOutTrace } from './Trace.tsx'
import styles from './Figure.module.css'

/** [D94] The versions of a figure on the same scales, and their numbers. */
export function Panels({ panels, onOpen }: { panels: FigurePanel[]; onOpen(panel: FigurePanel): void }) {
  const scales = chooseScales(panels.map(({ drawing }) => drawing))
  const described = panels.map(({ drawing }) => describeDrawing(drawing, scales.bin))
  const opener = (panel: FigurePanel) => <Opener panel={panel} onOpen={() => onOpen(panel)} />
  return (
    <>
      <div className={styles.panels}>
        {panels.map((panel, i) => (
          <Panel key={i} panel={panel} scales={scales} summary={described[i]!.summary} onOpen={() => onOpen(panel)}>
            {panels.length > 1 && opener(panel)}
          </Panel>
        ))}
      </div>
      <div className={styles.foot}>
        {panels.length === 1 && opener(panels[0]!)}
        <details className={styles.numbers}>
          <summary>The numbers</summary>
          {described.map((description, i) => (
            <Numbers key={i} label={panels[i]!.label} {...description} />
          ))}
        </details>
      </div>
    </>
  )
}

const layOut = (drawing: Drawing, scales: Scales) =>
  drawing.is === 'sequence'
    ? layOutSequence(drawing)
    : drawing.is === 'trace'
      ? layOutTrace(drawing, scales)
      : layOutChart(drawing, scales)

function Opener({ panel: { label, run }, onOpen }: { panel: FigurePanel; onOpen(): void }) {
  if (!run) return <span className={styles.open}>Its code is not published</span>
  return (
    <Button
      className={styles.open}
      size="sm"
      variant="quiet"
      icon={<Play />}
      onPress={onOpen}
      aria-label={label ? `Open in the lab: ${label}` : undefined}
    >
      Open in the lab
    </Button>
  )
}

interface PanelProps {
  panel: FigurePanel
  scales: Scales
  summary: string
  onOpen(): void
  children: ReactNode
}

function Panel({ panel, scales, summary, onOpen, children }: PanelProps) {
  const { label, drawing, run } = panel
  const { height, shapes } = layOut(drawing, scales)
  return (
    <div>
      <div className={styles.heading}>
        {label !== '' && <b>{label}</b>}
        {(drawing.is === 'calls' || drawing.is === 'response times') && <Legend calls={drawing.calls} />}
        {children}
      </div>
      <svg
        className={styles.drawing}
        viewBox={`0 0 ${WIDTH} ${height}`}
        role="img"
        aria-label={label ? `${label}: ${summary}` : summary}
        {...(run && { onClick: onOpen, 'data-opens': '' })}
      >
        {shapes}
      </svg>
    </div>
  )
}

function Legend({ calls }: { calls: DrawnCall[] }) {
  return [...groupBy(calls, ({ result }) => result)].map(([result, own]) => (
    <span key={result} className={styles.legend} data-is={own[0]!.is} aria-hidden>
      {result}: {countText(own.length, 'call')}
    </span>
  ))
}

function Numbers({ label, summary, columns, rows }: Description & { label: string }) {
  return (
    <table>
      <caption>
        {label !== '' && <b>{label}: </b>}
        {summary}
      </caption>
      <thead>
        <tr>
          {columns.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells, i) => (
          <tr key={i}>
            {cells.map((cell, j) => (
              <td key={j}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
