import { durationMs } from '../duration.ts'
import { asText, reportField, type Field } from './fields.ts'

/** Reads a duration in ms. Returns `fallback` if it is missing, or invalid (which is reported). */
export function readDuration(field: Field | undefined, fallback: number): number {
  if (!field) return fallback
  const text = asText(field, '10s')
  if (text === null) return fallback
  const ms = durationMs(text)
  if (ms === null) reportField(field, `"${text}" is not a duration`, 'Write a number with its unit: 500ms, 10s, 1m30s.')
  return ms ?? fallback
}
