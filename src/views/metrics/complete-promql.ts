import { FUNCTIONS } from '../../protocols/promql/functions/registry.ts'
import { NAME } from '../../protocols/promql/labels.ts'
import type { Series } from '../../protocols/promql/series.ts'
import { AGGREGATIONS } from './explain-error.ts'

export interface Suggestion {
  text: string
  kind: 'metric' | 'function' | 'label' | 'value' | 'time'
}
/** What can stand in the place of the text from `from` to the cursor. */
export interface Completion {
  from: number
  suggestions: Suggestion[]
}

const MAX_SUGGESTIONS = 60
const TIMES = ['1m', '5m', '15m', '30s', '10s', '1h']
const WORDS = ['by', 'without', 'offset', 'and', 'or', 'unless', 'on', 'ignoring', 'group_left', 'group_right']

/** What may come at the cursor of an expression: metrics, functions, labels, their values, times. */
export function completePromql(text: string, cursor: number, series: readonly Series[]): Completion {
  const before = text.slice(0, cursor)
  const [, open = '', inside = ''] = /([{[])([^{}[\]]*)$/.exec(withoutTexts(before)) ?? []
  if (open === '[') return among(before, /[\w$]*$/, TIMES, 'time')
  if (open === '{') {
    const braces = before.slice(before.length - inside.length)
    const metric = /([A-Za-z_:][\w:]*)\s*\{$/.exec(before.slice(0, before.length - inside.length))?.[1] ?? ''
    const own = metric === '' ? series : series.filter(({ labels }) => labels.get(NAME) === metric)
    const label = /([A-Za-z_]\w*)\s*(?:=~|!~|!=|=)\s*"[^"]*$/.exec(braces)?.[1]
    if (label !== undefined)
      return among(
        before,
        /[^"]*$/,
        own.map(({ labels }) => labels.get(label)),
        'value',
      )
    return among(before, /\w*$/, labelsOf(own), 'label')
  }
  if (/\b(?:by|without|on|ignoring|group_left|group_right)\s*\([^()]*$/i.test(before))
    return among(before, /\w*$/, labelsOf(series), 'label')
  const word = /[A-Za-z_:][\w:]*$/
  const [metrics, functions] = [
    among(
      before,
      word,
      series.map(({ labels }) => labels.get(NAME)),
      'metric',
    ),
    among(before, word, [...AGGREGATIONS, ...FUNCTIONS.keys(), ...WORDS], 'function'),
  ]
  return {
    from: metrics.from,
    suggestions: [...metrics.suggestions, ...functions.suggestions].slice(0, MAX_SUGGESTIONS),
  }
}

/** Braces within quotes are none. */
const withoutTexts = (text: string): string =>
  text.replace(/"(?:\\.|[^"\\])*"?/g, (quoted) => '"'.repeat(quoted.length))

const labelsOf = (series: readonly Series[]): string[] =>
  series.flatMap(({ labels }) => labels.entries.map(([name]) => name)).filter((name) => name !== NAME)

/** Names that begin with what is written, and then those that have it inside. */
function among(before: string, written: RegExp, names: readonly string[], kind: Suggestion['kind']): Completion {
  const word = written.exec(before)?.[0] ?? ''
  const wanted = word.toLowerCase()
  const found = [...new Set(names)].filter(
    (name) => name !== '' && name !== word && name.toLowerCase().includes(wanted),
  )
  const rank = (name: string): number => (name.toLowerCase().startsWith(wanted) ? 0 : 1)
  const sorted = kind === 'time' || kind === 'function' ? found : found.sort()
  return {
    from: before.length - word.length,
    suggestions: sorted
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, MAX_SUGGESTIONS)
      .map((text) => ({ text, kind })),
  }
}
