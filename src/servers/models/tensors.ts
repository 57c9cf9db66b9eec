import { ELEMENT_ARRAYS, type ElementType, type ModelValue, type Tensor } from '../../contract/inference.ts'

export const countElements = (shape: readonly number[]): number =>
  shape.reduce((size, dimension) => size * dimension, 1)

/** The values must be what an array of this type takes: bigints for 64-bit integers, texts for `string`. */
export function createTensor(
  type: ElementType,
  shape: readonly number[],
  values: ArrayLike<number | bigint | string | boolean>,
): Tensor {
  if (type === 'string') return { type, shape: [...shape], data: Array.from(values, String) }
  const data = new ELEMENT_ARRAYS[type](values.length)
  for (let i = 0; i < values.length; i++) data[i] = values[i] as never
  return { type, shape: [...shape], data } as Tensor
}

/** The number of rows: the size of the first dimension. */
export const countRows = ({ shape }: Pick<Tensor, 'shape'>): number => shape[0] ?? 1

/** One tensor with the rows of all, which have the same type and the same shape but for the rows. */
export function concatRows(tensors: readonly Tensor[]): Tensor {
  const [first, ...others] = tensors
  if (others.length === 0) return first!
  const shape = [tensors.reduce((sum, one) => sum + countRows(one), 0), ...first!.shape.slice(1)]
  if (first!.type === 'string') return { type: 'string', shape, data: tensors.flatMap(({ data }) => data as string[]) }
  const data = new ELEMENT_ARRAYS[first!.type](countElements(shape))
  let at = 0
  for (const one of tensors) {
    data.set(one.data as never, at)
    at += one.data.length
  }
  return { type: first!.type, shape, data } as Tensor
}

export function sliceRows(tensor: Tensor, from: number, rows: number): Tensor {
  const each = countElements(tensor.shape.slice(1))
  return {
    ...tensor,
    shape: [rows, ...tensor.shape.slice(1)],
    data: tensor.data.slice(from * each, (from + rows) * each),
  } as Tensor
}

/** The probabilities of a classifier become a column for each class: no model server has maps. */
export function asTensor(value: ModelValue): Tensor {
  if (value.type !== 'maps') return value
  const data = new Float32Array(value.rows.length * value.classes.length)
  value.rows.forEach((row, i) => data.set(row, i * value.classes.length))
  return { type: 'float32', shape: [value.rows.length, value.classes.length], data }
}

const HALF = new DataView(new ArrayBuffer(4))

export { fromHalf } from '../../contract/model-events.ts'

/** The 16-bit pattern of a number, rounded to the nearest even one. */
export function toHalf(value: number): number {
  HALF.setFloat32(0, value)
  const bits = HALF.getUint32(0)
  const sign = (bits >>> 16) & 0x8000
  if (Number.isNaN(value)) return sign | 0x7e00
  const size = Math.abs(value)
  if (size >= 65_520) return sign | 0x7c00
  const exponent = size < 2 ** -14 ? -14 : Math.floor(Math.log2(size))
  const steps = roundEven(size / 2 ** (exponent - 10))
  return sign | (size < 2 ** -14 ? steps : ((exponent + 15) << 10) + (steps - 1024))
}

function roundEven(value: number): number {
  const whole = Math.floor(value)
  const rest = value - whole
  return rest > 0.5 || (rest === 0.5 && whole % 2 === 1) ? whole + 1 : whole
}
