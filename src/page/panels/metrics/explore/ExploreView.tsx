import { useId, useMemo } from 'react'
import { SECOND, type Ns } from '../../../../lib/time.ts'
import { hasFailed, type Question, type RangeAnswer } from '../../../../views/metrics/questions.ts'
import { distinctSeriesNames } from '../../../../views/metrics/series-names.ts'
import { plainText } from '../../../../views/metrics/units.ts'
import { clockText, countText, type TimeRange } from '../../../../views/reducers/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { Chips, SelectField } from '../../parts/fields.tsx'
import { ticks } from '../../timebar/scale.ts'
import { useMetricsQuery } from '../ask/use-answer.tsx'
import { NoData } from '../../charts/NoData.tsx'
import { RangeChart } from '../../charts/RangeChart.tsx'
import type { Line } from '../../charts/TimeChart.tsx'
import { useMetricsPanelState } from '../panel-state.ts'
import type { ViewProps } from '../view.ts'
import { useShownRange } from '../../charts/shown-range.ts'
import { Examples } from './Examples.tsx'
import styles from './explore.module.css'
import { InstantTable } from './InstantTable.tsx'
import { Problem } from './Problem.tsx'
import { QueryField } from './QueryField.tsx'
import { resolveSourceId, isExperimental, useSources } from './sources.ts'

/** What the query and the legend take, in px. */
const AROUND = 92
/** More lines nobody tells apart. */
const MAX_SERIES = 40

/** The distance of the values in a range: about two hundred of them, and a second at least. */
const stepOf = ({ from, to }: TimeRange): Ns => Math.max(SECOND, ticks({ from, to }, 200).step)

/** PromQL over what the lab's Prometheus has written down, or over the requests as the network saw them. */
export function ExploreView({ moment, height }: ViewProps) {
  const [{ expression, isTable, source: wanted }, remember] = useMetricsPanelState()
  const sources = useSources(moment)
  const source = resolveSourceId(sources, wanted)
  const range = useShownRange(moment.end)
  const problem = useId()
  const step = stepOf(range)
  const about = { source, expression, experimental: isExperimental(sources, source) }
  const graph = useMetricsQuery(
    expression === '' || isTable
      ? null
      : ({
          kind: 'range',
          ...about,
          from: range.from,
          to: Math.floor(Math.min(range.to, moment.end) / step) * step,
          step,
        } satisfies Question),
    moment,
  )
  const table = useMetricsQuery(
    expression === '' || !isTable ? null : ({ kind: 'instant', ...about, at: moment.now } satisfies Question),
    moment,
  )
  const answer = isTable ? table.answer : graph.answer
  const failure = answer !== null && hasFailed(answer) ? answer : null
  return (
    <div className={styles.explore}>
      <QueryField
        value={expression}
        source={source}
        moment={moment}
        describedBy={problem}
        isWrong={failure !== null}
        onRun={(text) => remember({ expression: text.trim() })}
      />
      {expression === '' && <Examples source={source} onChoose={(expression) => remember({ expression })} />}
      {failure !== null && <Problem id={problem} failure={failure} expression={expression} />}
      {answer !== null && !hasFailed(answer) && (
        <>
          {answer.hint !== '' && <NoData>{answer.hint}</NoData>}
          {answer.remarks.map((text) => (
            <p key={text} className={styles.remark}>
              {text}
            </p>
          ))}
          {'times' in answer && answer.series.length > 0 && (
            <Graph answer={answer} range={range} moment={moment} height={height} />
          )}
          {'rows' in answer && answer.rows.length > 0 && (
            <>
              <p className={styles.remark}>{`At ${clockText(moment.now)}`}</p>
              <InstantTable answer={answer} />
            </>
          )}
        </>
      )}
    </div>
  )
}

/** What to ask, and how to show it. */
export function ExploreBar({ moment }: { moment: Moment }) {
  const [{ isTable, source }, remember] = useMetricsPanelState()
  const sources = useSources(moment)
  return (
    <div className={styles.bar}>
      {sources.length > 1 && (
        <SelectField
          label="Source"
          hideLabel
          choices={sources}
          value={resolveSourceId(sources, source)}
          onChange={(source) => remember({ source })}
        />
      )}
      <Chips
        label="Show as"
        choices={SHAPES}
        pressed={(id) => (id === 'table') === isTable}
        onToggle={(id) => remember({ isTable: id === 'table' })}
      />
    </div>
  )
}

const SHAPES = [
  { id: 'graph', title: 'Graph' },
  { id: 'table', title: 'Table' },
]

function Graph({
  answer: { times, series },
  range,
  moment,
  height,
}: ViewProps & { answer: RangeAnswer; range: TimeRange }) {
  const lines = useMemo((): Line[] => {
    const names = distinctSeriesNames(series.map(({ labels }) => labels))
    return series.slice(0, MAX_SERIES).map(({ values }, i) => ({ name: names[i]!, values }))
  }, [series])
  return (
    <>
      <RangeChart
        label="Result of the expression"
        isTable={false}
        times={times}
        lines={lines}
        range={range}
        moment={moment}
        format={plainText}
        height={Math.max(100, Math.min(400, height - AROUND))}
      />
      {series.length > MAX_SERIES && (
        <p
          className={styles.remark}
        >{`Showing the first ${MAX_SERIES} of ${countText(series.length, 'series', 'series')}: aggregate them with sum by (...).`}</p>
      )}
    </>
  )
}
