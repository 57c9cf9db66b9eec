import { sha256 } from '@noble/hashes/sha2.js'
import {
  ModelError,
  type Inference,
  type ModelMeta,
  type ModelSession,
  type ModelValue,
  type Tensor,
  type ValueInfo,
} from '../../contract/inference.ts'
import { LIMITS } from '../../contract/limits.ts'
import { toHex } from '../../lib/bytes.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { Malformed } from '../../protocols/protobuf/wire.ts'
import { readModelFile, type ClassMap, type ModelFile } from './model-file.ts'
import { startModule, type Native, type RuntimeFiles } from './module.ts'
import { createSession, describeSession, runSession } from './session.ts'

/** Sessions whose memory is kept. The others are created again when they are next used. */
const OPEN = 16

/** The runtime, whose files are fetched by the first `ready`. */
export function createInference(files: RuntimeFiles): Inference {
  return new OnnxRuntime(files)
}

/** A model as somebody has opened it, with the files beside it that it refers to. */
interface Opened {
  model: Model
  external: ReadonlyMap<string, Uint8Array>
}

class OnnxRuntime implements Inference {
  readonly #files: RuntimeFiles
  #starting: Promise<void> | null = null
  #native: Native | null = null
  /** The models by the hashes of their files, as long as somebody uses them. */
  readonly #models = new Map<string, WeakRef<Model>>()
  readonly #byBytes = new WeakMap<Uint8Array, Opened>()
  /** The handles of open sessions, the one that was used last at the end. */
  readonly #open = new Map<Model, number>()

  constructor(files: RuntimeFiles) {
    this.#files = files
  }

  ready(): Promise<void> {
    this.#starting ??= startModule(this.#files).then(
      (native) => {
        this.#native = native
      },
      (error: unknown) => {
        this.#starting = null
        throw error
      },
    )
    return this.#starting
  }

  open(bytes: Uint8Array, beside: (name: string) => Uint8Array | null = () => null): ModelSession {
    const same = this.#byBytes.get(bytes)
    // The files beside it may have changed.
    if (same?.model.file.external.every((name) => (beside(name) ?? undefined) === same.external.get(name)))
      return same.model
    const file = read(bytes)
    const external = new Map(
      file.external.flatMap((name) => {
        const content = beside(name)
        return content ? [[name, content] as const] : []
      }),
    )
    const missing = file.external.find((name) => !external.has(name))
    if (missing !== undefined)
      throw new ModelError(
        'FAIL',
        `External data path does not exist: "${missing}". This file has weights of the model: put it beside the model`,
      )
    refuseLarge([bytes, ...external.values()].reduce((sum, { length }) => sum + length, 0))
    const hash = sha256.create()
    for (const part of [bytes, ...external.values()]) hash.update(part)
    const key = toHex(hash.digest())
    const model = this.#models.get(key)?.deref() ?? this.#create(key, file, external)
    this.#byBytes.set(bytes, { model, external })
    return model
  }

  #create(key: string, file: ModelFile, external: ReadonlyMap<string, Uint8Array>): Model {
    const native = this.#running()
    const session = this.#guarded(() => createSession(native, file, external))
    const model: Model = new Model(key, file, external, describeSession(native, session, file), (inputs, outputs) =>
      this.#run(model, inputs, outputs),
    )
    this.#models.set(key, new WeakRef(model))
    this.#keep(model, session)
    return model
  }

  #running(): Native {
    if (!this.#native) throw new ModelError('FAIL', 'The runtime of models has not been fetched yet.')
    return this.#native
  }

  /**
   * Runs code of the module. If that fails other than by an error of its own, the module's memory is unusable, and a
   * new module is started.
   */
  #guarded<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      if (error instanceof ModelError) throw error
      this.#native = this.#starting = null
      this.#open.clear()
      void this.ready().catch(() => {})
      throw new ModelError('RUNTIME_EXCEPTION', `The model has ended the runtime: ${getErrorMessage(error)}`)
    }
  }

  #keep(model: Model, session: number): void {
    this.#open.delete(model)
    this.#open.set(model, session)
    const [oldest] = this.#open
    if (this.#open.size > OPEN) this.#close(...oldest!)
  }

  #close(model: Model, session: number): void {
    this.#open.delete(model)
    this.#native!.ort._OrtReleaseSession(session)
  }

  #run(model: Model, inputs: Readonly<Record<string, Tensor>>, outputs: readonly string[]): Tensor[] {
    const native = this.#running()
    return this.#guarded(() => {
      const session = this.#open.get(model) ?? createSession(native, model.file, model.external)
      this.#keep(model, session)
      try {
        return runSession(native, session, inputs, outputs)
      } finally {
        // Its random numbers continue where they were, and the next run has to begin like the first.
        if (model.file.isRandom) this.#close(model, session)
      }
    })
  }
}

function read(bytes: Uint8Array): ModelFile {
  refuseLarge(bytes.length)
  try {
    return readModelFile(bytes)
  } catch (error) {
    // A RangeError means that subgraphs are nested deeply enough to overflow the stack.
    if (error instanceof Malformed || error instanceof RangeError)
      throw new ModelError('INVALID_PROTOBUF', 'Failed to load model because protobuf parsing failed.')
    throw error
  }
}

function refuseLarge(size: number): void {
  if (size > LIMITS.modelBytes) throw new ModelError('FAIL', tooLarge(size))
}

/** Why a model of this size is refused. */
const tooLarge = (size: number): string =>
  `This model has ${Math.ceil(size / 1024 ** 2)} MB, and a lab runs models of up to ${LIMITS.modelBytes / 1024 ** 2} MB. Export a smaller one, or quantize it`

type RunModel = (inputs: Readonly<Record<string, Tensor>>, outputs: readonly string[]) => Tensor[]

class Model implements ModelSession {
  readonly hash: string
  readonly file: ModelFile
  readonly external: ReadonlyMap<string, Uint8Array>
  readonly inputs: readonly ValueInfo[]
  readonly outputs: readonly ValueInfo[]
  readonly #run: RunModel

  constructor(
    hash: string,
    file: ModelFile,
    external: ReadonlyMap<string, Uint8Array>,
    { inputs, outputs }: Pick<ModelSession, 'inputs' | 'outputs'>,
    run: RunModel,
  ) {
    this.hash = hash
    this.file = file
    this.external = external
    this.inputs = inputs
    this.outputs = outputs
    this.#run = run
  }

  get meta(): ModelMeta {
    return this.file.meta
  }

  run(
    inputs: Readonly<Record<string, Tensor>>,
    outputs: readonly string[] = this.outputs.map(({ name }) => name),
  ): ModelValue[] {
    return this.#run(inputs, outputs).map((value, i) => {
      const map = this.file.maps.get(outputs[i]!)
      return map ? rowsOf(value, map) : value
    })
  }
}

function rowsOf(value: Tensor, { classes }: ClassMap): ModelValue {
  const data = value.data as Float32Array
  const width = classes.length
  return {
    type: 'maps',
    classes,
    rows: Array.from({ length: width === 0 ? 0 : data.length / width }, (_, row) =>
      data.slice(row * width, (row + 1) * width),
    ),
  }
}
