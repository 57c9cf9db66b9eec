import { asText, reportField, type Field } from '../yaml/fields.ts'
import { isEmpty, readServerSettings } from '../images/settings-file.ts'

/** How messages call the server. */
export const COLLECTOR = "a lab's Collector"

/** The settings of a component. `batch:` with nothing behind it is a component with its defaults. */
export const readComponentSettings = (
  field: Field | undefined,
  example: string,
  names: readonly string[],
  without: readonly string[] = [],
  keptEmpty: readonly string[] = [],
): Map<string, Field> =>
  !field || isEmpty(field)
    ? new Map<string, Field>()
    : readServerSettings(COLLECTOR, field, example, names, without, keptEmpty)

/** A number; `fallback` where there is none, or a wrong one (reported). */
export function readNumber(field: Field | undefined, fallback: number): number {
  const text = field ? asText(field, String(fallback)) : null
  if (text === null) return fallback
  const value = Number(text.replace(/%$/, ''))
  if (!Number.isNaN(value)) return value
  reportField(field!, `"${text}" is no number`, `For example: ${fallback}`)
  return fallback
}
