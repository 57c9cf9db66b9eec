import { PromqlError } from './errors.ts'
import type { Aggregation } from './expression.ts'
import type { Invocation, Value } from './functions/function.ts'
import { isName } from './functions/labelling.ts'
import { remarkOnQuantile } from './functions/quantile-remark.ts'
import type { Labels } from './labels.ts'
import { formatDecimal } from './literals.ts'
import type { Sample } from './series.ts'
import { mean, quantile, sum, variance } from './statistics.ts'

interface Group {
  labels: Labels
  samples: Sample[]
}

/** Aggregations that calculate one value from those of a group. */
const OF_GROUP: Record<string, (values: readonly number[], part: number) => number> = {
  sum,
  avg: mean,
  stdvar: variance,
  stddev: (values) => Math.sqrt(variance(values)),
  count: (values) => values.length,
  group: () => 1,
  min: (values) => values.reduce((so, value) => (value < so || Number.isNaN(so) ? value : so)),
  max: (values) => values.reduce((so, value) => (value > so || Number.isNaN(so) ? value : so)),
  quantile: (values, part) => quantile(part, values),
}

/** Sorts by value, the largest or smallest first, with NaN last. */
const ranked = (samples: readonly Sample[], direction: 1 | -1): Sample[] =>
  [...samples].sort(({ value: a }, { value: b }) =>
    Number.isNaN(a) ? 1 : Number.isNaN(b) ? -1 : direction * (a - b) || 0,
  )

/** Aggregations that select some samples of a group. */
const CHOSEN: Record<string, (samples: readonly Sample[]) => readonly Sample[]> = {
  topk: (samples) => ranked(samples, -1),
  bottomk: (samples) => ranked(samples, 1),
  limitk: (samples) => samples,
}

/** Evaluates `sum by (job) (...)` and the like at one moment. `source`: the text of the expression's parameter. */
export function aggregate(
  aggregation: Aggregation,
  parameter: Value | null,
  vector: readonly Sample[],
  remark: Invocation['remark'],
  source: string,
): Sample[] {
  const { name, names, without } = aggregation
  if (name === 'limit_ratio')
    throw new PromqlError(
      Number.isNaN(parameter) ? 'Ratio value is NaN' : 'limit_ratio is not supported',
      aggregation.place,
    )
  if (name === 'count_values') return countValues(aggregation, parameter as string, vector, source)
  const choose = CHOSEN[name]
  if (choose) {
    if (Number.isNaN(parameter)) throw new PromqlError('Parameter value is NaN', aggregation.parameter!.place)
    const most = Math.max(0, Math.trunc(parameter as number))
    return groupsOf(vector, names, without).flatMap(({ samples }) => choose(samples).slice(0, most))
  }
  if (name === 'quantile') remarkOnQuantile(parameter as number, aggregation.parameter!.place, remark)
  const compute = OF_GROUP[name]!
  return groupsOf(vector, names, without).map(({ labels, samples }) => ({
    labels,
    value: compute(
      samples.map(({ value }) => value),
      parameter as number,
    ),
  }))
}

function groupsOf(vector: readonly Sample[], names: readonly string[], without: boolean): Group[] {
  const groups = new Map<string, Group>()
  for (const sample of vector) {
    const labels = without ? sample.labels.without(names) : sample.labels.only(names)
    const group = groups.get(labels.key)
    if (group) group.samples.push(sample)
    else groups.set(labels.key, { labels, samples: [sample] })
  }
  return [...groups.values()]
}

/** Makes the values a label, which replaces any label of that name. */
function countValues(
  { names, without, place }: Aggregation,
  label: string,
  vector: readonly Sample[],
  source: string,
): Sample[] {
  if (!isName(label)) throw new PromqlError(`invalid label name ${source}`, place)
  const labelled = vector.map(({ labels, value }) => ({
    labels: (without ? labels.without(names) : labels.only(names)).with([[label, formatDecimal(value)]]),
    value,
  }))
  return groupsOf(labelled, [], true).map(({ labels, samples }) => ({ labels, value: samples.length }))
}
