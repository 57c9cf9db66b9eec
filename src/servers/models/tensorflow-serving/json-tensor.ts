import type { ElementType, Tensor, ValueInfo } from '../../../contract/inference.ts'
import { fromBase64, isBase64, toBase64 } from '../../../lib/base64.ts'
import { Numeral, type Json, type JsonObject } from '../json.ts'
import { PrettyJson } from '../pretty-json.ts'
import { createTensor } from '../tensors.ts'
import { invalid, Refused } from './status.ts'

/** TensorFlow's names of the types, in its messages. */
const TYPE_NAMES: Record<ElementType, string> = {
  float32: 'float',
  float64: 'double',
  float16: 'half',
  int8: 'int8',
  int16: 'int16',
  int32: 'int32',
  int64: 'int64',
  uint8: 'uint8',
  uint16: 'uint16',
  uint32: 'uint32',
  uint64: 'uint64',
  bool: 'bool',
  string: 'string',
}

/** The most characters of a value in a message. */
const MAX_SHOWN_LENGTH = 256

/** A value in a message, as the server writes it. */
export function formatJsonValue(value: Json): string {
  const writer = new PrettyJson()
  writer.oneLine = true
  write(writer, value)
  return writer.text
}

/** Stops where the text is long enough, in the middle of a value. */
function write(writer: PrettyJson, value: Json): boolean {
  if (writer.text.length >= MAX_SHOWN_LENGTH) return false
  if (value instanceof Numeral)
    writer.raw(value.isInteger ? value.text : String(value.value).replace(/^-?\d+$/, '$&.0'))
  else if (typeof value === 'string') writer.string(value)
  else if (value === null || typeof value === 'boolean') writer.raw(String(value))
  else {
    writer.open(Array.isArray(value))
    const isWhole = Array.isArray(value)
      ? value.every((item) => write(writer, item))
      : [...value].every(([name, member]) => write(writer, name) && write(writer, member))
    if (!isWhole || writer.text.length >= MAX_SHOWN_LENGTH) return false
    writer.close()
  }
  return true
}

export const getJsonTypeName = (value: Json): string =>
  value === null
    ? 'Null'
    : value === true
      ? 'True'
      : value === false
        ? 'False'
        : typeof value === 'string'
          ? 'String'
          : value instanceof Numeral
            ? 'Number'
            : Array.isArray(value)
              ? 'Array'
              : 'Object'

export const isObject = (value: Json | undefined): value is JsonObject => value instanceof Map
/** Bytes stand as `{"b64": "..."}`. */
export const isBytes = (value: Json | undefined): boolean =>
  isObject(value) && value.size === 1 && typeof value.get('b64') === 'string'

const mistyped = (value: Json, type: ElementType) =>
  invalid(
    `JSON Value: ${formatJsonValue(value)} Type: ${getJsonTypeName(value)} is not of expected type: ${TYPE_NAMES[type]}`,
  )

/** Reads a value, or nested lists of values, as the input of a model. Its shape is that of the first of each list. */
export function readTensor(value: Json, { element }: ValueInfo): Tensor {
  const type = element ?? 'float32'
  const shape: number[] = []
  for (let first: Json | undefined = value; Array.isArray(first); first = first[0]) shape.push(first.length)
  const values: (number | bigint | string | boolean)[] = []
  const fill = (one: Json, level: number): void => {
    if (!Array.isArray(one)) {
      if (level !== shape.length)
        throw invalid(
          `JSON Value: ${formatJsonValue(one)} found at incorrect level: ${level + 1} in the JSON DOM. Expected at level: ${shape.length}`,
        )
      values.push(scalarOf(one, type))
      return
    }
    if (level >= shape.length)
      throw invalid(`Encountered list at unexpected level: ${level} expected < ${shape.length}`)
    if (one.length !== shape[level])
      throw invalid(
        `Encountered list at unexpected size: ${one.length} at level: ${level} expected size: ${shape[level]}`,
      )
    for (const item of one) fill(item, level + 1)
  }
  fill(value, 0)
  return createTensor(type, shape, values)
}

const RANGES: Partial<Record<ElementType, readonly [bigint, bigint]>> = {
  // These four have the same type in the server.
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  int16: [-(2n ** 31n), 2n ** 31n - 1n],
  int8: [-(2n ** 31n), 2n ** 31n - 1n],
  uint8: [-(2n ** 31n), 2n ** 31n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint32: [0n, 2n ** 32n - 1n],
  uint64: [0n, 2n ** 64n - 1n],
}

function scalarOf(value: Json, type: ElementType): number | bigint | string | boolean {
  if (type === 'string') {
    if (typeof value === 'string') return value
    if (!isObject(value)) throw mistyped(value, type)
    return decodeB64Object(value)
  }
  if (type === 'bool') {
    if (typeof value !== 'boolean') throw mistyped(value, type)
    return value
  }
  if (type === 'float32' || type === 'float64') {
    if (!(value instanceof Numeral)) throw mistyped(value, type)
    return value.value
  }
  const range = RANGES[type]
  if (!range)
    throw new Refused(
      'UNIMPLEMENTED',
      `Conversion of JSON Value: ${formatJsonValue(value)} to type: ${TYPE_NAMES[type]}`,
    )
  if (!(value instanceof Numeral) || !value.isInteger) throw mistyped(value, type)
  const whole = BigInt(value.text)
  if (whole < range[0] || whole > range[1]) throw mistyped(value, type)
  return type === 'int64' || type === 'uint64' ? whole : Number(whole)
}

/** The text of `{"b64": "..."}`. */
export function decodeB64Object(value: JsonObject): string {
  if (!isBytes(value)) throw invalid(`JSON Value: ${formatJsonValue(value)} not formatted correctly for base64 data`)
  const text = value.get('b64') as string
  const padded = text.padEnd(Math.ceil(text.length / 4) * 4, '=')
  if (!isBase64(padded)) throw invalid('Unable to base64 decode')
  return new TextDecoder().decode(fromBase64(padded))
}

export const encodeBase64Text = (text: string): string => toBase64(new TextEncoder().encode(text))
