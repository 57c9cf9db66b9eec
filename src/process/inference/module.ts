import { ModelError, type ModelErrorCode } from '../../contract/inference.ts'

/** The files of the runtime: onnxruntime-web's build without WebGPU, as published. */
export interface RuntimeFiles {
  bytes(name: string): Promise<Uint8Array<ArrayBuffer>>
  module(name: string): Promise<Record<string, unknown>>
}
export const RUNTIME_WASM = 'onnxruntime/ort-wasm-simd-threaded.wasm'
export const RUNTIME_MODULE = 'onnxruntime/ort-wasm-simd-threaded.mjs'

/** The functions of the Emscripten module that are used here, as of onnxruntime-web 1.30. Pointers have 32 bits. */
interface OrtModule {
  _OrtInit(threads: number, loggingLevel: number): number
  _OrtGetLastError(code: number, message: number): number
  _OrtCreateSessionOptions(
    optimization: number,
    arena: boolean,
    memoryPattern: boolean,
    mode: number,
    profiling: boolean,
    profile: number,
    logId: number,
    severity: number,
    verbosity: number,
    optimizedPath: number,
  ): number
  _OrtReleaseSessionOptions(options: number): number
  _OrtCreateSession(data: number, length: number, options: number): number
  _OrtReleaseSession(session: number): number
  _OrtGetInputOutputCount(session: number, inputs: number, outputs: number): number
  _OrtGetInputOutputMetadata(session: number, index: number, name: number, metadata: number): number
  _OrtFree(pointer: number): number
  _OrtCreateTensor(type: number, data: number, length: number, dims: number, rank: number, location: number): number
  _OrtGetTensorData(tensor: number, type: number, data: number, dims: number, rank: number): number
  _OrtReleaseTensor(tensor: number): number
  _OrtRun(
    session: number,
    inputNames: number,
    inputs: number,
    inputCount: number,
    outputNames: number,
    outputCount: number,
    outputs: number,
    options: number,
  ): number
  _malloc(size: number): number
  _free(pointer: number): void
  mountExternalData(path: string, data: Uint8Array): void
  unmountExternalData(): void
}

type Factory = (settings: object) => Promise<OrtModule>

const PAGE = 65536
/** Bytes of memory for all models together. Beyond that, a model gets no more, as on a machine that has no more. */
const MEMORY = 1024 ** 3
const CODES: readonly ModelErrorCode[] = [
  'FAIL',
  'INVALID_ARGUMENT',
  'NO_SUCHFILE',
  'NO_MODEL',
  'ENGINE_ERROR',
  'RUNTIME_EXCEPTION',
  'INVALID_PROTOBUF',
  'MODEL_LOADED',
  'NOT_IMPLEMENTED',
  'INVALID_GRAPH',
  'EP_FAIL',
]

/** The running WebAssembly module with its memory. */
export interface Native {
  ort: OrtModule
  memory: WebAssembly.Memory
}

/** Starts the module with one thread. Its functions then return at once. */
export async function startModule(files: RuntimeFiles): Promise<Native> {
  const [code, { default: factory }] = await Promise.all([
    files.bytes(RUNTIME_WASM).then((bytes) => WebAssembly.compile(bytes)),
    files.module(RUNTIME_MODULE),
  ])
  const hadWorker = Reflect.getOwnPropertyDescriptor(globalThis, 'Worker')
  let memory: WebAssembly.Memory | null = null
  const ort = await (factory as Factory)({
    numThreads: 1,
    printErr: () => {},
    instantiateWasm(
      imports: WebAssembly.Imports,
      done: (instance: WebAssembly.Instance, module: WebAssembly.Module) => void,
    ) {
      memory = Object.values(imports)
        .flatMap((part) => Object.values(part))
        .find((one) => one instanceof WebAssembly.Memory)!
      bound(memory)
      done(new WebAssembly.Instance(code, imports), code)
      return {}
    },
  })
  // On Node the module makes threads available to everybody, which a learner's program must never reach.
  if (hadWorker) Object.defineProperty(globalThis, 'Worker', hadWorker)
  else Reflect.deleteProperty(globalThis, 'Worker')
  const native = { ort, memory: memory! }
  // Only errors are logged (3). They also reach the caller.
  if (ort._OrtInit(1, 4) !== 0) throw lastError(native)
  return native
}

/** Lets the memory grow only up to the limit. The module then reports that it has no more. */
function bound(memory: WebAssembly.Memory): void {
  Object.defineProperty(memory, 'grow', {
    value(pages: number) {
      if (memory.buffer.byteLength + pages * PAGE > MEMORY)
        throw new RangeError('the models have reached their memory limit')
      return WebAssembly.Memory.prototype.grow.call(memory, pages)
    },
  })
}

/** The error of the last call that failed. */
export function lastError(native: Native): ModelError {
  const at = native.ort._malloc(8)
  native.ort._OrtGetLastError(at, at + 4)
  const [code, message] = new Int32Array(native.memory.buffer, at, 2)
  native.ort._free(at)
  // The text begins with the path on the machine that built the module. Python's package names another.
  return new ModelError(
    CODES[code! - 1] ?? 'FAIL',
    message === 0
      ? ''
      : readText(native, message!).replace(/\/\S*?\/(?=(?:include\/)?onnxruntime\/core\/)/g, '/onnxruntime_src/'),
  )
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** Reads a text that ends at `end` or with a zero byte. */
export function readText({ memory }: Native, at: number, end?: number): string {
  const from = new Uint8Array(memory.buffer, at)
  // The memory is shared, which decoders refuse, so the text is copied.
  return decoder.decode(from.slice(0, end === undefined ? from.indexOf(0) : end - at))
}

/** Copies bytes into the module's memory. Throws if there is no space. */
export function copyBytesToWasm({ ort, memory }: Native, bytes: Uint8Array): number {
  const at = ort._malloc(Math.max(bytes.length, 1))
  if (at === 0) throw new ModelError('RUNTIME_EXCEPTION', 'std::bad_alloc')
  new Uint8Array(memory.buffer).set(bytes, at)
  return at
}

export const copyTextToWasm = (native: Native, text: string): number =>
  copyBytesToWasm(native, encoder.encode(`${text}\0`))
