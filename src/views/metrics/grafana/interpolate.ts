import { MS, SECOND, type Ns } from '../../../lib/time.ts'

/**
 * The values that are chosen for a variable. `isPattern`: it may have several, so it stands in a regular expression.
 */
export interface VariableSelection {
  values: readonly string[]
  isPattern: boolean
}

/**
 * What Grafana itself fills in: the time between two points, the scrape interval, and the range that is shown. `epoch`:
 * ms since 1970 at the run's start.
 */
export interface Times {
  interval: Ns
  scrape: Ns
  from: Ns
  to: Ns
  epoch: number
}

/** A time as PromQL writes it: 15s, 500ms. */
const timeText = (t: Ns): string => (t % SECOND === 0 ? `${t / SECOND}s` : `${Math.max(1, Math.round(t / MS))}ms`)

/**
 * `$__rate_interval` always spans at least four scrapes. Source:
 * https://grafana.com/docs/grafana/latest/datasources/prometheus/template-variables/
 */
const builtIn = ({ interval, scrape, from, to, epoch }: Times): Record<string, string> => ({
  __interval: timeText(interval),
  __interval_ms: String(Math.round(interval / MS)),
  __rate_interval: timeText(Math.max(interval + scrape, 4 * scrape)),
  __range: timeText(Math.max(SECOND, Math.round((to - from) / SECOND) * SECOND)),
  __range_s: String(Math.max(1, Math.round((to - from) / SECOND))),
  __range_ms: String(Math.round((to - from) / MS)),
  __from: String(Math.round(epoch + from / MS)),
  __to: String(Math.round(epoch + to / MS)),
})

const REFERENCE = /\$(\w+)|\$\{(\w+)(?:\.[\w.]+)?(?::(\w+))?\}|\[\[(\w+)(?::(\w+))?\]\]/g

/** Matches a query that breaks off inside the quotes of a label's value. */
const IN_MATCHER = /[=~]\s*"(?:\\.|[^"\\])*$/

const FORMATS: Record<string, (values: readonly string[]) => string> = {
  raw: (values) => values.join(','),
  csv: (values) => values.join(','),
  text: (values) => values.join(' + '),
  pipe: (values) => values.join('|'),
  regex: (values) => patternOf(values.map(escaped)),
  doublequote: (values) => values.map((value) => JSON.stringify(value)).join(','),
  singlequote: (values) => values.map((value) => `'${value.replaceAll("'", "\\'")}'`).join(','),
  glob: (values) => (values.length === 1 ? values[0]! : `{${values.join(',')}}`),
}

const escaped = (value: string): string => value.replace(/[\\^$*+?.()|[\]{}]/g, '\\$&')
const patternOf = (values: readonly string[]): string => (values.length === 1 ? values[0]! : `(${values.join('|')})`)

/** Fills in `$name`, `${name:format}` and `[[name]]`. Unknown names stay as they are. */
export function interpolate(text: string, variables: ReadonlyMap<string, VariableSelection>, times: Times): string {
  const own = builtIn(times)
  return text.replace(
    REFERENCE,
    (whole, plain?: string, braced?: string, format?: string, old?: string, oldFormat?: string, at?: number) => {
      const name = plain ?? braced ?? old ?? ''
      if (Object.hasOwn(own, name)) return own[name]!
      const chosen = variables.get(name)
      if (!chosen) return whole
      const values = chosen.values.map((value) => interpolate(value, new Map(), times))
      const known = FORMATS[format ?? oldFormat ?? '']
      if (known) return known(values)
      // Within the quotes of a selector a backslash is written twice.
      const filled = chosen.isPattern
        ? patternOf(values.map((value) => escaped(value).replaceAll('\\', '\\\\')))
        : values.join(',')
      if (!IN_MATCHER.test(text.slice(0, at))) return filled
      return filled.replace(chosen.isPattern ? /"/g : /["\\]/g, '\\$&').replaceAll('\n', '\\n')
    },
  )
}
