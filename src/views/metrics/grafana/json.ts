import { isRecord } from '../../../lib/is-record.ts'

/** Dashboards come from other programs and from hand, so nothing about their JSON is certain. */
export type Json = Record<string, unknown>

export const mapAt = (value: unknown, ...keys: string[]): Json => {
  let at = value
  for (const key of keys) at = isRecord(at) && Object.hasOwn(at, key) ? at[key] : undefined
  return isRecord(at) ? at : {}
}
export const coerceList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
export const coerceText = (value: unknown, otherwise = ''): string =>
  typeof value === 'string'
    ? value
    : typeof value === 'number' || typeof value === 'boolean'
      ? String(value)
      : otherwise
/** A number, also if it is written as text. */
export const coerceNumber = (value: unknown): number | undefined =>
  typeof value === 'number'
    ? value
    : typeof value === 'string' && value.trim() !== '' && Number.isFinite(Number(value))
      ? Number(value)
      : undefined
