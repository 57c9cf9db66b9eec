import type { Labels } from '../promql/labels.ts'
import { formatFloat } from './template/floats.ts'

/** Failures in promtool's words. */

export interface ShownAlert {
  labels: Labels
  annotations: Labels
}
export interface ShownSample {
  labels: Labels
  value: number
}

const UNITS: readonly [unit: string, ms: number, isWhole: boolean][] = [
  ['y', 31_536_000_000, true],
  ['w', 604_800_000, true],
  ['d', 86_400_000, false],
  ['h', 3_600_000, false],
  ['m', 60_000, false],
  ['s', 1000, false],
  ['ms', 1, false],
]

/** As Prometheus writes a duration: 1h30m. Years and weeks only where nothing is left. */
export function formatPromDuration(ms: number): string {
  let left = ms
  const parts = UNITS.map(([unit, size, isWhole]) => {
    if (left < size || (isWhole && left % size !== 0)) return ''
    const count = Math.floor(left / size)
    left -= count * size
    return `${count}${unit}`
  })
  return parts.join('') || '0s'
}

const indented = (text: string, indent: string): string =>
  text
    .split('\n')
    .map((line, i) => (i === 0 ? line : indent + line))
    .join('\n')

function alertsText(alerts: readonly ShownAlert[]): string {
  if (alerts.length === 0) return '[]'
  return `[\n${alerts.map(({ labels, annotations }, i) => `${i}:${indented(`\nLabels:${labels}\nAnnotations:${annotations}`, '  ')}`).join(',\n')}\n]`
}

export function formatAlertMismatch(
  test: string,
  alert: string,
  at: number,
  expected: readonly ShownAlert[],
  got: readonly ShownAlert[],
): string {
  const shown = (alerts: readonly ShownAlert[]): string => indented(alertsText(alerts), ' '.repeat(12))
  return `${test === '' ? '' : `    name: ${test},\n`}    alertname: ${alert}, time: ${formatPromDuration(at)}, \n        exp:${shown(expected)}, \n        got:${shown(got)}`
}

const samplesText = (samples: readonly ShownSample[]): string =>
  samples
    .map(
      ({ labels, value }) =>
        `${labels} ${formatFloat(value, 'e').toUpperCase().replace('INF', 'Inf').replace('NAN', 'NaN')}`,
    )
    .join(', ') || 'nil'

export const formatSampleMismatch = (
  expr: string,
  at: number,
  expected: readonly ShownSample[],
  got: readonly ShownSample[],
): string =>
  `    expr: ${JSON.stringify(expr)}, time: ${formatPromDuration(at)},\n        exp: ${samplesText(expected)}\n        got: ${samplesText(got)}`
