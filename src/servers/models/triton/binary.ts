import type { ElementType, Tensor } from '../../../contract/inference.ts'
import { concatOrReuse } from '../../../lib/bytes.ts'
import { countElements, createTensor } from '../tensors.ts'
import { invalid } from './status.ts'

/**
 * Tensors as bytes, little-endian; a text has its length before it.
 * Source: https://github.com/triton-inference-server/server/blob/main/docs/protocol/extension_binary_data.md
 */
export function fromBytes(element: ElementType, shape: number[], bytes: Uint8Array): Tensor {
  if (element === 'string') return createTensor(element, shape, textsIn(bytes))
  const tensor = createTensor(element, shape, { length: 0 })
  const Kind = tensor.data.constructor as new (buffer: ArrayBuffer) => Tensor['data']
  // The copy begins where an array of this type can begin.
  const data = bytes.length % (tensor.data as Uint8Array).BYTES_PER_ELEMENT === 0 ? new Kind(bytes.slice().buffer) : []
  if (data.length !== countElements(shape))
    throw invalid(`unexpected total byte size ${bytes.length} for an input of the shape [${shape.join(',')}]`)
  return { type: element, shape, data } as Tensor
}

function textsIn(bytes: Uint8Array): string[] {
  const texts: string[] = []
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 <= bytes.length ? at + 4 + view.getUint32(at, true) : Infinity
    if (end > bytes.length) throw invalid('incomplete string data for inference input')
    texts.push(new TextDecoder().decode(bytes.subarray(at + 4, end)))
    at = end
  }
  return texts
}

export function toBytes(tensor: Tensor): Uint8Array {
  if (tensor.type !== 'string')
    return new Uint8Array(tensor.data.buffer as ArrayBuffer, tensor.data.byteOffset, tensor.data.byteLength)
  return concatOrReuse(
    tensor.data.flatMap((text) => {
      const bytes = new TextEncoder().encode(text)
      const length = new Uint8Array(4)
      new DataView(length.buffer).setUint32(0, bytes.length, true)
      return [length, bytes]
    }),
  )
}
