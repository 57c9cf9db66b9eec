import type { GrafanaSource } from '../../../contract/grafana.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { parsePromDuration } from '../../../protocols/promql/literals.ts'
import { compileDashboardPattern } from './dashboard-pattern.ts'
import { coerceList, mapAt, coerceText, type Json } from './json.ts'

export const ALL = '$__all'

/** A variable of a dashboard, as its list at the top shows it. */
export interface Variable {
  name: string
  label: string
  kind: 'query' | 'custom' | 'constant' | 'datasource' | 'interval' | 'textbox'
  /** For `query`: label_values(...) and the like. */
  query: string
  regex: string
  isMulti: boolean
  hasAll: boolean
  /** The text for "All", instead of all values. */
  allValue: string | null
  /** The values that the dashboard was saved with. */
  saved: string[]
  isHidden: boolean
  source: unknown
  descends: boolean
}
export interface Option {
  value: string
  title: string
}

const KINDS: readonly string[] = ['query', 'custom', 'constant', 'datasource', 'interval', 'textbox']

/** Reads `templating.list`. `missing` gets the names of those that a lab does not have. */
export function readVariables(list: unknown, missing: string[]): Variable[] {
  return coerceList(list)
    .filter(isRecord)
    .flatMap((one): Variable[] => {
      const [name, kind] = [coerceText(one['name']), coerceText(one['type'])]
      if (!KINDS.includes(kind)) {
        missing.push(`the variable ${name} (${kind})`)
        return []
      }
      return [
        {
          name,
          label: coerceText(one['label']) || name,
          kind: kind as Variable['kind'],
          query: coerceText(mapAt(one['query'])['query']) || coerceText(one['query']) || coerceText(one['definition']),
          regex: coerceText(one['regex']),
          isMulti: one['multi'] === true,
          hasAll: one['includeAll'] === true,
          allValue: coerceText(one['allValue']) || null,
          saved: savedOf(one),
          isHidden: one['hide'] === 2 || one['hide'] === 'hideVariable' || kind === 'constant',
          source: one['datasource'],
          descends: [2, 4, 6, 8].includes(Number(one['sort'])),
        },
      ]
    })
}

function savedOf({ current }: Json): string[] {
  const { value } = mapAt(current)
  return (Array.isArray(value) ? value : value === undefined ? [] : [value])
    .map((one) => coerceText(one))
    .filter((one) => one !== '')
}

/** The options of those that ask no data source. */
export function fixedOptions({ kind, query, regex }: Variable, sources: readonly GrafanaSource[]): Option[] {
  switch (kind) {
    case 'custom':
      return query
        .split(/(?<!\\),/)
        .map((part) => part.trim().replaceAll('\\,', ','))
        .filter((part) => part !== '')
        .map((part) => {
          const [, title, value] = /^(.+?)\s+:\s+(.+)$/.exec(part) ?? []
          return { value: value ?? part, title: title ?? part }
        })
    case 'interval':
      return query
        .split(',')
        .map((part) => part.trim())
        .filter((part) => parsePromDuration(part) !== null)
        .map((value) => ({ value, title: value }))
    case 'datasource':
      return sources
        .filter(({ type }) => type === query)
        .map(({ uid, name }) => ({ value: uid, title: name }))
        .filter(({ title }) => filterByRegex([title], regex).length > 0)
    default:
      return [{ value: query, title: query }]
  }
}

/** What a query variable asks for; null for a form that a lab does not know. */
export function readQuery(query: string): { selector: string; label: string; pattern: string } | null {
  const [, selector, label] = /^\s*label_values\(\s*(?:(.+?)\s*,)?\s*([\w.]+)\s*\)\s*$/s.exec(query) ?? []
  if (label !== undefined) return { selector: selector ?? '', label, pattern: '' }
  const pattern = /^\s*metrics\((.*)\)\s*$/s.exec(query)?.[1]
  return pattern === undefined ? null : { selector: '', label: '__name__', pattern }
}

/** Keeps the values that match, or their part in parentheses. */
export function filterByRegex(values: readonly string[], regex: string): string[] {
  if (regex === '') return [...values]
  try {
    const find = compileDashboardPattern(regex)
    return [...new Set(values.flatMap((value) => find(value) ?? []))]
  } catch {
    return [...values]
  }
}

/** What is chosen: what the learner did, or else what was saved, as far as it is among the options. */
export function resolveSelection(
  variable: Variable,
  options: readonly Option[],
  own: readonly string[] | undefined,
): string[] {
  const wanted = own ?? variable.saved
  if (variable.kind === 'textbox') return [own?.[0] ?? variable.saved[0] ?? variable.query]
  if (variable.kind === 'interval' && wanted[0]?.startsWith('$__auto')) return ['$__interval']
  const there = wanted.filter((value) =>
    value === ALL ? variable.hasAll : options.some((option) => option.value === value || option.title === value),
  )
  const values = there.map(
    (value) =>
      options.find((option) => option.title === value && !options.some((other) => other.value === value))?.value ??
      value,
  )
  return values.length > 0 ? values : variable.hasAll ? [ALL] : options.slice(0, 1).map(({ value }) => value)
}
