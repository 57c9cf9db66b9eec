import { ModelError, type Inference, type ModelSession, type Tensor } from '../../contract/inference.ts'
import { sampleTensors, type ModelFact } from '../../contract/model-events.ts'
import { msToNs, type Ns } from '../../lib/time.ts'
import type { ServerIo } from '../server.ts'
import { joinPath } from './files.ts'
import { asTensor, sliceRows, countRows, concatRows } from './tensors.ts'

/**
 * A version of a model that a server has loaded. `file`: its content, as it was then, and that of the files beside it
 * to which it refers. `cost`: the modelled time of a call and of each row, in ms.
 */
export interface LoadedModel {
  name: string
  version: string
  file: ModelFile
  cost: { call: number; row: number }
  policy: Policy
}

export interface ModelFile {
  bytes: Uint8Array
  beside: Record<string, Uint8Array>
}

/**
 * How requests share runs of the model. `instances`: how many runs there can be at a time. `most`: the largest batch,
 * in rows or requests, or 1 for none. A batch starts as soon as it has a preferred size or is full, and otherwise when
 * its oldest request has waited for `delay`.
 */
export interface Policy {
  instances: number
  most: number
  unit: 'rows' | 'requests'
  preferred: readonly number[]
  delay: Ns
}

/** A request that a model has to answer. `what`: what the server wants to know again then. */
export interface QueuedInference<T> {
  fd: number
  inputs: Record<string, Tensor>
  outputs: string[]
  what: T
}
interface Waiting<T> extends QueuedInference<T> {
  since: Ns
  rows: number
}

/**
 * The times are of the request: when it came, and when its run began. `batch`: the rows of the whole run. `first`: it
 * is the first request of its run.
 */
export interface CompletedInference<T> {
  asked: QueuedInference<T>
  model: LoadedModel
  result: Result
  rows: number
  since: Ns
  began: Ns
  batch: number
  first: boolean
}
type Result = { outputs: Record<string, Tensor> } | { error: string; code: ModelError['code'] }

/** The requests for each model, by a key of the server's own. All of it is plain data. */
export interface Batches<T> {
  queues: Map<string, Queue<T>>
  next: number
  running: Map<number, { key: string; fact: ModelFact; answered: CompletedInference<T>[] }>
}
interface Queue<T> {
  model: LoadedModel
  waiting: Waiting<T>[]
  running: number
  wake: number | null
}

/** What the server's `timer` is given: `batchDue` wants it. */
export type BatchDue = { ran: number } | { batch: string }

export const newBatches = <T>(): Batches<T> => ({ queues: new Map(), next: 1, running: new Map() })

/** Puts a request into the queue of its model. The answer comes by `batchDue`. */
export function enqueueInference<T>(
  io: ServerIo,
  batches: Batches<T>,
  key: string,
  model: LoadedModel,
  asked: QueuedInference<T>,
): void {
  const queue = batches.queues.get(key) ?? { model, waiting: [], running: 0, wake: null }
  batches.queues.set(key, queue)
  queue.model = model
  queue.waiting.push({ ...asked, since: io.now, rows: Math.max(1, ...Object.values(asked.inputs).map(countRows)) })
  start(io, batches, key)
}

export function batchDue<T>(io: ServerIo, batches: Batches<T>, due: BatchDue): CompletedInference<T>[] {
  if ('batch' in due) {
    const queue = batches.queues.get(due.batch)
    if (queue) {
      queue.wake = null
      start(io, batches, due.batch)
    }
    return []
  }
  const { key, fact, answered } = batches.running.get(due.ran)!
  batches.running.delete(due.ran)
  io.predicted(fact, answered[0]!.asked.fd)
  batches.queues.get(key)!.running--
  start(io, batches, key)
  return answered
}

/** How many requests wait for a model's run to begin. */
export const countPending = <T>(batches: Batches<T>, key: string): number =>
  batches.queues.get(key)?.waiting.length ?? 0

function start<T>(io: ServerIo, batches: Batches<T>, key: string): void {
  const queue = batches.queues.get(key)!
  if (queue.wake !== null) io.cancel(queue.wake)
  queue.wake = null
  while (queue.waiting.length > 0 && queue.running < queue.model.policy.instances) {
    const count = nextBatch(queue, io.now)
    if (count === 0) {
      queue.wake = io.at(queue.waiting[0]!.since + queue.model.policy.delay, { batch: key } satisfies BatchDue)
      return
    }
    run(io, batches, key, queue.waiting.splice(0, count))
  }
  if (queue.waiting.length === 0 && queue.running === 0) batches.queues.delete(key)
}

/** How many of the waiting requests begin now, in one run; 0: a larger batch may still come together. */
function nextBatch<T>({ model: { policy }, waiting }: Queue<T>, now: Ns): number {
  const { most, unit, preferred, delay } = policy
  if (most <= 1) return 1
  const sizeOf = ({ rows }: Waiting<T>): number => (unit === 'rows' ? rows : 1)
  const shape = shapeOf(waiting[0]!)
  let [size, count, best] = [0, 0, 0]
  let isFull = false
  for (const one of waiting) {
    isFull = size + sizeOf(one) > most || shapeOf(one) !== shape
    if (count > 0 && isFull) break
    size += sizeOf(one)
    count++
    if (preferred.includes(size)) best = count
  }
  if (best > 0) return best
  return isFull || size >= most || now >= waiting[0]!.since + delay ? count : 0
}

/** Requests fit in one batch if they differ only in their rows. */
const shapeOf = <T>({ inputs, outputs }: Waiting<T>): string =>
  JSON.stringify([
    Object.entries(inputs)
      .map(([name, { type, shape }]) => [name, type, shape.slice(1)])
      .sort(),
    outputs,
  ])

function run<T>(io: ServerIo, batches: Batches<T>, key: string, batch: Waiting<T>[]): void {
  const { model } = batches.queues.get(key)!
  const rows = batch.reduce((sum, one) => sum + one.rows, 0)
  const { fact, results } = resultsOf(io, model, batch, rows)
  const duration = msToNs(model.cost.call + model.cost.row * rows)
  batches.queues.get(key)!.running++
  const id = batches.next++
  batches.running.set(id, {
    key,
    fact,
    answered: batch.map(({ since, rows: own, ...asked }, i) => ({
      asked,
      model,
      result: results[i]!,
      rows: own,
      since,
      began: io.now,
      batch: rows,
      first: i === 0,
    })),
  })
  io.at(io.now + duration, { ran: id } satisfies BatchDue)
}

/** The results are computed when the run begins, and told when it ends. */
function resultsOf<T>(
  io: ServerIo,
  model: LoadedModel,
  batch: Waiting<T>[],
  rows: number,
): { fact: ModelFact; results: Result[] } {
  const names = Object.keys(batch[0]!.inputs)
  const inputs = Object.fromEntries(names.map((name) => [name, concatRows(batch.map((one) => one.inputs[name]!))]))
  const session = getModelSession(io, model)
  const fact = {
    model: model.name,
    version: model.version,
    hash: session.hash,
    rows,
    durationMs: model.cost.call + model.cost.row * rows,
    inputs: sampleTensors(inputs),
  }
  try {
    const wanted = batch[0]!.outputs.length > 0 ? batch[0]!.outputs : session.outputs.map(({ name }) => name)
    const outputs = Object.fromEntries(session.run(inputs, wanted).map((value, i) => [wanted[i]!, asTensor(value)]))
    return { fact: { ...fact, outputs: sampleTensors(outputs) }, results: split(outputs, batch) }
  } catch (error) {
    if (!(error instanceof ModelError)) throw error
    return {
      fact: { ...fact, outputs: [], error: error.message },
      results: batch.map(() => ({ error: error.message, code: error.code })),
    }
  }
}

/** An output that has no row for each of the input cannot be shared out. The words are TensorFlow Serving's. */
const NOT_BY_ROWS =
  "Batched output tensor's 0th dimension does not equal the sum of the 0th dimension sizes of the input tensors"

function split<T>(outputs: Record<string, Tensor>, batch: Waiting<T>[]): Result[] {
  if (batch.length === 1) return [{ outputs }]
  const all = batch.reduce((sum, { rows }) => sum + rows, 0)
  if (Object.values(outputs).some(({ shape }) => shape[0] !== all))
    return batch.map(() => ({ error: NOT_BY_ROWS, code: 'FAIL' }))
  let next = 0
  return batch.map(({ rows }) => {
    const from = next
    next += rows
    return {
      outputs: Object.fromEntries(
        Object.entries(outputs).map(([name, tensor]) => [name, sliceRows(tensor, from, rows)]),
      ),
    }
  })
}

/** The session of a loaded model. */
export const getModelSession = (
  { inference }: Pick<ServerIo, 'inference'>,
  { file: { bytes, beside } }: Pick<LoadedModel, 'file'>,
): ModelSession => runtimeOf(inference).open(bytes, (name) => beside[name] ?? null)

function runtimeOf(inference: Inference | null): Inference {
  if (!inference) throw new ModelError('FAIL', 'this lab has no runtime for models')
  return inference
}

/** Reads a model, to see whether it can run. Returns null if there is no such file. Throws a ModelError. */
export function openModel(io: ServerIo, path: string): { file: ModelFile; session: ModelSession } | null {
  const bytes = io.bytesAt(path)
  if (!bytes) return null
  const beside: Record<string, Uint8Array> = {}
  const session = runtimeOf(io.inference).open(bytes, (name) => {
    const found = io.bytesAt(joinPath(path, '..', name))
    if (found) beside[name] = found
    return found
  })
  return { file: { bytes, beside }, session }
}
