import { describe, expect, it } from 'vitest'
import { evaluateAt, evaluateRange } from '../../../src/protocols/promql/evaluate.ts'
import { isSelected } from '../../../src/protocols/promql/matchers.ts'
import { parseSeriesNotation } from '../../../src/protocols/promql/series-notation.ts'
import type { Sample, Series, SeriesSource } from '../../../src/protocols/promql/series.ts'

const MINUTE = 60_000

/** A source of series with one value per minute. */
function source(...lines: string[]): SeriesSource & { asked: number } {
  const all = lines.map(parseSeriesNotation).map(({ labels, values }): Series => ({
    labels,
    points: values.map((value, i) => ({ time: i * MINUTE, value: value as number })),
  }))
  const series = {
    asked: 0,
    select(matchers: Parameters<SeriesSource['select']>[0]) {
      series.asked++
      return all.filter(({ labels }) => isSelected(labels, matchers))
    },
  }
  return series
}

describe('[M1] a query', () => {
  it('over a range asks for its series once, whatever the number of steps', () => {
    const series = source('requests_total{job="a"} 0+60x30')
    const { value } = evaluateRange(
      'rate(requests_total[5m])',
      { start: 10 * MINUTE, end: 20 * MINUTE, step: MINUTE },
      series,
    )
    expect(value).toHaveLength(1)
    expect(value[0]!.points.map((point) => point.value)).toEqual(Array.from({ length: 11 }, () => 1))
    expect(series.asked).toBe(1)
  })

  it('takes labels of any name for what they are', () => {
    const { value } = evaluateAt(
      'sum by (__proto__, constructor) (a)',
      0,
      source('a{__proto__="x", constructor="y", other="z"} 1'),
    )
    expect(String((value as Sample[])[0]!.labels)).toBe('{__proto__="x", constructor="y"}')
  })

  it.each([
    ['count_over_time(vector(1)[1d:1ms])', 'too many samples'],
    ['max_over_time(max_over_time(a[1h:1s])[1d:1s])', 'too many samples'],
    [`${'('.repeat(2000)}1${')'.repeat(2000)}`, 'nested too deeply'],
    [`${'label_join('.repeat(9)}a${`, "x", ""${', "x"'.repeat(10)})`.repeat(9)}`, 'a label would be longer'],
  ])('[L2] is refused if it is too large (%#)', (text, message) => {
    expect(() => evaluateAt(text, 0, source('a{x="1"} 1'))).toThrow(message)
  })

  it('[L2] counts the samples that it holds at once, not those that it has finished with', () => {
    const range = (text: string, maxSamples: number) =>
      evaluateRange(text, { start: 10 * MINUTE, end: 19 * MINUTE, step: MINUTE }, source('a 0+1x30'), { maxSamples })
    expect(range('sum_over_time(a[10m])', 19).value[0]!.points).toHaveLength(10)
    expect(() => range('sum_over_time(a[10m])', 18)).toThrow('too many samples')
  })

  it('ends at times so large that a step does not change them', () => {
    expect(evaluateRange('1', { start: 1e30, end: 1e30, step: 1 }, source()).value[0]!.points).toHaveLength(1)
  })

  it('answers only numbers and vectors over a range', () => {
    expect(() => evaluateRange('"text"', { start: 0, end: MINUTE, step: MINUTE }, source())).toThrow(
      'invalid expression type',
    )
  })
})
