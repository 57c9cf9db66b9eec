import { ModelError, type Elements, type ElementType, type Tensor } from '../../contract/inference.ts'
import { lastError, copyBytesToWasm, copyTextToWasm, readText, type Native } from './module.ts'

type NumberType = Exclude<ElementType, 'string'>
type NumberArray = Elements[NumberType]

/** Each type with its number in onnx.proto, its name in onnxruntime, and the array that holds it. */
const NUMBERS: readonly [
  type: NumberType,
  code: number,
  name: string,
  make: new (buffer: ArrayBuffer) => NumberArray,
][] = [
  ['float32', 1, 'float', Float32Array],
  ['uint8', 2, 'uint8', Uint8Array],
  ['int8', 3, 'int8', Int8Array],
  ['uint16', 4, 'uint16', Uint16Array],
  ['int16', 5, 'int16', Int16Array],
  ['int32', 6, 'int32', Int32Array],
  ['int64', 7, 'int64', BigInt64Array],
  ['bool', 9, 'bool', Uint8Array],
  ['float16', 10, 'float16', Uint16Array],
  ['float64', 11, 'double', Float64Array],
  ['uint32', 12, 'uint32', Uint32Array],
  ['uint64', 13, 'uint64', BigUint64Array],
]
const STRING = 8
const CPU = 1

const codes = new Map<ElementType, number>([
  ...NUMBERS.map(([type, code]) => [type, code] as const),
  ['string', STRING],
])
const types = new Map<number, ElementType>([...codes].map(([type, code]) => [code, type]))
const names = new Map<ElementType, string>([
  ...NUMBERS.map(([type, , name]) => [type, name] as const),
  ['string', 'string'],
])
const arrays = new Map(NUMBERS.map(([type, , , make]) => [type, make]))

export const elementType = (code: number): ElementType | null => types.get(code) ?? null
export const typeName = (element: ElementType): string => `tensor(${names.get(element)!})`

/** Copies a tensor into the module. `allocated` receives what has to be freed after the run. */
export function copyTensorToWasm(native: Native, { type, shape, data }: Tensor, allocated: number[]): number {
  const count = shape.reduce((product, size) => product * size, 1)
  if (data.length !== count)
    throw new ModelError(
      'INVALID_ARGUMENT',
      `The tensor has ${data.length} elements, but its shape [${shape.join(', ')}] needs ${count}.`,
    )
  const keep = (at: number): number => {
    allocated.push(at)
    return at
  }
  const bytes =
    type === 'string' ? bytesOf(new Uint32Array(data.map((text) => keep(copyTextToWasm(native, text))))) : bytesOf(data)
  const [at, dims] = [
    keep(copyBytesToWasm(native, bytes)),
    keep(copyBytesToWasm(native, bytesOf(new Int32Array(shape)))),
  ]
  const tensor = native.ort._OrtCreateTensor(codes.get(type)!, at, bytes.length, dims, shape.length, CPU)
  if (tensor === 0) throw lastError(native)
  return tensor
}

const bytesOf = ({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array =>
  new Uint8Array(buffer, byteOffset, byteLength)

/** Copies a tensor out of the module. */
export function readTensor(native: Native, tensor: number): Tensor {
  const { ort, memory } = native
  const told = ort._malloc(16)
  try {
    if (ort._OrtGetTensorData(tensor, told, told + 4, told + 8, told + 12) !== 0) throw lastError(native)
    const [code, at, dims, rank] = new Uint32Array(memory.buffer, told, 4) as unknown as [
      number,
      number,
      number,
      number,
    ]
    const shape = [...new Int32Array(memory.buffer, dims, rank)]
    ort._OrtFree(dims)
    const count = shape.reduce((product, size) => product * size, 1)
    const type = elementType(code)
    if (type === 'string') {
      // The texts follow one another, and only the last ends with a zero byte.
      const starts = [...new Uint32Array(memory.buffer, at, count)]
      return { type, shape, data: starts.map((start, i) => readText(native, start, starts[i + 1])) }
    }
    const make = type && arrays.get(type)
    if (!make) throw new ModelError('NOT_IMPLEMENTED', `This runtime cannot return elements of type ${code}.`)
    const size = count * (make as unknown as { BYTES_PER_ELEMENT: number }).BYTES_PER_ELEMENT
    const copy = new Uint8Array(size)
    copy.set(new Uint8Array(memory.buffer, at, size))
    return { type, shape, data: new make(copy.buffer) } as Tensor
  } finally {
    ort._free(told)
  }
}
