import type { Tensor, ValueInfo } from '../../contract/inference.ts'
import type { ModelFile } from './model-file.ts'
import { lastError, copyBytesToWasm, copyTextToWasm, readText, type Native } from './module.ts'
import { elementType, copyTensorToWasm, readTensor, typeName } from './tensors.ts'

/** All optimisations, as Python's package has them by default. */
const ALL = 99
const FATAL = 4

/** Creates a session of the module and returns its handle. `external`: the files with the model's weights. */
export function createSession(native: Native, { bytes }: ModelFile, external: ReadonlyMap<string, Uint8Array>): number {
  const { ort } = native
  const at = copyBytesToWasm(native, bytes)
  const options = ort._OrtCreateSessionOptions(ALL, true, true, 0, false, 0, 0, FATAL, 0, 0)
  try {
    if (options === 0) throw lastError(native)
    for (const [name, content] of external) ort.mountExternalData(name, content)
    const session = ort._OrtCreateSession(at, bytes.length, options)
    if (session === 0) throw lastError(native)
    return session
  } finally {
    ort.unmountExternalData()
    if (options !== 0) ort._OrtReleaseSessionOptions(options)
    ort._free(at)
  }
}

/** Reads the names, types and shapes of a session's inputs and outputs. */
export function describeSession(
  native: Native,
  session: number,
  { maps }: ModelFile,
): { inputs: ValueInfo[]; outputs: ValueInfo[] } {
  const { ort, memory } = native
  const told = ort._malloc(8)
  try {
    if (ort._OrtGetInputOutputCount(session, told, told + 4) !== 0) throw lastError(native)
    const [inputs, outputs] = new Uint32Array(memory.buffer, told, 2) as unknown as [number, number]
    const all = Array.from({ length: inputs + outputs }, (_, index) => describe(native, session, index, told))
    return {
      inputs: all.slice(0, inputs),
      outputs: all
        .slice(inputs)
        .map((output) =>
          maps.has(output.name)
            ? { name: output.name, type: maps.get(output.name)!.type, element: null, shape: [] }
            : output,
        ),
    }
  } finally {
    ort._free(told)
  }
}

function describe(native: Native, session: number, index: number, told: number): ValueInfo {
  const { ort, memory } = native
  if (ort._OrtGetInputOutputMetadata(session, index, told, told + 4) !== 0) throw lastError(native)
  const [nameAt, info] = new Uint32Array(memory.buffer, told, 2) as unknown as [number, number]
  const name = readText(native, nameAt)
  const [code, rank] = new Uint32Array(memory.buffer, info, 2) as unknown as [number, number]
  // Two lists: the names of the dimensions, 0 for one with a size, and the sizes.
  const dims = code === 0 ? [] : [...new Int32Array(memory.buffer, info + 8, 2 * rank)]
  const shape = dims
    .slice(0, rank)
    .map((symbol, i) =>
      symbol !== 0 ? readText(native, symbol) || null : dims[rank + i]! < 0 ? null : dims[rank + i]!,
    )
  ort._OrtFree(info)
  ort._OrtFree(nameAt)
  const element = elementType(code)
  return { name, type: element ? typeName(element) : 'unknown', element, shape }
}

/** Runs a session and returns the wanted outputs. */
export function runSession(
  native: Native,
  session: number,
  inputs: Readonly<Record<string, Tensor>>,
  outputs: readonly string[],
): Tensor[] {
  const { ort, memory } = native
  const allocated: number[] = [],
    tensors: number[] = []
  const keep = (at: number): number => {
    allocated.push(at)
    return at
  }
  const pointers = (list: readonly number[]): number =>
    keep(copyBytesToWasm(native, new Uint8Array(new Uint32Array(list).buffer)))
  try {
    const names = pointers(Object.keys(inputs).map((name) => keep(copyTextToWasm(native, name))))
    for (const tensor of Object.values(inputs)) tensors.push(copyTensorToWasm(native, tensor, allocated))
    const values = pointers(tensors)
    const wanted = pointers(outputs.map((name) => keep(copyTextToWasm(native, name))))
    const results = pointers(outputs.map(() => 0))
    const failed = ort._OrtRun(session, names, values, tensors.length, wanted, outputs.length, results, 0) !== 0
    const made = [...new Uint32Array(memory.buffer, results, outputs.length)]
    tensors.push(...made.filter((tensor) => tensor !== 0))
    if (failed) throw lastError(native)
    return made.map((tensor) => readTensor(native, tensor))
  } finally {
    for (const tensor of tensors) ort._OrtReleaseTensor(tensor)
    for (const at of allocated) ort._free(at)
  }
}
