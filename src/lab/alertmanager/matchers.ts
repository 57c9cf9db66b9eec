import type { AlertMatcher } from '../../contract/alertmanager.ts'
import { PromqlError } from '../../protocols/promql/errors.ts'
import { parseStringLiteral } from '../../protocols/promql/literals.ts'
import { compileLabelPattern } from '../../protocols/promql/patterns.ts'
import { asItems, reportField, type Field } from '../yaml/fields.ts'
import { readTexts } from '../prometheus/fields.ts'

const MATCHER =
  /^\s*(?:"(?<quoted>(?:\\.|[^"\\])+)"|(?<name>[^\s"=!~{},]+))\s*(?<operator>=~|!~|!=|=)\s*(?:(?<text>"(?:\\.|[^"\\])*")|(?<plain>[^",{}]*?))\s*$/

/** One condition, such as `severity="page"` or `job=~orders|payments`; null for what is none. */
export function parseAlertMatcher(text: string): AlertMatcher | null {
  const found = MATCHER.exec(text)?.groups
  if (!found) return null
  return {
    name: found['quoted'] ?? found['name']!,
    operator: found['operator'] as AlertMatcher['operator'],
    value: found['text'] === undefined ? found['plain']! : parseStringLiteral(found['text']),
  }
}

/** Conditions of the old and the new notation, which all have to hold. */
export function readMatchers(fields: ReadonlyMap<string, Field>, prefix = ''): AlertMatcher[] {
  const old = (name: string, operator: AlertMatcher['operator']): AlertMatcher[] =>
    Object.entries(readTexts(fields.get(prefix + name), '{severity: page}')).map(([label, value]) => ({
      name: label,
      operator,
      value,
    }))
  const written = fields.get(`${prefix}matchers`)
  const all = [
    ...old('match', '='),
    ...old('match_re', '=~'),
    ...(written ? (asItems(written, 'matchers: [severity="page"]') ?? []).flatMap(readMatcher) : []),
  ]
  for (const { operator, value } of all)
    if (operator.endsWith('~')) checkPattern(value, written ?? fields.get(`${prefix}match_re`)!)
  return all.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
}

/** An item may hold several conditions: {severity="page", team="shop"}. */
function readMatcher(item: Field): AlertMatcher[] {
  const text = item.value.kind === 'scalar' ? String(item.value.value ?? '') : ''
  const parts = text
    .trim()
    .replace(/^\{(.*)\}$/s, '$1')
    .match(/(?:"(?:\\.|[^"\\])*"|[^,"])+/g) ?? ['']
  return parts.flatMap(
    (part) =>
      parseAlertMatcher(part) ??
      (
        reportField(
          item,
          `bad matcher format: ${text}`,
          'Write a label, an operator (=, !=, =~, !~) and a value: severity="page"',
        ),
        []
      ),
  )
}

function checkPattern(pattern: string, field: Field): void {
  try {
    compileLabelPattern(pattern)
  } catch (error) {
    if (!(error instanceof PromqlError)) throw error
    reportField(field, error.message, 'Write a regular expression of RE2 (github.com/google/re2/wiki/Syntax).')
  }
}
