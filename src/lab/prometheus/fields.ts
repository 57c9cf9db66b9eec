import { parsePromDuration } from '../../protocols/promql/literals.ts'
import { asText, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { readServerSettings } from '../images/settings-file.ts'
import { numberText } from '../yaml/tree.ts'

export const readPrometheusFields = (
  field: Field,
  example: string,
  names: readonly string[],
  without?: readonly string[],
  keptEmpty?: readonly string[],
): Map<string, Field> => readServerSettings("a lab's Prometheus", field, example, names, without, keptEmpty)

/** A duration as Prometheus writes it, in ms: 30s, 1h30m, 2d, 0. */
export function readTime(field: Field | undefined, fallback: number): number {
  if (!field) return fallback
  const text = asText(field, '5m')
  if (text === null) return fallback
  const ms = text === '0' ? 0 : parsePromDuration(text)
  if (ms === null)
    reportField(
      field,
      `not a valid duration string: "${text}"`,
      'Write whole numbers with their units, from the largest to the smallest: 30s, 5m, 1h30m, 2d.',
    )
  return ms ?? fallback
}

/** Texts by names of the author's own. Numbers and flags count as they are written. */
export function readTexts(field: Field | undefined, example: string): Record<string, string> {
  if (!field) return {}
  return Object.fromEntries(
    ownFields(field, `\`${field.key.split('.').at(-1)}\``, example).flatMap((one): [string, string][] => {
      const name = one.key.slice(field.key.length + 1)
      const { value } = one
      if (value.kind === 'scalar')
        return [
          [name, value.value === null ? '' : typeof value.value === 'number' ? numberText(value) : String(value.value)],
        ]
      reportField(
        one,
        `\`${name}\` must be text`,
        'Put a text that begins with a brace in quotes: "{{ $labels.instance }} is down".',
      )
      return []
    }),
  )
}
