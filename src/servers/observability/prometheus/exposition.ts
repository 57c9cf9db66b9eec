import type { ScrapeFormat } from '../../../contract/prometheus.ts'
import { formatFloat } from '../../../protocols/rules/template/floats.ts'

/**
 * One line of a target's metrics. `series` is the text before the value, which is the same in each scrape. `time`: in
 * ms, if the target sends one. `bound`: the label that holds a number, in a histogram or a summary.
 */
export interface ExposedSample {
  series: string
  value: number
  time: number | null
  bound?: string
}

const LABELS = String.raw`\{(?:[^"}]|"(?:\\.|[^"\\])*")*\}`
const SAMPLE = String.raw`^(?<series>[A-Za-z_:][\w:]*(?:\s*${LABELS}|(?=\s)))\s*(?<value>\S+)`
const SECONDS = String.raw`[+-]?[\d.]+(?:[eE][+-]?\d+)?`
/** In OpenMetrics, timestamps are seconds, and an exemplar may follow. A lab's Prometheus does not store exemplars. */
const LINES: Record<ScrapeFormat, RegExp> = {
  text: new RegExp(String.raw`${SAMPLE}(?:\s+(?<time>-?\d+))?\s*$`),
  openmetrics: new RegExp(String.raw`${SAMPLE}(?: (?<time>${SECONDS}))?(?: # ${LABELS} \S+(?: ${SECONDS})?)?\s*$`),
}
const LABEL = /([A-Za-z_]\w*)\s*=\s*"((?:\\.|[^"\\])*)"/g
const BOUNDS = new Map([
  ['histogram', 'le'],
  ['summary', 'quantile'],
])

/**
 * Parses the text format 0.0.4 or OpenMetrics, or returns the error of an invalid line. Source:
 * https://prometheus.io/docs/instrumenting/exposition_formats/
 */
export function readExposition(text: string, format: ScrapeFormat = 'text'): ExposedSample[] | string {
  const exposed: ExposedSample[] = []
  let bound: string | undefined
  for (const line of text.split(/\r?\n/)) {
    if (line.startsWith('# TYPE ')) bound = BOUNDS.get(line.trim().split(/\s+/)[3] ?? '')
    if (line.trim() === '' || line.startsWith('#')) continue
    const found = LINES[format].exec(line)?.groups
    const value = numberOf(found?.['value'] ?? '')
    const time =
      found?.['time'] === undefined ? null : Math.trunc(Number(found['time']) * (format === 'text' ? 1 : 1000))
    if (!found || value === null || Number.isNaN(time))
      return `expected a metric and its value, got ${JSON.stringify(line.slice(0, 100))}`
    exposed.push({ series: found['series']!.trim(), value, time, ...(bound === undefined ? {} : { bound }) })
  }
  if (format === 'openmetrics' && text !== '' && !text.trimEnd().endsWith('# EOF'))
    return 'data does not end with # EOF'
  return exposed
}

/**
 * The format of a response, or the reason why Prometheus 3 refuses it. Source:
 * https://prometheus.io/docs/prometheus/3.0/migration/#scrape-protocols
 */
export function detectScrapeFormat(
  contentType: string,
  fallback: ScrapeFormat | undefined,
): ScrapeFormat | { error: string } {
  const type = contentType.split(';')[0]!.trim().toLowerCase()
  if (type === 'text/plain') return 'text'
  if (type === 'application/openmetrics-text') return 'openmetrics'
  const cause =
    type === ''
      ? 'non-compliant scrape target sending blank Content-Type'
      : `received unsupported Content-Type ${JSON.stringify(contentType)}`
  return fallback ?? { error: `${cause} and no fallback_scrape_protocol specified for target` }
}

/** Writes the bound of a bucket or a quantile as Prometheus 3 stores it: `1` becomes `1.0`. */
function asFloat(text: string): string {
  const value = numberOf(text)
  if (value === null) return text
  const written = formatFloat(value || (Number.isNaN(value) ? NaN : 0), 'g')
  return /^-?\d+$/.test(written) ? `${written}.0` : written
}

function numberOf(text: string): number | null {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity
  if (/^[+-]?nan$/i.test(text)) return NaN
  const value = text === '' ? NaN : Number(text)
  return Number.isNaN(value) ? null : value
}

/** Parses the name and labels of a series from a target's text. The label `bound` is normalised. */
export function parseExposedLabels(series: string, bound?: string): [name: string, value: string][] {
  const [name] = /^[\w:]+/.exec(series)!
  const labels = [...series.slice(name.length).matchAll(LABEL)].map(([, label, value]): [string, string] => [
    label!,
    label === bound
      ? asFloat(value!)
      : value!.replace(/\\(.)/g, (_, escaped: string) => (escaped === 'n' ? '\n' : escaped)),
  ])
  return [['__name__', name], ...labels]
}
