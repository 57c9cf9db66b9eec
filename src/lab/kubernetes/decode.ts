import { parseQuantity } from '../../contract/kubernetes.ts'
import { isRecord } from '../../lib/is-record.ts'
import { formatCodeList, findClosestName } from '../problems.ts'
import { joinFieldPath } from './documents.ts'
import type { Primitive, Shape, Struct } from './schema-builders.ts'

/** Something wrong with a field, and the way out. */
export interface Finding {
  field: string
  message: string
  help: string
}

export interface Decoded {
  /** Without the fields that the API server assigns. Quantities are text. */
  value: unknown
  /** What the real API server cannot decode, in its words. */
  malformed: Finding[]
  /** What is correct, but beyond a lab. */
  unsupported: Finding[]
  withoutEffect: string[]
}

/** `owner` is the innermost struct around the value, and `path` the fields that lead to it, as Go names both. */
interface Position {
  field: string
  owner: string
  path: string
}

/** Decodes a manifest strictly, as the API server does for kubectl. */
export function decode(value: unknown, schema: Struct): Decoded {
  const found: Decoded = { value: null, malformed: [], unsupported: [], withoutEffect: [] }
  found.value = decodeValue(value, schema, { field: '', owner: '', path: '' }, found)
  return found
}

const isEmpty = (value: unknown): boolean =>
  value === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)

function decodeValue(value: unknown, shape: Shape, at: Position, found: Decoded): unknown {
  if (typeof shape === 'object' && 'assigned' in shape) return undefined
  if (value === null) return null
  if (typeof shape === 'string') return decodePrimitive(value, shape, at, found)
  if ('refused' in shape) {
    if (!isEmpty(value) && value !== shape.unless) {
      const message = `a lab does not support \`${at.field.split('.').at(-1)}\``
      found.unsupported.push({ field: at.field, message, help: shape.refused })
    }
    return value
  }
  if ('noEffect' in shape) {
    if (!isEmpty(value) && value !== shape.unless) found.withoutEffect.push(at.field)
    return decodeValue(value, shape.noEffect, at, found)
  }
  if ('struct' in shape)
    return isRecord(value) ? decodeStruct(value, shape, at, found) : mismatch(value, shape, at, found)
  // Go decodes null in a list or a map as the zero value.
  const inner = 'list' in shape ? shape.list : shape.map
  const item = (one: unknown, field: string): unknown =>
    decodeValue(one ?? zeroOf(inner), inner, { ...at, field }, found)
  if ('list' in shape && Array.isArray(value)) return value.map((one, i) => item(one, `${at.field}[${i}]`))
  if ('map' in shape && isRecord(value))
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, item(one, joinFieldPath(at.field, key))]))
  return mismatch(value, shape, at, found)
}

const zeroOf = (shape: Shape): unknown =>
  typeof shape === 'object' ? {} : shape === 'string' || shape === 'bytes' ? '' : 0

function decodeStruct(
  value: Record<string, unknown>,
  { struct, fields }: Struct,
  at: Position,
  found: Decoded,
): object {
  const entries = Object.entries(value).flatMap(([name, one]) => {
    const field = joinFieldPath(at.field, name)
    if (!Object.hasOwn(fields, name)) {
      found.malformed.push({ field, message: `unknown field "${field}"`, help: unknownFieldHelp(name, fields) })
      return []
    }
    const decoded = decodeValue(one, fields[name]!, { field, owner: struct, path: joinFieldPath(at.path, name) }, found)
    return decoded === undefined ? [] : [[name, decoded] as const]
  })
  return Object.fromEntries(entries)
}

function unknownFieldHelp(name: string, fields: Record<string, Shape>): string {
  const names = Object.keys(fields)
  const near = names.find((one) => one.toLowerCase() === name.toLowerCase()) ?? findClosestName(name, names)
  if (near) return `Did you mean \`${near}\`?`
  const supported = names.filter((one) => {
    const shape = fields[one]!
    return typeof shape === 'string' || 'struct' in shape || 'list' in shape || 'map' in shape
  })
  return `Check its spelling and its indentation. Supported here: ${formatCodeList(supported)}.`
}

const isInteger = (value: unknown, bits: number): boolean =>
  Number.isInteger(value) && (value as number) >= -(2 ** (bits - 1)) && (value as number) < 2 ** (bits - 1)

function decodePrimitive(value: unknown, shape: Primitive, at: Position, found: Decoded): unknown {
  const { field } = at
  if (shape === 'quantity') {
    const text = typeof value === 'string' || typeof value === 'number' ? String(value).trim() : ''
    if (parseQuantity(text) !== null) return text
    const pattern = '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'
    const message = new RegExp(pattern).test(text)
      ? "unable to parse quantity's suffix"
      : `quantities must match the regular expression '${pattern}'`
    found.malformed.push({ field, message, help: 'Write memory as in 128Mi or 1Gi, and CPU as in 250m or 1.' })
    return undefined
  }
  if (shape === 'bytes' && typeof value === 'string') {
    const offset = firstNotBase64(value)
    if (offset === null) return value.replace(/[\r\n]/g, '')
    const help = 'Encode the value in base64, or write it as it is under `stringData`.'
    found.malformed.push({ field, message: `illegal base64 data at input byte ${offset}`, help })
    return undefined
  }
  const fits = {
    any: true,
    string: typeof value === 'string',
    bytes: false,
    bool: typeof value === 'boolean',
    int32: isInteger(value, 32),
    int64: isInteger(value, 64),
    intOrString: typeof value === 'string' || isInteger(value, 32),
  }[shape]
  return fits ? value : mismatch(value, shape, at, found)
}

/** Where Go's decoder gives up, which skips line breaks; null if it does not. */
function firstNotBase64(text: string): number | null {
  const bare = text.replace(/[\r\n]/g, '')
  const digits = /^[A-Za-z\d+/]*/.exec(bare)![0].length
  const [begun, rest] = [digits % 4, bare.slice(digits)]
  if (rest === '') return begun === 0 ? null : text.length - begun
  const padding = '='.repeat(4 - begun)
  if (begun < 2 || !rest.startsWith('=')) return digits
  if (rest === padding) return null
  return rest.startsWith(padding) ? digits + padding.length : rest === '=' ? text.length : digits
}

const OF_AUTOSCALING = /^(HorizontalPodAutoscaler|HPA|Metric|ResourceMetric|CrossVersion)/

/** Text fields that have a type of their own in Go, which errors name. */
const NAMED_TYPES: Record<string, string> = {
  'LabelSelectorRequirement.operator': 'v1.LabelSelectorOperator',
  'DeploymentStrategy.type': 'v1.DeploymentStrategyType',
  'PodSpec.restartPolicy': 'v1.RestartPolicy',
  'Container.imagePullPolicy': 'v1.PullPolicy',
  'ContainerPort.protocol': 'v1.Protocol',
  'ServicePort.protocol': 'v1.Protocol',
  'ServiceSpec.type': 'v1.ServiceType',
  'MetricSpec.type': 'v2.MetricSourceType',
  'MetricTarget.type': 'v2.MetricTargetType',
  'ResourceMetricSource.name': 'v1.ResourceName',
  'HPAScalingRules.selectPolicy': 'v2.ScalingPolicySelect',
  'HPAScalingPolicy.type': 'v2.HPAScalingPolicyType',
}

function goType(shape: Shape): string {
  if (typeof shape === 'string')
    return shape === 'bytes'
      ? '[]uint8'
      : shape === 'quantity'
        ? 'resource.Quantity'
        : shape === 'intOrString'
          ? 'int32'
          : shape
  if ('list' in shape) return `[]${goType(shape.list)}`
  if ('map' in shape) return shape.map === 'quantity' ? 'v1.ResourceList' : `map[string]${goType(shape.map)}`
  return 'struct' in shape ? `${OF_AUTOSCALING.test(shape.struct) ? 'v2' : 'v1'}.${shape.struct}` : 'any'
}

function mismatch(value: unknown, shape: Shape, { field, owner, path }: Position, found: Decoded): undefined {
  const type = NAMED_TYPES[`${owner}.${path.split('.').at(-1)}`] ?? goType(shape)
  const written = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
  const what = written === 'number' && type.startsWith('int') ? `number ${String(value)}` : written
  const message = `json: cannot unmarshal ${what} into Go struct field ${owner}.${path} of type ${type}`
  found.malformed.push({ field, message, help: mismatchHelp(value, shape) })
  return undefined
}

function mismatchHelp(value: unknown, shape: Shape): string {
  if (typeof shape === 'object')
    return 'list' in shape
      ? 'Write a list here: each entry begins with a dash.'
      : 'Write a map here: indented lines of the form `key: value`, without dashes.'
  if (shape === 'bool') return 'Write true or false, without quotes.'
  if (shape !== 'string' && shape !== 'bytes') return 'Write a whole number, without quotes.'
  if (typeof value === 'object')
    return 'Write text here. If it contains a colon or begins with a bracket, put it in quotes.'
  return `Put the value in quotes. Without them, YAML reads it as ${typeof value === 'number' ? 'a number' : String(value)}.`
}
