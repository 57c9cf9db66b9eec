import { PromqlError, formatRemark } from '../../../src/protocols/promql/errors.ts'
import { evaluateAt, evaluateRange } from '../../../src/protocols/promql/evaluate.ts'
import type { Value } from '../../../src/protocols/promql/functions/function.ts'
import type { Labels } from '../../../src/protocols/promql/labels.ts'
import { parseStringLiteral } from '../../../src/protocols/promql/literals.ts'
import {
  parseSeriesNotation,
  parseValueNotation,
  type NotationValue,
} from '../../../src/protocols/promql/series-notation.ts'
import type { Sample, Series } from '../../../src/protocols/promql/series.ts'
import { NativeHistograms, type Loaded } from './loaded.ts'
import type { EvalCommand, Expectation } from './test-file.ts'

/** `reason` is set for `skipped` and `failed`. */
export interface Verdict {
  state: 'passed' | 'failed' | 'skipped'
  reason: string
}

interface Row {
  labels: Labels
  values: readonly NotationValue[]
}

const OPTIONS = { experimental: true }
const failed = (reason: string): Verdict => ({ state: 'failed', reason })

/** Runs one case, and compares its result and messages with what the file expects. */
export function judge(command: EvalCommand, source: Loaded): Verdict {
  const { expression, expectations, results, start, end, step } = command
  if (results.some((line) => line.includes('{{'))) return { state: 'skipped', reason: 'native histograms' }
  const failure = expectations.find(({ what }) => what === 'fail')
  try {
    const { value, remarks } =
      step === null
        ? evaluateAt(expression, start, source, OPTIONS)
        : evaluateRange(expression, { start, end, step }, source, OPTIONS)
    if (failure) return failed('it should fail')
    const texts = (level: string): string[] =>
      remarks.filter((remark) => remark.level === level).map((remark) => formatRemark(remark, expression))
    const wrong =
      expectations
        .map((one) => complaint(one, { warning: texts('warning'), info: texts('info') }))
        .find((one) => one !== null) ?? difference(command, value)
    return wrong === null ? { state: 'passed', reason: '' } : failed(wrong)
  } catch (error) {
    if (error instanceof NativeHistograms) return { state: 'skipped', reason: 'native histograms' }
    if (!(error instanceof PromqlError)) throw error
    if (error.message.startsWith('unknown function')) return { state: 'skipped', reason: error.message }
    return failure && meetsExpectation(failure, [error.message])
      ? { state: 'passed', reason: '' }
      : failed(error.message)
  }
}

const meetsExpectation = ({ text, pattern }: Expectation, said: readonly string[]): boolean =>
  said.some((one) => (text === undefined || one === text) && (pattern === undefined || new RegExp(pattern).test(one)))

function complaint(expectation: Expectation, said: { warning: string[]; info: string[] }): string | null {
  const { what, text } = expectation
  if (what === 'no_warn' || what === 'no_info') {
    const [first] = said[what === 'no_warn' ? 'warning' : 'info']
    return first === undefined ? null : `it should not say: ${first}`
  }
  if (what !== 'warn' && what !== 'info') return null
  const all = said[what === 'warn' ? 'warning' : 'info']
  return meetsExpectation(expectation, all)
    ? null
    : `it should say ${text ?? `something (${what})`}, and says ${all.join(', ') || 'nothing'}`
}

function difference({ expectations, results, start, end, step }: EvalCommand, value: Value | Series[]): string | null {
  const string = expectations.find(({ what }) => what === 'string')
  if (string)
    return value === parseStringLiteral(string.text!) ? null : `expected ${string.text}, got ${JSON.stringify(value)}`
  if (typeof value === 'number')
    return results.length === 1 && isClose(parseValueNotation(results[0]!)[0]!, value)
      ? null
      : `expected ${results.join()}, got ${value}`
  const steps = step === null ? 1 : Math.floor((end - start) / step) + 1
  const wanted = results.map(parseSeriesNotation).map(({ labels, values }): Row => ({
    labels,
    values: Array.from({ length: steps }, (_, i) => values[i] ?? 'none'),
  }))
  const got =
    step === null
      ? (value as Sample[]).map((sample): Row => ({ labels: sample.labels, values: [sample.value] }))
      : (value as Series[]).map((series) => rowOf(series, start, step, steps))
  const isOrdered = expectations.some(({ what }) => what === 'ordered')
  const isSame =
    wanted.length === got.length &&
    wanted.every((row, i) => {
      const other = isOrdered ? got[i]! : got.find(({ labels }) => labels.key === row.labels.key)
      return other?.labels.key === row.labels.key && row.values.every((one, at) => isClose(one, other.values[at]!))
    })
  return isSame ? null : `expected ${described(wanted)}, got ${described(got)}`
}

const rowOf = ({ labels, points }: Series, start: number, step: number, steps: number): Row => ({
  labels,
  values: Array.from(
    { length: steps },
    (_, i) => points.find(({ time }) => time === start + i * step)?.value ?? 'none',
  ),
})

const described = (rows: readonly Row[]): string =>
  rows
    .map(({ labels, values }) => `${labels} ${values.map((one) => (one === 'none' ? '_' : one)).join(' ')}`)
    .join('; ') || 'nothing'

/** Compares to a millionth, like Prometheus' own tests. */
function isClose(wanted: NotationValue, got: NotationValue): boolean {
  if (typeof wanted !== 'number' || typeof got !== 'number') return wanted === got
  if (wanted === got || (Number.isNaN(wanted) && Number.isNaN(got))) return true
  return (
    wanted !== 0 &&
    got !== 0 &&
    Math.abs(wanted - got) / Math.min(Math.abs(wanted) + Math.abs(got), Number.MAX_VALUE) < 1e-6
  )
}
