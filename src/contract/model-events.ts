import * as z from 'zod/mini'
import type { ClassProbabilities, ElementType, ModelValue, Tensor } from './inference.ts'

/** Models in services: what the event log says of their runs. */

/** How many values of a tensor the log keeps, and of how many tensors. */
const VALUES = 64
const TENSORS = 16
/** The most characters of a text among them. */
const TEXT = 100

/**
 * The first values of a tensor, row by row. null: not a finite number. `shape` is that of the whole tensor, `type` as
 * in inference.ts.
 */
const tensorSampleSchema = z.object({
  name: z.string(),
  type: z.string(),
  shape: z.array(z.number()),
  values: z.array(z.union([z.number(), z.string(), z.null()])),
})
export type TensorSample = z.infer<typeof tensorSampleSchema>

/** One run of a model, logged when it ends. */
export const modelRunShape = {
  /** The model's name, and its version or ''. See `modelOf` for models that are known by their file only. */
  model: z.string(),
  version: z.string(),
  /** The SHA-256 of the model's file, as lower-case hexadecimal digits. */
  hash: z.string(),
  /** How many rows were predicted in this run. */
  rows: z.number(),
  inputs: z.array(tensorSampleSchema),
  /** Empty if the run failed. */
  outputs: z.array(tensorSampleSchema),
  /** Modelled, in virtual time. */
  durationMs: z.number(),
  /** Why the run failed, in the runtime's own words. */
  error: z.optional(z.string()),
}
const modelRunSchema = z.strictObject(modelRunShape)
export type ModelFact = z.infer<typeof modelRunSchema>

export const isModelFact = (fact: unknown): fact is ModelFact => modelRunSchema.safeParse(fact).success

/** What the log keeps of a run's inputs or outputs. */
export const sampleTensors = (values: Readonly<Record<string, ModelValue>>): TensorSample[] =>
  Object.entries(values)
    .slice(0, TENSORS)
    .map(([name, value]) => ({ name, ...(value.type === 'maps' ? ofClasses(value) : ofTensor(value)) }))

const ofTensor = ({ type, shape, data }: Tensor): Omit<TensorSample, 'name'> => ({
  type,
  shape: [...shape],
  values: Array.from({ length: Math.min(VALUES, data.length) }, (_, i) => valueOf(data[i]!, type)),
})

const ofClasses = ({ classes, rows }: ClassProbabilities): Omit<TensorSample, 'name'> =>
  ofTensor({
    type: 'float32',
    shape: [rows.length, classes.length],
    data: Float32Array.from(rows.slice(0, VALUES).flatMap((row) => [...row])),
  })

function valueOf(value: number | bigint | string, type: ElementType): number | string | null {
  if (typeof value === 'string') return value.slice(0, TEXT)
  const number = type === 'float16' ? fromHalf(Number(value)) : Number(value)
  if (!Number.isFinite(number)) return null
  return type === 'float32' ? shortest(number) : number
}

/** The number of a 16-bit pattern (IEEE 754 binary16). */
export function fromHalf(bits: number): number {
  const [sign, exponent, fraction] = [bits >> 15 ? -1 : 1, (bits >> 10) & 31, bits & 1023]
  if (exponent === 31) return fraction === 0 ? sign * Infinity : NaN
  return sign * (exponent === 0 ? fraction * 2 ** -24 : (1 + fraction / 1024) * 2 ** (exponent - 15))
}

/** The shortest number with the same 32 bits: 0.1 instead of 0.10000000149011612. */
function shortest(value: number): number {
  for (const digits of [6, 7, 8]) {
    const short = Number(value.toPrecision(digits))
    if (Math.fround(short) === value) return short
  }
  return Number(value.toPrecision(9))
}

/**
 * Name and version of a model by the path of its file: models/delivery/2/model.onnx is version 2 of `delivery`, and so
 * is delivery-v2.onnx. A file without a version has ''.
 */
export function parseModelPath(path: string): { model: string; version: string } {
  const parts = path.split('/').filter((part) => part !== '')
  const name = (parts.pop() ?? '').replace(/\.(onnx|ort)$/i, '')
  const numbered = /^(?<model>.+?)[-_.]v?(?<version>\d+(?:\.\d+)*)$/i.exec(name)?.groups
  if (numbered) return { model: numbered['model']!, version: numbered['version']! }
  if (name !== 'model') return { model: name, version: '' }
  const folder = parts.pop() ?? name
  const version = /^v?(?<version>\d+(?:\.\d+)*)$/i.exec(folder)?.groups?.['version']
  return version === undefined ? { model: folder, version: '' } : { model: parts.pop() ?? name, version }
}
