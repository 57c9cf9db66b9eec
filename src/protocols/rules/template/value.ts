/**
 * What a template computes with, by Go's types: a float64 is a number, an int a bigint, a map a Map, and a struct an
 * object whose fields have capital letters.
 */
export type Value = number | bigint | string | boolean | null | Map<string, Value> | Value[] | Struct
export interface Struct {
  [field: string]: Value
}

/** As Go's messages call it. */
export function getGoTypeName(value: Value): string {
  if (value === null) return '<nil>'
  if (typeof value === 'number') return 'float64'
  if (typeof value === 'bigint') return 'int'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'string') return 'string'
  if (value instanceof Map) return 'map[string]string'
  if (Array.isArray(value)) return 'template.queryResult'
  return 'ExternalLabels' in value
    ? 'struct { Labels map[string]string; ExternalLabels map[string]string; ExternalURL string; Value interface {} }'
    : '*template.sample'
}

/** Whether it counts as true: not for false, nothing, zero and what is empty. */
export function isTrue(value: Value): boolean {
  if (value instanceof Map) return value.size > 0
  if (Array.isArray(value) || typeof value === 'string') return value.length > 0
  return value !== null && value !== false && value !== 0 && value !== 0n
}

/** Why a template cannot be read or carried out, in the words of Go's text/template. */
export class TemplateError extends Error {}

/** A function was given a value that it does not take. */
export class WrongType extends Error {}
