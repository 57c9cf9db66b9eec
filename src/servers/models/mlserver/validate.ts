import { isRecord } from '../../../lib/is-record.ts'
import { DATATYPE_NAMES } from '../datatypes.ts'
import { JsonError, parseJson } from '../json.ts'
import type { JsonObject } from './settings.ts'

/** A mistake in a request, as FastAPI describes it. */
export interface ValidationIssue {
  type: string
  loc: (string | number)[]
  msg: string
  input: unknown
  ctx?: object
}

type Check = (value: unknown, loc: ValidationIssue['loc']) => ValidationIssue[]

const mistake =
  (type: string, msg: string, ctx?: object): Check =>
  (input, loc) => [{ type, loc, msg, input, ...(ctx ? { ctx } : {}) }]

const text: Check = (value, loc) =>
  typeof value === 'string' ? [] : mistake('string_type', 'Input should be a valid string')(value, loc)
const anything: Check = () => []

const whole: Check = (value, loc) => {
  if (typeof value === 'string' && /^\s*[+-]?\d+\s*$/.test(value)) return []
  if (typeof value === 'string')
    return mistake('int_parsing', 'Input should be a valid integer, unable to parse string as an integer')(value, loc)
  if (typeof value !== 'number')
    return typeof value === 'boolean' ? [] : mistake('int_type', 'Input should be a valid integer')(value, loc)
  return Number.isInteger(value)
    ? []
    : mistake('int_from_float', 'Input should be a valid integer, got a number with a fractional part')(value, loc)
}

const names = DATATYPE_NAMES.map((name) => `'${name}'`)
const DATATYPES = `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`
const datatype: Check = (value, loc) =>
  (DATATYPE_NAMES as readonly unknown[]).includes(value)
    ? []
    : mistake('enum', `Input should be ${DATATYPES}`, { expected: DATATYPES })(value, loc)

const listOf =
  (item: Check): Check =>
  (value, loc) =>
    Array.isArray(value)
      ? value.flatMap((one, i) => item(one, [...loc, i]))
      : mistake('list_type', 'Input should be a valid list')(value, loc)

/** Fields that end with a question mark may be missing or null. */
const object =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value, loc) => {
    if (!isRecord(value))
      return mistake('model_attributes_type', 'Input should be a valid dictionary or object to extract fields from')(
        value,
        loc,
      )
    return Object.entries(fields).flatMap(([field, check]) => {
      const name = field.replace('?', '')
      const given = Object.hasOwn(value, name) ? value[name] : undefined
      if (field !== name && (given === undefined || given === null)) return []
      return given === undefined
        ? mistake('missing', 'Field required')(value, [...loc, name])
        : check(given, [...loc, name])
    })
  }

const parameters = object({})
/** Source: https://github.com/SeldonIO/MLServer/blob/master/mlserver/types/dataplane.py */
const inferenceRequest = object({
  'id?': text,
  'parameters?': parameters,
  inputs: listOf(object({ name: text, shape: listOf(whole), datatype, 'parameters?': parameters, data: anything })),
  'outputs?': listOf(object({ name: text, 'parameters?': parameters })),
})
const indexRequest = object({
  'ready?': (value, loc) =>
    typeof value === 'boolean' ? [] : mistake('bool_type', 'Input should be a valid boolean')(value, loc),
})

function placeOfMistake(bytes: Uint8Array): number {
  try {
    parseJson(bytes, { alone: true })
  } catch (error) {
    if (error instanceof JsonError) return error.offset
  }
  return 0
}

/** Reads a body, or says what is wrong with it. */
export function readBody(
  bytes: Uint8Array,
  kind: 'infer' | 'index',
): { body: JsonObject } | { mistakes: ValidationIssue[] } {
  if (bytes.length === 0) return { mistakes: mistake('missing', 'Field required')(null, ['body']) }
  const source = new TextDecoder().decode(bytes)
  let body: unknown
  try {
    body = JSON.parse(source)
  } catch {
    const at = placeOfMistake(bytes)
    return {
      mistakes: mistake('json_invalid', 'JSON decode error', {
        error: at >= source.length ? 'unexpected end of data' : 'unexpected character',
      })({}, ['body', at]),
    }
  }
  const mistakes = (kind === 'infer' ? inferenceRequest : indexRequest)(body, ['body'])
  return mistakes.length > 0 ? { mistakes } : { body: body as JsonObject }
}
