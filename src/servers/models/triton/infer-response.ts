import type { Tensor } from '../../../contract/inference.ts'
import { concatOrReuse } from '../../../lib/bytes.ts'
import type { ServedResponse } from '../../http/serve.ts'
import { toDatatype, floatText } from '../datatypes.ts'
import { countElements, createTensor } from '../tensors.ts'
import { toBytes } from './binary.ts'
import type { ModelConfig } from './model-config.ts'
import type { Call } from './state.ts'
import { invalid } from './status.ts'

/** The response with a model's outputs: as JSON, with the bytes of those behind it that are wanted as bytes. */
export function inferResponse(
  { id, model, version, binary, classes }: Call,
  { largestBatch }: ModelConfig,
  outputs: Readonly<Record<string, Tensor>>,
): ServedResponse {
  const tails: Uint8Array[] = []
  const written = Object.entries(outputs).map(([name, output]) => {
    const tensor = classes[name] ? classified(output, classes[name], largestBatch > 0) : output
    const head = `"name":${JSON.stringify(name)},"datatype":"${toDatatype(tensor.type)}","shape":[${tensor.shape.join(',')}]`
    if (binary !== 'all' && !binary.includes(name)) return `{${head},"data":[${dataOf(name, tensor).join(',')}]}`
    const bytes = toBytes(tensor)
    tails.push(bytes)
    return `{${head},"parameters":{"binary_data_size":${bytes.length}}}`
  })
  const text = `{${id === '' ? '' : `"id":${JSON.stringify(id)},`}"model_name":${JSON.stringify(model)},"model_version":"${version}","outputs":[${written.join(',')}]}`
  if (tails.length === 0) return { status: 200, type: 'application/json', body: text }
  const head = new TextEncoder().encode(text)
  return {
    status: 200,
    type: 'application/octet-stream',
    body: concatOrReuse([head, ...tails]),
    headers: { 'Inference-Header-Content-Length': String(head.length) },
  }
}

function dataOf(name: string, { type, data }: Tensor): string[] {
  switch (type) {
    case 'string':
      return data.map((text) => JSON.stringify(text))
    case 'float32':
    case 'float64':
      return Array.from(data, floatText)
    case 'float16':
      throw invalid(`sending FP16 data via JSON is not supported. Please use the binary data format for output ${name}`)
    case 'bool':
      return Array.from(data, (value) => String(value === 1))
    default:
      return Array.from(data as ArrayLike<number | bigint>, String)
  }
}

/**
 * The largest values with their places, as `0.750000:3`. Source:
 * https://github.com/triton-inference-server/server/blob/main/docs/protocol/extension_classification.md
 */
function classified({ shape, data }: Tensor, most: number, hasBatch: boolean): Tensor {
  const rows = hasBatch ? shape[0]! : 1
  const each = countElements(shape) / rows
  const count = Math.min(most, each)
  const texts = Array.from({ length: rows }, (_, row) =>
    Array.from({ length: each }, (_, place) => ({ value: Number(data[row * each + place]), place }))
      .sort((a, b) => b.value - a.value)
      .slice(0, count)
      .map(({ value, place }) => `${value.toFixed(6)}:${place}`),
  ).flat()
  return createTensor('string', [...(hasBatch ? [rows] : []), count], texts)
}
