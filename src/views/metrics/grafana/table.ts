import { isRecord } from '../../../lib/is-record.ts'
import type { LabelSet } from '../questions.ts'
import { mapAt, coerceNumber, coerceText, type Json } from './json.ts'

interface Column {
  name: string
  title: string
}
interface Row {
  labels: LabelSet
  values: Record<string, number | null>
}
export interface Table {
  labels: Column[]
  queries: Column[]
  rows: Row[]
}

interface QueryValue {
  query: string
  labels: LabelSet
  value: number | null
}

/** One row for each set of labels, with a column for each query. `organize` can rename, hide and order the columns. */
export function buildPanelTable(
  found: readonly QueryValue[],
  transformations: readonly { id: string; options: Json }[],
): Table {
  const rows = new Map<string, Row>()
  for (const {
    query,
    labels: { __name__: _name, ...labels },
    value,
  } of found) {
    const key = JSON.stringify(Object.entries(labels).sort())
    const row = rows.get(key) ?? { labels, values: {} }
    rows.set(key, row)
    row.values[query] = value
  }
  const organize = transformations.filter(({ id }) => id === 'organize').map(({ options }) => options)
  const queries = [...new Set(found.map(({ query }) => query))]
  const labels = [...new Set([...rows.values()].flatMap((row) => Object.keys(row.labels)))]
  return {
    labels: organized(
      labels.map((name) => ({ name, title: name })),
      organize,
    ),
    queries: organized(
      queries.map((name) => ({ name, title: queries.length === 1 ? 'Value' : `Value #${name}` })),
      organize,
    ),
    rows: [...rows.values()],
  }
}

function organized(columns: readonly Column[], organize: readonly Json[]): Column[] {
  return organize.reduce<Column[]>(
    (columns, options) => {
      const [hidden, names, order] = [
        mapAt(options, 'excludeByName'),
        mapAt(options, 'renameByName'),
        mapAt(options, 'indexByName'),
      ]
      return columns
        .filter(
          ({ title }) =>
            hidden[title] !== true &&
            !(
              isRecord(options['includeByName']) &&
              Object.keys(options['includeByName']).length > 0 &&
              options['includeByName'][title] !== true
            ),
        )
        .toSorted((a, b) => (coerceNumber(order[a.title]) ?? 1000) - (coerceNumber(order[b.title]) ?? 1000))
        .map(({ name, title }) => ({ name, title: coerceText(names[title]) || title }))
    },
    [...columns],
  )
}
