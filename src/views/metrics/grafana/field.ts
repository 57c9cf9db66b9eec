import { isRecord } from '../../../lib/is-record.ts'
import { createValueFormatter, plainText } from '../units.ts'
import { compileDashboardPattern } from './dashboard-pattern.ts'
import { coerceList, mapAt, coerceNumber, coerceText, type Json } from './json.ts'

/** From `value` on, up to the next step. */
interface Step {
  value: number
  colour: string
}
interface Mapping {
  fits(value: number): boolean
  text: string | null
  colour: string | null
}

/** How the values of a panel, or of one of its series, are shown. */
export interface Field {
  name: string | null
  format(value: number): string
  min: number | undefined
  max: number | undefined
  /** From the lowest. Of `percentage` steps the values are shares of the range. */
  steps: readonly Step[]
  isShare: boolean
  mappings: readonly Mapping[]
  /** It has no line of its own, and no column. */
  isHidden: boolean
}

/** Reads `fieldConfig.defaults`, with the overrides for one series laid over it. */
export function readField(defaults: Json): Field {
  const thresholds = mapAt(defaults, 'thresholds')
  const steps = coerceList(thresholds['steps']).map((step): Step => ({
    value: coerceNumber(mapAt(step)['value']) ?? -Infinity,
    colour: coerceText(mapAt(step)['color'], 'green'),
  }))
  return {
    name: coerceText(defaults['displayName']) || null,
    format: createValueFormatter(coerceText(defaults['unit']) || 'short', coerceNumber(defaults['decimals'])),
    min: coerceNumber(defaults['min']),
    max: coerceNumber(defaults['max']),
    steps: steps.sort((a, b) => a.value - b.value),
    isShare: thresholds['mode'] === 'percentage',
    mappings: coerceList(defaults['mappings']).flatMap(readMapping),
    isHidden: mapAt(defaults, 'custom', 'hideFrom')['viz'] === true || mapAt(defaults, 'custom')['hidden'] === true,
  }
}

function readMapping(mapping: unknown): Mapping[] {
  const { type, options } = mapAt(mapping)
  const result = (from: unknown) => ({
    text: coerceText(mapAt(from)['text']) || null,
    colour: coerceText(mapAt(from)['color']) || null,
  })
  if (type === 'value')
    return Object.entries(mapAt(options)).map(([value, one]) => ({
      fits: (other) => String(other) === value,
      ...result(one),
    }))
  if (type === 'range') {
    const { from, to, result: shown } = mapAt(options)
    return [
      {
        fits: (value) => value >= (coerceNumber(from) ?? -Infinity) && value <= (coerceNumber(to) ?? Infinity),
        ...result(shown),
      },
    ]
  }
  if (type === 'special') {
    const wanted = coerceText(mapAt(options)['match'])
    return [{ fits: (value) => Number.isNaN(value) && wanted.includes('nan'), ...result(mapAt(options)['result']) }]
  }
  return []
}

/** The text of a value, and the colour that its thresholds or mappings give it. */
export function displayFieldValue(field: Field, value: number | null): { text: string; colour: string | null } {
  if (value === null) return { text: 'No data', colour: null }
  const mapping = field.mappings.find(({ fits }) => fits(value))
  return {
    text: mapping?.text ?? (Number.isFinite(value) ? field.format(value) : plainText(value)),
    colour: mapping?.colour ?? field.steps.findLast((step) => shareOf(field, value) >= step.value)?.colour ?? null,
  }
}

const shareOf = ({ isShare, min = 0, max = 100 }: Field, value: number): number =>
  isShare ? ((value - min) / (max - min)) * 100 : value

/** The properties of overrides that match a series, by their ids: `unit`, `color`, `custom.lineWidth`. */
export function withOverrides(defaults: Json, overrides: unknown, series: { name: string; query: string }): Json {
  const result: Json = structuredClone(defaults)
  for (const override of coerceList(overrides)) {
    const { matcher, properties } = mapAt(override)
    if (!fits(mapAt(matcher), series)) continue
    for (const property of coerceList(properties)) {
      const { id, value } = mapAt(property)
      const path = coerceText(id).split('.')
      let at = result
      for (const key of path.slice(0, -1)) at = (isRecord(at[key]) ? at[key] : (at[key] = {})) as Json
      at[path.at(-1)!] = value
    }
  }
  return result
}

function fits({ id, options }: Json, { name, query }: { name: string; query: string }): boolean {
  if (id === 'byName') return options === name
  if (id === 'byFrameRefID') return options === query
  if (id === 'byNames') return coerceList(mapAt(options)['names']).includes(name)
  if (id !== 'byRegexp') return false
  try {
    return compileDashboardPattern(coerceText(options))(name) !== undefined
  } catch {
    return false
  }
}
