/**
 * The port to the runtime that runs ONNX models. Opening and running a model are ordinary calls that return at once, so
 * a simulated server can answer within its step. The same bytes and inputs give the same results in every browser and
 * in Node.
 */
export interface Inference {
  /** Fetches the runtime, which takes a moment the first time. Until then `open` throws. */
  ready(): Promise<void>
  /**
   * Reads a model. The same bytes give the same session, so this is cheap when repeated. `beside`: returns a file
   * beside the model, because large models keep their weights in files of their own. Throws a ModelError.
   */
  open(model: Uint8Array, beside?: (name: string) => Uint8Array | null): ModelSession
}

export interface ModelSession {
  /** SHA-256 of the model's bytes, followed by those of the files with its weights, in hexadecimal. */
  readonly hash: string
  readonly inputs: readonly ValueInfo[]
  readonly outputs: readonly ValueInfo[]
  readonly meta: ModelMeta
  /** Runs the model and returns the named outputs in their order, or all of them. Throws a ModelError. */
  run(inputs: Readonly<Record<string, Tensor>>, outputs?: readonly string[]): ModelValue[]
}

/** An input or output of a model. */
export interface ValueInfo {
  name: string
  /** As onnxruntime writes it: `tensor(float)`, `seq(map(int64,tensor(float)))`. */
  type: string
  /** The type of the elements; null if the value is no tensor. */
  element: ElementType | null
  /** A number, the name of a dimension whose size may vary, or null if it may vary and has no name. */
  shape: (number | string | null)[]
}

export interface ModelMeta {
  producer: string
  graph: string
  domain: string
  description: string
  graphDescription: string
  /** null if the file names none. */
  version: number | null
  custom: Record<string, string>
}

/** Types of elements, by NumPy's names. `float16` is stored as 16-bit patterns, `bool` as 0 and 1. */
export type ElementType = keyof Elements
export interface Elements {
  float32: Float32Array
  float64: Float64Array
  float16: Uint16Array
  int8: Int8Array
  int16: Int16Array
  int32: Int32Array
  int64: BigInt64Array
  uint8: Uint8Array
  uint16: Uint16Array
  uint32: Uint32Array
  uint64: BigUint64Array
  bool: Uint8Array
  string: string[]
}

/** What a tensor's data is kept in. */
export const ELEMENT_ARRAYS: {
  [T in Exclude<ElementType, 'string'>]: { new (length: number): Elements[T]; new (buffer: ArrayBuffer): Elements[T] }
} = {
  float32: Float32Array,
  float64: Float64Array,
  float16: Uint16Array,
  int8: Int8Array,
  int16: Int16Array,
  int32: Int32Array,
  int64: BigInt64Array,
  uint8: Uint8Array,
  uint16: Uint16Array,
  uint32: Uint32Array,
  uint64: BigUint64Array,
  bool: Uint8Array,
}

/** A tensor. `data` has as many elements as the product of `shape`, the last dimension first. */
export type Tensor = { [T in ElementType]: { type: T; shape: number[]; data: Elements[T] } }[ElementType]

/** What a classifier of scikit-learn returns as its probabilities: for each row, those of all classes. */
export interface ClassProbabilities {
  type: 'maps'
  classes: (string | bigint)[]
  rows: Float32Array[]
}

export type ModelValue = Tensor | ClassProbabilities

/** The codes of onnxruntime's own errors. */
export type ModelErrorCode =
  | 'FAIL'
  | 'INVALID_ARGUMENT'
  | 'NO_SUCHFILE'
  | 'NO_MODEL'
  | 'ENGINE_ERROR'
  | 'RUNTIME_EXCEPTION'
  | 'INVALID_PROTOBUF'
  | 'MODEL_LOADED'
  | 'NOT_IMPLEMENTED'
  | 'INVALID_GRAPH'
  | 'EP_FAIL'

/** An error of the runtime, in onnxruntime's own words. */
export class ModelError extends Error {
  readonly code: ModelErrorCode
  constructor(code: ModelErrorCode, message: string) {
    super(message)
    this.name = 'ModelError'
    this.code = code
  }
}

/**
 * The modelled time that models take, in ms. A run takes `call` and, for each of its rows, `row`. `load` is for loading
 * a model into a service.
 */
export interface InferenceTime {
  call: number
  row: number
  load: number
}
export const INFERENCE_TIME: InferenceTime = { call: 5, row: 1, load: 0 }
