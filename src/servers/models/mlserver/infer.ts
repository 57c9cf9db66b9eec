import type { ElementType, Tensor } from '../../../contract/inference.ts'
import { toDatatype, toElementType, floatText } from '../datatypes.ts'
import { fromHalf, countElements, createTensor, toHalf } from '../tensors.ts'
import type { JsonObject } from './settings.ts'
import type { Call } from './state.ts'

interface RequestInput {
  name: string
  shape: (number | string)[]
  datatype: string
  data: unknown
}

/** A request for which NumPy would raise: the server answers with status 500. */
export class Unreadable extends Error {}

/** Reads the inputs as NumPy does. */
export function parseInputTensors(body: JsonObject): Record<string, Tensor> {
  return Object.fromEntries(
    (body['inputs'] as RequestInput[]).map(({ name, shape, datatype, data }) => {
      const element = toElementType(datatype)!
      const values = (Array.isArray(data) ? data.flat(Infinity) : [data]).map((value) => valueOf(value, element))
      const sizes = shape.map(Number)
      const known = countElements(sizes.filter((size) => size !== -1))
      const whole = sizes.map((size) => (size === -1 ? values.length / known : size))
      if (countElements(whole) !== values.length || whole.some((size) => size < 0 || !Number.isInteger(size)))
        throw new Unreadable(`cannot reshape array of size ${values.length} into shape (${sizes.join(',')})`)
      return [name, createTensor(element, whole, values)]
    }),
  )
}

function valueOf(value: unknown, element: ElementType): number | bigint | string | boolean {
  if (element === 'string') return String(value)
  if (element === 'bool') return Boolean(value)
  const number =
    value === null
      ? NaN
      : typeof value === 'boolean'
        ? Number(value)
        : typeof value === 'string' && value.trim() !== ''
          ? Number(value)
          : value
  if (typeof number !== 'number' || (Number.isNaN(number) && value !== null))
    throw new Unreadable(`could not convert string to float: '${String(value)}'`)
  if (/int/.test(element) && !Number.isFinite(number))
    throw new Unreadable(`cannot convert ${String(value)} to integer`)
  if (element === 'int64' || element === 'uint64') return BigInt(Math.trunc(number))
  return element === 'float16' ? toHalf(number) : number
}

/** The response, with the outputs as MLServer's NumPy codec writes them. */
export function responseBody({ id, name, version }: Call, outputs: Readonly<Record<string, Tensor>>): string {
  const written = Object.entries(outputs).map(([output, tensor]) => {
    // A list becomes a column.
    const shape = tensor.shape.length === 1 ? [...tensor.shape, 1] : tensor.shape
    return `{"name":${JSON.stringify(output)},"shape":[${shape.join(',')}],"datatype":"${toDatatype(tensor.type)}","parameters":{"content_type":"np"},"data":[${dataOf(tensor).join(',')}]}`
  })
  return `{"model_name":${JSON.stringify(name)},${version === null ? '' : `"model_version":${JSON.stringify(version)},`}"id":${JSON.stringify(id)},"parameters":{},"outputs":[${written.join(',')}]}`
}

function dataOf({ type, data }: Tensor): string[] {
  const float = (value: number): string => (Number.isFinite(value) ? floatText(value) : 'null')
  switch (type) {
    case 'string':
      return data.map((text) => JSON.stringify(text))
    case 'float32':
    case 'float64':
      return Array.from(data, float)
    case 'float16':
      return Array.from(data, (bits) => float(fromHalf(bits)))
    case 'bool':
      return Array.from(data, (value) => String(value === 1))
    default:
      return Array.from(data as ArrayLike<number | bigint>, String)
  }
}
