import { fromBase64, isBase64, toBase64 } from '../../../../../lib/base64.ts'
import { isRecord } from '../../../../../lib/is-record.ts'
import { encodeUtf8 } from '../../../../payload.ts'
import { invalid, malformed } from '../error.ts'
import { normalizeNumber, numberBytes } from './number.ts'

/** Attributes by their names. A map, because a learner may call one `__proto__`. */
export type Item = Map<string, Value>

/** An attribute's value. Numbers are normal (number.ts); binary content is in base64. */
export type Value =
  | { type: 'S' | 'N' | 'B'; value: string }
  | { type: 'BOOL'; value: boolean }
  | { type: 'NULL'; value: true }
  | { type: 'SS' | 'NS' | 'BS'; value: string[] }
  | { type: 'L'; value: Value[] }
  | { type: 'M'; value: Item }
export type ValueType = Value['type']

const MAX_DEPTH = 32

const PARAMETERS = 'One or more parameter values were invalid: '

/** Reads a value as calls send it: {"S": "text"}. */
function readValue(raw: unknown, depth = 0): Value {
  if (!isRecord(raw)) throw malformed('Unexpected value type in payload')
  if (depth > MAX_DEPTH) throw invalid('Nesting Levels have exceeded supported limits')
  const given = Object.entries(raw).filter(([type, content]) => Object.hasOwn(READERS, type) && content != null)
  if (given.length === 0)
    throw invalid('Supplied AttributeValue is empty, must contain exactly one of the supported datatypes')
  if (given.length > 1)
    throw invalid(
      'Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes',
    )
  const [type, content] = given[0]!
  return READERS[type as ValueType](content, depth)
}

export function readItem(raw: unknown, depth = 0): Item {
  if (!isRecord(raw)) throw malformed('Unexpected value type in payload')
  return new Map(Object.entries(raw).map(([name, value]) => [name, readValue(value, depth)]))
}

const READERS: { [T in ValueType]: (content: unknown, depth: number) => Value } = {
  S: (content) => ({ type: 'S', value: text(content) }),
  N: (content) => ({ type: 'N', value: normalizeNumber(text(content)) }),
  B: (content) => ({ type: 'B', value: binary(content) }),
  BOOL(content) {
    if (typeof content !== 'boolean') throw malformed('Unexpected token received from parser')
    return { type: 'BOOL', value: content }
  },
  NULL(content) {
    if (content !== true) throw invalid(`${PARAMETERS}Null attribute value types must have the value of true`)
    return { type: 'NULL', value: true }
  },
  SS: (content) => ({
    type: 'SS',
    value: set(list(content).map(text), 'An string set  may not be empty', (all) => ` [${quoted(all, ', ')}]`),
  }),
  NS: (content) => ({
    type: 'NS',
    value: set(
      list(content).map((one) => normalizeNumber(text(one))),
      'An number set  may not be empty',
      () => '',
    ),
  }),
  BS: (content) => ({
    type: 'BS',
    value: set(
      list(content).map(binary),
      'Binary sets should not be empty',
      (all) => ` [${quoted(all, ',')}]of type BS`,
    ),
  }),
  L: (content, depth) => ({ type: 'L', value: list(content).map((one) => readValue(one, depth + 1)) }),
  M: (content, depth) => ({ type: 'M', value: readItem(content, depth + 1) }),
}

const quoted = (members: string[], between: string): string => members.map((member) => `"${member}"`).join(between)

function set(members: string[], empty: string, shown: (members: string[]) => string): string[] {
  if (members.length === 0) throw invalid(PARAMETERS + empty)
  if (new Set(members).size < members.length)
    throw invalid(`${PARAMETERS}Input collection${shown(members)} contains duplicates.`)
  return members
}

function text(content: unknown): string {
  if (typeof content !== 'string')
    throw malformed(`${typeof content === 'number' ? 'NUMBER_VALUE' : 'Value'} cannot be converted to String`)
  return content
}

function list(content: unknown): unknown[] {
  if (!Array.isArray(content)) throw malformed('Unexpected field type')
  return content
}

function binary(content: unknown): string {
  if (typeof content !== 'string' || !isBase64(content))
    throw malformed('only base-64-encoded strings are convertible to bytes')
  // The last character may have bits that count for nothing. Equal bytes must have equal texts.
  return toBase64(fromBase64(content))
}

/** The value as answers carry it. */
function jsonOf(value: Value): Record<string, unknown> {
  if (value.type === 'M') return { M: jsonItem(value.value) }
  return { [value.type]: value.type === 'L' ? value.value.map(jsonOf) : value.value }
}

export const jsonItem = (item: Item): Record<string, unknown> =>
  Object.fromEntries([...item].map(([name, value]) => [name, jsonOf(value)]))

/** The size that counts for limits and capacity, in bytes. */
export const itemBytes = (item: Item): number =>
  [...item].reduce((sum, [name, value]) => sum + textBytes(name) + valueBytes(value), 0)

const textBytes = (value: string): number => encodeUtf8(value).length
const binaryBytes = (value: string): number =>
  (value.length / 4) * 3 - (value.endsWith('==') ? 2 : value.endsWith('=') ? 1 : 0)
const total = <T>(members: readonly T[], bytes: (member: T) => number): number =>
  members.reduce((sum, member) => sum + bytes(member), 0)

/** https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/CapacityUnitCalculations.html */
function valueBytes(value: Value): number {
  switch (value.type) {
    case 'S':
      return textBytes(value.value)
    case 'N':
      return numberBytes(value.value)
    case 'B':
      return binaryBytes(value.value)
    case 'BOOL':
    case 'NULL':
      return 1
    case 'SS':
      return total(value.value, textBytes)
    case 'NS':
      return total(value.value, numberBytes)
    case 'BS':
      return total(value.value, binaryBytes)
    case 'L':
      return 3 + total(value.value, (one) => 1 + valueBytes(one))
    case 'M':
      return 3 + value.value.size + itemBytes(value.value)
  }
}
