import { findClosestName } from '../../lib/closest-name.ts'
import { FUNCTIONS } from '../../protocols/promql/functions/registry.ts'

/** What to write instead, for mistakes that many make; '' where the message says it all. */
export function suggestQueryFix(message: string, text: string): string {
  const unknown = /^unknown function with name "(.+)"/.exec(message)?.[1]
  if (unknown !== undefined) {
    const near = findClosestName(unknown, [...FUNCTIONS.keys(), ...AGGREGATIONS])
    return near === null ? '' : `Did you mean ${near}?`
  }
  return HELP.find(([pattern]) => pattern.test(message))?.[1](text) ?? ''
}

export const AGGREGATIONS = [
  'sum',
  'avg',
  'count',
  'min',
  'max',
  'topk',
  'bottomk',
  'quantile',
  'stddev',
  'stdvar',
  'group',
  'count_values',
]

const HELP: readonly [RegExp, (text: string) => string][] = [
  [
    /expected type range vector .* got instant vector/,
    () => 'The function needs a range vector: write a duration in brackets after the metric, such as [1m].',
  ],
  [/got range vector/, () => 'Remove the range in brackets, or wrap it in a function such as rate().'],
  [
    /"range vector" for range query/,
    () => 'A graph cannot show a range vector: wrap it in a function such as rate(), or switch to the table.',
  ],
  [
    /ranges only allowed for vector selectors/,
    () => 'Only a metric can have a range in brackets. Take the rate first, then the sum: sum(rate(...[1m])).',
  ],
  [/comparisons between scalars must use BOOL/, () => 'Write bool after the operator: 1 > bool 2.'],
  [/"string" for range query/, () => 'A string cannot be graphed.'],
  [/unexpected end of input/, (text) => openIn(text)],
  [/unexpected "="/, () => 'Compare with ==. A single = belongs in braces: up{job="orders"}.'],
  [
    /unexpected/,
    (text) =>
      /[=~]\s*[A-Za-z_][\w.-]*\s*[,}]/.test(text)
        ? 'Label values need quotes: {job="orders"}.'
        : /\b(?:by|without|on|ignoring)\s+[A-Za-z_]/.test(text)
          ? 'Labels go in parentheses: sum by (job) (...).'
          : '',
  ],
]

const CLOSES: Record<string, string> = { '(': ')', '[': ']', '{': '}' }

/** What was opened last and not closed. */
function openIn(text: string): string {
  const open: string[] = []
  const rest = text.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`/g, '')
  if (/["'`]/.test(rest)) return 'A closing quote is missing.'
  for (const one of rest) {
    if (CLOSES[one]) open.push(CLOSES[one])
    else if (one === open.at(-1)) open.pop()
  }
  return open.length === 0
    ? 'The expression is incomplete.'
    : `A closing bracket is missing: add ${open.reverse().join('')} at the end.`
}
