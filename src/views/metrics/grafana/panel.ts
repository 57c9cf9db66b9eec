import { isRecord } from '../../../lib/is-record.ts'
import { parsePromDuration } from '../../../protocols/promql/literals.ts'
import { MS, type Ns } from '../../../lib/time.ts'
import { coerceList, mapAt, coerceNumber, coerceText, type Json } from './json.ts'
import { isCalc } from './reduce.ts'

/** What the panel Metrics draws. Everything else is a table, if its queries are PromQL. */
const PANEL_KINDS = ['timeseries', 'stat', 'gauge', 'bargauge', 'table', 'heatmap', 'text', 'row'] as const
type PanelKind = (typeof PANEL_KINDS)[number]

export interface Target {
  id: string
  expression: string
  legend: string
  isInstant: boolean
  isHidden: boolean
  source: unknown
  interval: string
}

/** A panel of a dashboard. `x`, `y`, `w`, `h`: in Grafana's grid of 24 columns. */
export interface Panel {
  id: string
  title: string
  description: string
  kind: PanelKind
  x: number
  y: number
  w: number
  h: number
  targets: Target[]
  source: unknown
  defaults: Json
  overrides: unknown
  options: Json
  transformations: readonly { id: string; options: Json }[]
  /** The calculation that makes one number of a series. */
  calc: string
  /** Its own range up to the moment that is shown. */
  timeFrom: Ns | null
  isStacked: boolean
  style: 'lines' | 'areas' | 'bars' | 'points' | 'steps'
  /** A row whose panels are shown only when it is opened. */
  isFolded: boolean
  /** What it has and the lab does not draw, in words. */
  missing: string[]
}

/** Panels of earlier versions. */
const OLD_KINDS: Record<string, PanelKind> = { graph: 'timeseries', singlestat: 'stat', 'table-old': 'table' }
/** Transformations that change nothing where each series has a number of its own. */
const WITHOUT_EFFECT = new Set(['seriesToRows', 'sortBy', 'partitionByValues', 'merge', 'labelsToFields'])

export function readPanel(panel: Json, id: string): Panel {
  const type = coerceText(panel['type'])
  const kind = (PANEL_KINDS as readonly string[]).includes(type) ? (type as PanelKind) : OLD_KINDS[type]
  const { x, y, w, h } = mapAt(panel, 'gridPos')
  const defaults = { ...oldDefaults(panel), ...mapAt(panel, 'fieldConfig', 'defaults') }
  const custom = mapAt(defaults, 'custom')
  const options = mapAt(panel, 'options')
  const calc =
    coerceText(coerceList(mapAt(options, 'reduceOptions')['calcs'])[0]) ||
    coerceText(panel['valueName']) ||
    'lastNotNull'
  const transformations = coerceList(panel['transformations'])
    .filter(isRecord)
    .filter(({ disabled }) => disabled !== true)
    .map((one) => ({ id: coerceText(one['id']), options: mapAt(one, 'options') }))
  const stacking = coerceText(mapAt(custom, 'stacking')['mode'])
  return {
    id,
    title: coerceText(panel['title']),
    description: coerceText(panel['description']),
    kind: kind ?? 'table',
    x: coerceNumber(x) ?? 0,
    y: coerceNumber(y) ?? 0,
    w: coerceNumber(w) ?? 24,
    h: coerceNumber(h) ?? 8,
    targets: coerceList(panel['targets']).filter(isRecord).map(readTarget),
    source: panel['datasource'],
    defaults,
    overrides: mapAt(panel, 'fieldConfig')['overrides'],
    options,
    transformations,
    calc: isCalc(calc) ? calc : 'lastNotNull',
    timeFrom: parseGrafanaTime(panel['timeFrom']),
    isFolded: panel['collapsed'] === true,
    isStacked: stacking === 'normal' || stacking === 'percent' || panel['stack'] === true,
    style: styleOf(custom, panel),
    missing: [
      ...(kind === undefined ? [`the type ${type}: its values are shown as a table`] : []),
      ...(isCalc(calc) ? [] : [`the calculation ${calc}`]),
      ...(stacking === 'percent' ? ['percentage stacking: the values are stacked as they are'] : []),
      ...transformations
        .filter(({ id }) => !WITHOUT_EFFECT.has(id) && !(id === 'organize' && kind === 'table'))
        .map(({ id }) => `the transformation ${id}`),
      ...(coerceText(panel['repeat']) === ''
        ? []
        : [`a panel for each ${coerceText(panel['repeat'])}: a single panel shows them all`]),
      ...(coerceText(panel['timeShift']) === '' ? [] : ['the time shift']),
      ...(coerceText(mapAt(custom, 'scaleDistribution')['type'], 'linear') === 'linear' ? [] : ['a non-linear scale']),
      ...(panel['libraryPanel'] === undefined ? [] : ['a library panel, which is not in the file']),
    ],
  }
}

const readTarget = (target: Json, i: number): Target => ({
  id: coerceText(target['refId']) || String.fromCharCode(65 + i),
  expression: coerceText(target['expr']),
  legend: coerceText(target['legendFormat']),
  isInstant: target['instant'] === true && target['range'] !== true,
  isHidden: target['hide'] === true,
  source: target['datasource'],
  interval: coerceText(target['interval']),
})

/** Such as 15s or now-1h; null for what is no time. */
export function parseGrafanaTime(text: unknown): Ns | null {
  const ms = parsePromDuration(coerceText(text).replace(/^now-/, ''))
  return ms === null ? null : ms * MS
}

function styleOf(custom: Json, panel: Json): Panel['style'] {
  const drawStyle = coerceText(custom['drawStyle'])
  if (drawStyle === 'bars' || panel['bars'] === true) return 'bars'
  if (drawStyle === 'points') return 'points'
  if (coerceText(custom['lineInterpolation']).startsWith('step')) return 'steps'
  return (coerceNumber(custom['fillOpacity']) ?? coerceNumber(panel['fill']) ?? 0) > 0 ? 'areas' : 'lines'
}

/** Where earlier versions had the unit and the thresholds. */
function oldDefaults(panel: Json): Json {
  const unit = coerceText(mapAt(coerceList(panel['yaxes'])[0])['format']) || coerceText(panel['format'])
  const limits = coerceText(panel['thresholds'])
    .split(',')
    .map(coerceNumber)
    .filter((value) => value !== undefined)
  const colours = coerceList(panel['colors']).map((colour) => coerceText(colour))
  return {
    ...(unit === '' ? {} : { unit }),
    ...(limits.length === 0
      ? {}
      : {
          thresholds: {
            mode: 'absolute',
            steps: [
              { color: colours[0] ?? 'green', value: null },
              ...limits.map((value, i) => ({ value, color: colours[i + 1] ?? 'red' })),
            ],
          },
        }),
  }
}
