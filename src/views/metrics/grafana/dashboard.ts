import type { GrafanaDashboard, GrafanaSource } from '../../../contract/grafana.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { coerceList, mapAt, coerceNumber, coerceText, type Json } from './json.ts'
import { readPanel, type Panel } from './panel.ts'
import { readVariables, type Variable } from './variables.ts'

export interface Dashboard {
  title: string
  variables: Variable[]
  /** From the top left. A `row` is the heading of those that follow it. */
  panels: Panel[]
  /** What belongs to no panel and the lab does not have, in words. */
  missing: string[]
}

/**
 * Reads Grafana's own JSON, of this version or an earlier one. Source:
 * https://grafana.com/docs/grafana/latest/dashboards/build-dashboards/view-dashboard-json-model/
 */
export function readDashboard({ file, content }: Pick<GrafanaDashboard, 'file' | 'content'>): Dashboard {
  // What the HTTP API gives has the dashboard inside.
  const root = isRecord(mapAt(content)['dashboard']) ? mapAt(content, 'dashboard') : mapAt(content)
  const missing: string[] = []
  if (isRecord(root['elements'])) missing.push('the layout of version 2: export it as "Classic"')
  return {
    title: coerceText(root['title']) || file,
    variables: readVariables(mapAt(root, 'templating')['list'], missing),
    panels: [
      ...inRows(coerceList(root['rows']).filter(isRecord)),
      ...placed(coerceList(root['panels']).filter(isRecord)),
    ].map((panel, i) => readPanel(panel, String(i))),
    missing,
  }
}

/** A folded row has its panels inside. */
function placed(panels: readonly Json[]): Json[] {
  const at = (panel: Json, key: string): number => coerceNumber(mapAt(panel, 'gridPos')[key]) ?? 0
  return panels
    .toSorted((a, b) => at(a, 'y') - at(b, 'y') || at(a, 'x') - at(b, 'x'))
    .flatMap((panel) => [panel, ...placed(coerceList(panel['panels']).filter(isRecord))])
}

/** Dashboards before version 16 have rows of twelve columns. */
function inRows(rows: readonly Json[]): Json[] {
  return rows.flatMap((row) => {
    const h = Math.max(3, Math.round((parseInt(coerceText(row['height'], '250'), 10) || 250) / 38))
    const panels = coerceList(row['panels'])
      .filter(isRecord)
      .map((panel) => ({ ...panel, gridPos: { w: (coerceNumber(panel['span']) ?? 12) * 2, h } }))
    return row['showTitle'] === true ? [{ type: 'row', title: row['title'] }, ...panels] : panels
  })
}

/**
 * Where a panel's data comes from: a source by name or uid, the default one, or null for one that is not provisioned.
 */
export function resolveDataSource(
  wanted: unknown,
  sources: readonly GrafanaSource[],
  choose: (text: string) => string,
): GrafanaSource | null {
  const usual = sources.find(({ isDefault }) => isDefault) ?? sources.find(({ type }) => type === 'prometheus') ?? null
  const type = coerceText(mapAt(wanted)['type'])
  const name = choose(coerceText(wanted) || coerceText(mapAt(wanted)['uid']))
  if (name === '' || name === 'default') return usual
  const found = sources.find((source) => source.uid === name || source.name === name)
  // An exported dashboard asks for one at its import: ${DS_PROMETHEUS}.
  return (
    found ??
    (/^\$\{?DS_|^-- /.test(name)
      ? (sources.find((source) => source.type === (type || 'prometheus')) ?? usual)
      : type === 'prometheus'
        ? (sources.find((source) => source.type === type) ?? null)
        : null)
  )
}

/** `{{method}} {{path}}` with the labels of a series; null where Grafana chooses a name by itself. */
export const legendText = (legend: string, labels: Record<string, string>): string | null =>
  legend === '' || legend === '__auto'
    ? null
    : legend.replace(/\{\{\s*(.+?)\s*\}\}/g, (_, label: string) => labels[label] ?? '')
