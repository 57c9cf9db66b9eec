import { Table2 } from 'lucide-react'
import { useMemo, useState } from 'react'
import {
  hasClasses,
  computeModelOutcomes,
  shareText,
  computeVersionShares,
  windowEnds,
  type ModelView,
} from '../../../views/reducers/index.ts'
import { IconButton } from '../../design/index.ts'
import { RangeChart } from '../charts/RangeChart.tsx'
import type { Line } from '../charts/TimeChart.tsx'
import { useShownRange, chooseWindowSize } from '../charts/shown-range.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import { Card } from './Card.tsx'
import { Drift } from './Drift.tsx'
import styles from './models.module.css'
import { Versions } from './Versions.tsx'
import { isDrawable, createUnitFormatter, sentence, getPredictionUnit } from './model-text.ts'

const HEIGHT = 110
/** The last of the colours, which no version has unless there are eight. */
const TRUTH_INK = 7

/** A model: how its versions do, and what is known of them. */
export function ModelSection({ model, moment }: { model: ModelView; moment: Moment }) {
  const [isTable, setTable] = useState(false)
  const [chosen, choose] = useState<string | null>(null)
  const range = useShownRange(moment.end)
  const { versions, hasTruth } = model
  const active = versions.filter(({ runs }) => runs.length > 0)
  const shown = versions.find(({ key }) => key === chosen) ?? active.at(-1) ?? versions.at(-1)!
  const { times, outcomes, shares } = useMemo(() => {
    const window = chooseWindowSize(range)
    const times = windowEnds(range, window, moment.end)
    return {
      times,
      outcomes: computeModelOutcomes(model, times, window),
      shares: computeVersionShares(model, times, window),
    }
  }, [model, range, moment.end])
  const linesOf = (each: Line['values'][]): Line[] =>
    versions.flatMap(({ key, label }, ink) =>
      active.some((one) => one.key === key) ? [{ name: `version ${label}`, values: each[ink]!, ink }] : [],
    )
  const isClass = hasClasses(model)
  const number = createUnitFormatter(getPredictionUnit(model))
  const charts = [
    ...(isClass
      ? []
      : [
          {
            title: hasTruth ? 'Predicted and actual' : 'Predicted',
            lines: [
              ...linesOf(outcomes.predicted),
              ...(hasTruth ? [{ name: 'actual', values: outcomes.actual, ink: TRUTH_INK }] : []),
            ],
            format: number,
          },
        ]),
    ...(hasTruth
      ? [
          {
            title: isClass ? 'Wrong predictions' : 'Mean error',
            lines: linesOf(outcomes.errors),
            format: isClass ? shareText : number,
          },
        ]
      : []),
  ]
    .map((chart) => ({ ...chart, lines: chart.lines.filter(({ values }) => values.some((value) => value !== null)) }))
    .filter(({ lines }) => isDrawable(lines))
  return (
    <div className={styles.model}>
      <div className={styles.head}>
        {shown.card?.predicts && <p className={styles.predicts}>{sentence(shown.card.predicts)}</p>}
        {active.length > 0 && (
          <IconButton
            size="sm"
            label={isTable ? 'Show charts' : 'Show tables'}
            aria-pressed={isTable}
            onPress={() => setTable(!isTable)}
          >
            <Table2 aria-hidden />
          </IconButton>
        )}
      </div>
      <Versions model={model} range={range} moment={moment} shown={shown} onChoose={choose} />
      {active.length === 0 && (
        <p className={styles.note}>No predictions yet. Run the lab and send requests to measure their accuracy.</p>
      )}
      {charts.map(({ title, lines, format }) => (
        <div key={title} className={styles.chart}>
          <h3>{title}</h3>
          <RangeChart
            label={`${model.name}: ${title}`}
            isTable={isTable}
            times={times}
            lines={lines}
            range={range}
            moment={moment}
            format={format}
            height={HEIGHT}
          />
        </div>
      ))}
      {active.length > 1 && isDrawable(linesOf(shares)) && (
        <div className={styles.chart}>
          <h3>Which version responds</h3>
          <RangeChart
            label={`${model.name}: which version responds`}
            isTable={isTable}
            times={times}
            lines={stacked(linesOf(shares))}
            range={range}
            moment={moment}
            format={shareText}
            height={80}
            style="stack"
            scale={WHOLE}
          />
        </div>
      )}
      <Drift version={shown} isTable={isTable} times={times} range={range} moment={moment} />
      {shown.card && <Card card={shown.card} />}
    </div>
  )
}

const WHOLE = { min: 0, max: 1 }

/** Each line on top of those before. */
function stacked(lines: readonly Line[]): Line[] {
  const below = lines[0]?.values.map(() => 0) ?? []
  return lines.map((line) => ({
    ...line,
    drawn: line.values.map((value, i) => (value === null ? null : (below[i]! += value))),
  }))
}
