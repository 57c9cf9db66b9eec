import type { Ns } from '../../../../lib/time.ts'
import { hasFailed, type Failure, type LabelSet, type Question } from '../../../../views/metrics/questions.ts'
import { legendText, resolveDataSource } from '../../../../views/metrics/grafana/dashboard.ts'
import { readField, withOverrides, type Field } from '../../../../views/metrics/grafana/field.ts'
import { interpolate } from '../../../../views/metrics/grafana/interpolate.ts'
import { parseGrafanaTime, type Panel, type Target } from '../../../../views/metrics/grafana/panel.ts'
import { distinctSeriesNames } from '../../../../views/metrics/series-names.ts'
import { ticks } from '../../timebar/scale.ts'
import { useMetricsQuery } from '../ask/use-answer.tsx'
import { findPrometheus, type DashboardScope } from './context.ts'
import { useKeyedMemo } from '../../../shared/use-keyed-memo.ts'

/** One series of a panel. `times`: the same for all series of a query. */
export interface PanelSeries {
  name: string
  query: string
  labels: LabelSet
  times: readonly Ns[]
  values: readonly (number | null)[]
  field: Field
}
export interface PanelData {
  series: PanelSeries[]
  failures: { query: string; expression: string; failure: Failure }[]
  /** Why the first query that has no result has none; '' if all have one. */
  hint: string
  isWaiting: boolean
  expressions: string[]
}

/** Points that a chart of this width shows apart. */
const POINTS = 150
const NO_DATA: readonly Question[] = []

/** Asks the queries of a panel. `isVisible`: those out of sight can wait. */
export function usePanelData(panel: Panel, shown: DashboardScope, isVisible: boolean): PanelData {
  const { range, moment, lab, sources, variables, epoch } = shown
  const isTimeSeries = panel.kind === 'timeseries' || panel.kind === 'heatmap'
  const end = isTimeSeries ? Math.min(range.to, moment.end) : moment.now
  const from = panel.timeFrom === null ? Math.min(range.from, end) : Math.max(0, end - panel.timeFrom)
  const choose = (text: string): string =>
    interpolate(text, variables, { interval: 0, scrape: 0, from, to: end, epoch })
  const asked = panel.targets.filter(({ isHidden }) => !isHidden).map((target) => ask(target))
  const questions = asked.flatMap(({ question }) => (question ? [question] : []))
  const { answer } = useMetricsQuery(isVisible && questions.length > 0 ? { kind: 'all', questions } : null, moment)

  const answered = useKeyedMemo(() => {
    const answers = [...(answer ?? NO_DATA)] as NonNullable<typeof answer>
    const [series, failures]: [PanelSeries[], PanelData['failures']] = [[], []]
    let hint = ''
    for (const { target, question, failure, expression } of asked) {
      const one = question ? answers.shift() : undefined
      const wrong = failure ?? (one && hasFailed(one) ? one : null)
      if (wrong) failures.push({ query: target.id, expression, failure: wrong })
      else if (one) series.push(...seriesOf(one, target))
      if (one && 'hint' in one) hint ||= one.hint
    }
    return { series, failures, hint }
  }, [answer, panel, asked.map(({ expression }) => expression).join('\n')])
  return {
    ...answered,
    isWaiting: answer === null && questions.length > 0,
    expressions: asked.map(({ expression }) => expression),
  }

  function ask(target: Target): {
    target: Target
    question: Question | null
    failure: Failure | null
    expression: string
  } {
    const source = resolveDataSource(target.source ?? panel.source, sources, choose)
    const server = source && findPrometheus(source, lab)
    if (!server)
      return {
        target,
        question: null,
        expression: target.expression,
        failure: {
          error:
            source === null
              ? 'no data source is provisioned for this query'
              : `the data source ${source.name} queries ${source.type === 'prometheus' ? `http://${source.host}, which is not a Prometheus in this lab` : `${source.type}, which a lab does not have`}`,
          place: null,
          help: '',
        },
      }
    const least = Math.max(server.scrape, parseGrafanaTime(choose(target.interval)) ?? 0)
    const step = Math.max(least, ticks({ from, to: Math.max(from + 1, end) }, POINTS).step)
    const expression = interpolate(target.expression, variables, {
      interval: step,
      scrape: server.scrape,
      from,
      to: end,
      epoch,
    })
    if (expression.trim() === '')
      return { target, question: null, expression, failure: { error: 'the query is empty', place: null, help: '' } }
    const about = { source: server.process, expression, experimental: server.experimental }
    const isInstant = !isTimeSeries && (target.isInstant || panel.kind === 'table')
    return {
      target,
      expression,
      failure: null,
      question: isInstant
        ? { kind: 'instant', ...about, at: moment.now }
        : { kind: 'range', ...about, from, to: Math.floor(end / step) * step, step },
    }
  }

  function seriesOf(one: object, target: Target): PanelSeries[] {
    const found =
      'times' in one
        ? (one as { times: Ns[]; series: { labels: LabelSet; values: (number | null)[] }[] }).series.map((series) => ({
            ...series,
            times: (one as { times: Ns[] }).times,
          }))
        : (one as { rows: { labels: LabelSet; value: number | string }[] }).rows.map(({ labels, value }) => ({
            labels,
            values: [Number(value)],
            times: [moment.now],
          }))
    const names = distinctSeriesNames(found.map(({ labels }) => labels))
    return found
      .map(({ labels, times, values }, i) => {
        const name =
          legendText(target.legend, labels) ?? (found.length === 1 && names[i] === '{}' ? target.id : names[i]!)
        const field = readField(withOverrides(panel.defaults, panel.overrides, { name, query: target.id }))
        return {
          name: field.name
            ? interpolate(field.name, variables, { interval: 0, scrape: 0, from, to: end, epoch })
            : name,
          query: target.id,
          labels,
          times,
          values,
          field,
        }
      })
      .filter(({ field }) => !field.isHidden)
  }
}
