import {
  ELEMENT_ARRAYS,
  INFERENCE_TIME,
  ModelError,
  type ElementType,
  type Inference,
  type InferenceTime,
  type ModelSession,
  type ModelValue,
  type Tensor,
} from '../contract/inference.ts'
import { parseModelPath, sampleTensors, type ModelFact } from '../contract/model-events.ts'
import { msToNs, type Ns } from '../lib/time.ts'
import type { EmscriptenModule } from './image.ts'
import { consumeBytesProxy, type BytesProxy } from './key-derivation.ts'

/** A tensor as Python describes it: its elements are the next `bytes` of the data, or for texts `texts`. */
interface Described {
  name: string
  type: ElementType
  shape: number[]
  bytes?: number
  texts?: string[]
}

/** What the process does with a run: it takes `time`, and `log` is told when it ends. */
interface Around {
  charge(time: Ns): void
  log(fact: ModelFact): void
}

interface Opened {
  session: ModelSession
  path: string
}
const encoder = new TextEncoder()

/**
 * The models of one process, for python/faultline/packages/onnxruntime. Its sessions are numbers there, so they still
 * work after a checkpoint has been restored.
 */
export class ProcessModels {
  readonly #inference: Inference
  readonly #module: EmscriptenModule
  readonly #time: InferenceTime
  readonly #around: Around
  #sessions: Opened[] = []
  /** Runs whose time has not passed yet. */
  #running = new Map<number, ModelFact>()
  #last = 0
  /** An answer that waits for Python to make room for it. */
  #answer: Uint8Array = new Uint8Array()

  constructor(inference: Inference, module: EmscriptenModule, time: InferenceTime | undefined, around: Around) {
    this.#inference = inference
    this.#module = module
    this.#time = time ?? INFERENCE_TIME
    this.#around = around
  }

  /** Whether the program has imported onnxruntime, whose state is outside the interpreter. */
  isUsed = false

  ready(): Promise<void> {
    this.isUsed = true
    return this.#inference.ready()
  }

  /**
   * The functions that Python calls. `open` returns JSON. For `run`, which many requests wait for, both sides pass
   * addresses in the interpreter's memory, because a value that is passed itself costs more than running a small model.
   */
  readonly host = Object.freeze({
    /** Opens a model: a file at `path`, or with `given` its content. */
    open: (path: string, given?: BytesProxy): string =>
      this.#telling(() => {
        const session = this.#inference.open(
          given ? consumeBytesProxy(given) : this.#module.FS.readFile(path),
          (name) => this.#beside(path, name),
        )
        const { inputs, outputs, meta } = session
        const time = msToNs(this.#time.load)
        this.#around.charge(time)
        return { session: this.#sessions.push({ session, path }) - 1, inputs, outputs, meta, time }
      }),
    /**
     * Runs a model with the tensors that `inputs` describes, whose elements follow one another at `data`. Writes the
     * answer (see `packed`) to `to` if there is room for it, and returns its length. Otherwise `answer` writes it.
     */
    run: (session: number, inputs: string, data: number, outputs: string, to: number, room: number): number => {
      const tensors = read(JSON.parse(inputs) as Described[], this.#module.HEAPU8, data)
      this.#answer = this.#run(this.#sessions[session]!, tensors, JSON.parse(outputs) as string[])
      if (this.#answer.length <= room) this.host.answer(to)
      return this.#answer.length
    },
    answer: (to: number): void => {
      this.#module.HEAPU8.set(this.#answer, to)
    },
    /** A run's time has passed. */
    ended: (run: number): void => {
      this.#around.log(this.#running.get(run)!)
      this.#running.delete(run)
    },
  })

  /** The state besides the interpreter's memory, for a checkpoint. */
  get sessions(): readonly Opened[] {
    return [...this.#sessions]
  }
  restore(sessions: readonly Opened[]): void {
    this.#sessions = [...sessions]
    this.#running.clear()
  }

  #beside(path: string, name: string): Uint8Array | null {
    const file = path.includes('/') ? `${path.slice(0, path.lastIndexOf('/'))}/${name}` : name
    const { FS } = this.#module
    return FS.analyzePath(file).exists ? FS.readFile(file) : null
  }

  #telling(work: () => object): string {
    try {
      return JSON.stringify(work())
    } catch (error) {
      if (!(error instanceof ModelError)) throw error
      return JSON.stringify({ error: [error.code, error.message] })
    }
  }

  #run({ session, path }: Opened, inputs: Record<string, Tensor>, outputs: string[]): Uint8Array {
    const { model, version } = parseModelPath(path || session.meta.graph)
    const rows = Object.values(inputs)[0]?.shape[0] ?? 1
    const fact = { model, version, hash: session.hash, rows, inputs: sampleTensors(inputs) }
    let values: ModelValue[]
    try {
      values = session.run(inputs, outputs)
    } catch (error) {
      if (!(error instanceof ModelError)) throw error
      this.#around.log({ ...fact, outputs: [], durationMs: 0, error: error.message })
      return packed({ error: [error.code, error.message] }, [])
    }
    const durationMs = this.#time.call + rows * this.#time.row
    // Counted anew whenever nothing runs: Python's memory must not depend on runs from before a checkpoint.
    if (this.#running.size === 0) this.#last = 0
    const run = ++this.#last
    this.#running.set(run, {
      ...fact,
      outputs: sampleTensors(Object.fromEntries(outputs.map((name, i) => [name, values[i]!]))),
      durationMs,
    })
    this.#around.charge(msToNs(durationMs))
    return packed({ run, time: msToNs(durationMs) }, values)
  }
}

function read(described: readonly Described[], memory: Uint8Array, data: number): Record<string, Tensor> {
  let at = data
  return Object.fromEntries(
    described.map(({ name, type, shape, bytes = 0, texts }) => {
      if (type === 'string') return [name, { type, shape, data: texts! }]
      const own = memory.slice(at, (at += bytes))
      return [name, { type, shape, data: new ELEMENT_ARRAYS[type](own.buffer) } as Tensor]
    }),
  )
}

/** The length of a JSON text in four bytes, the text, and the elements of all tensors that it describes. */
function packed(told: object, values: readonly ModelValue[]): Uint8Array {
  const parts: Uint8Array[] = []
  const outputs = values.map((value) => {
    if (value.type === 'string') return { type: value.type, shape: value.shape, texts: value.data }
    const classes =
      value.type === 'maps' ? value.classes.map((name) => (typeof name === 'bigint' ? Number(name) : name)) : undefined
    const data = value.type === 'maps' ? Float32Array.from(value.rows.flatMap((row) => [...row])) : value.data
    parts.push(new Uint8Array(data.buffer, data.byteOffset, data.byteLength))
    return value.type === 'maps'
      ? { type: 'float32', shape: [value.rows.length, classes!.length], bytes: data.byteLength, classes }
      : { type: value.type, shape: value.shape, bytes: data.byteLength }
  })
  const text = encoder.encode(JSON.stringify({ ...told, outputs }))
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 4 + text.length))
  new DataView(whole.buffer).setUint32(0, text.length, true)
  whole.set(text, 4)
  let at = 4 + text.length
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}
