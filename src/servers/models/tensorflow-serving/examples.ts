import type { ElementType, Tensor, ValueInfo } from '../../../contract/inference.ts'
import { Numeral, type Json, type JsonObject } from '../json.ts'
import { countElements, createTensor } from '../tensors.ts'
import { decodeB64Object, isBytes, isObject, getJsonTypeName } from './json-tensor.ts'
import { malformed } from './predict-request.ts'
import { invalid } from './status.ts'

type Kind = 'bytes' | 'float' | 'int64'
interface Feature {
  kind: Kind | null
  values: (string | number | bigint)[]
}
export type Example = Map<string, Feature>

/** What an input of the model takes from an example: TensorFlow's examples have three kinds of values. */
const KINDS: Partial<Record<ElementType, Kind>> = { string: 'bytes', float32: 'float', int64: 'int64' }

/** Reads `examples` of `:classify` and `:regress`. `context`: what all of them have. */
export function readExamples(body: JsonObject): Example[] {
  const context = body.get('context')
  const shared = context === undefined ? [] : [...readExample(context)]
  const examples = body.get('examples')
  if (examples === undefined)
    throw malformed(body, "When method is classify, key 'examples' is expected and was not found")
  if (!Array.isArray(examples)) throw malformed(body, "Expecting 'examples' value to be an list/array")
  if (examples.length === 0) throw malformed(body, "'examples' value is an empty array")
  return examples.map((example) => new Map([...shared, ...readExample(example)]))
}

/** The inputs of a model, by the examples' names. */
export const examplesToTensors = (examples: Example[], infos: readonly ValueInfo[]): Record<string, Tensor> =>
  Object.fromEntries(infos.map((info) => [info.name, inputOf(examples, info)]))

function readExample(value: Json): Example {
  if (!isObject(value)) throw invalid(`Example must be JSON object but got JSON ${getJsonTypeName(value)}`)
  return new Map([...value].map(([name, content]) => [name, readFeature(name, content)]))
}

function readFeature(name: string, content: Json): Feature {
  const feature: Feature = { kind: null, values: [] }
  for (const value of Array.isArray(content) ? content : [content]) {
    const [kind, read] = elementOf(name, value)
    feature.kind ??= kind
    if (feature.kind !== kind)
      throw invalid(`Unexpected element type in feature: ${name} expecting type: ${feature.kind}`)
    feature.values.push(read)
  }
  return feature
}

function elementOf(name: string, value: Json): [Kind, string | number | bigint] {
  if (typeof value === 'boolean') return ['int64', value ? 1n : 0n]
  if (typeof value === 'string') return ['bytes', value]
  if (value instanceof Numeral) return value.isInteger ? ['int64', BigInt(value.text)] : ['float', value.value]
  if (isObject(value) && isBytes(value)) return ['bytes', decodeB64Object(value)]
  throw invalid(`Feature: ${name} has element with unexpected JSON type: ${getJsonTypeName(value)}`)
}

function inputOf(examples: Example[], { name, element, shape }: ValueInfo): Tensor {
  const type = element ?? 'float32'
  const kind = KINDS[type] ?? (/^(float|double)/.test(type) ? 'float' : 'int64')
  const inner = shape.slice(1)
  const known = inner.every((size) => typeof size === 'number') ? countElements(inner) : null
  const rows = examples.map((example, i) => {
    const feature = example.get(name)
    if (!feature || feature.kind === null)
      throw invalid(
        `Name: <unknown>, Feature: ${name} (data type: ${kind === 'bytes' ? 'string' : kind}) is required but could not be found.`,
      )
    // A whole number is no float: 1.0 is.
    if (feature.kind !== kind)
      throw invalid(
        `Name: <unknown>, Key: ${name}, Index: ${i}.  Data types don't match. Expected type: ${kind === 'bytes' ? 'string' : kind}`,
      )
    if (known !== null && feature.values.length !== known)
      throw invalid(
        `Name: <unknown>, Key: ${name}, Index: ${i}.  Number of ${kind} values != expected.  values size: ${feature.values.length} but output shape: [${inner.join(',')}]`,
      )
    return feature.values
  })
  const outer = known === null ? [examples.length, rows[0]!.length] : [examples.length, ...(inner as number[])]
  const isBig = type === 'int64' || type === 'uint64'
  return createTensor(
    type,
    outer,
    rows.flat().map((value) => (typeof value === 'bigint' && !isBig ? Number(value) : value)),
  )
}
