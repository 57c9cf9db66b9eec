import { METRICS, type Metric, type Threshold } from '../../contract/k6.ts'
import { asItems, asText, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList } from '../problems.ts'

const EXAMPLE = '{http_req_duration: ["p(95)<200"]}'
const CONDITION = /^\s*(count|rate|avg|min|max|med|p\((\d+(?:\.\d+)?)\))\s*(<=|>=|<|>|===?|!=)\s*(\d+(?:\.\d+)?)\s*$/
/** Source: https://grafana.com/docs/k6/latest/using-k6/thresholds/#threshold-syntax */
const AGGREGATES = { counter: ['count', 'rate'], rate: ['rate'], trend: ['avg', 'min', 'max', 'med', 'p(95)'] }

export const readThresholds = (field: Field): Threshold[] =>
  ownFields(field, '`thresholds`', EXAMPLE).flatMap((one) => {
    const key = one.key.slice(field.key.length + 1)
    const [, metric = '', selector = ''] = /^(\w+)(?:\{(.*)\})?$/.exec(key.trim()) ?? []
    if (!Object.hasOwn(METRICS, metric)) {
      reportField(
        one,
        `a lab's k6 has no metric "${key}"`,
        `There are ${formatCodeList(Object.keys(METRICS))}, each also for a part: "http_req_duration{scenario:buyers}".`,
      )
      return []
    }
    const tags = Object.fromEntries(
      selector
        .split(',')
        .filter((tag) => tag.trim() !== '')
        .map(
          (tag) =>
            tag
              .split(/:(.*)/s)
              .slice(0, 2)
              .map((part) => part.trim()) as [string, string],
        ),
    )
    const conditions = one.value.kind === 'list' ? (asItems(one, '["p(95)<200"]') ?? []) : [one]
    return conditions.flatMap((item) => readCondition(item, key, metric as Metric, tags))
  })

function readCondition(item: Field, key: string, metric: Metric, tags: Record<string, string>): Threshold[] {
  const text = asText(item, '"p(95)<200"')
  const [, aggregate = '', percent, operator = '', limit] = CONDITION.exec(text ?? '') ?? []
  const possible = AGGREGATES[METRICS[metric]]
  if (text !== null && possible.includes(percent === undefined ? aggregate : 'p(95)') && Number(percent ?? 0) <= 100)
    return [{ key, metric, tags, text, aggregate, operator, limit: Number(limit) }]
  if (text !== null)
    reportField(
      item,
      `"${text}" is not a threshold for ${metric}`,
      `Compare one of ${formatCodeList(possible)} with a number${METRICS[metric] === 'trend' ? ' of ms' : ''}: "${possible.at(-1)}<${METRICS[metric] === 'rate' ? '0.01' : '200'}"`,
    )
  return []
}
