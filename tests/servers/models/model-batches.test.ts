import { expect, it } from 'vitest'
import type { Inference, Tensor } from '../../../src/contract/inference.ts'
import {
  enqueueInference,
  batchDue,
  newBatches,
  type BatchDue,
  type LoadedModel,
} from '../../../src/servers/models/batches.ts'
import type { ServerIo } from '../../../src/servers/server.ts'

const floats = (...data: number[]): Tensor => ({ type: 'float32', shape: [data.length], data: new Float32Array(data) })

/** The results of two requests of one row that share a run, whose output is `output`. */
function shared(output: Tensor) {
  const due: BatchDue[] = []
  const inference = {
    open: () => ({ hash: '', outputs: [{ name: 'y' }], run: () => [output] }),
  } as unknown as Inference
  const io = {
    now: 0,
    inference,
    at: (_t: number, what: BatchDue) => due.push(what),
    cancel: () => {},
    predicted: () => {},
  } as unknown as ServerIo
  const model: LoadedModel = {
    name: 'm',
    version: '1',
    file: { bytes: new Uint8Array(), beside: {} },
    cost: { call: 1, row: 1 },
    policy: { instances: 1, most: 2, unit: 'rows', preferred: [], delay: 1 },
  }
  const batches = newBatches<null>()
  for (const fd of [1, 2])
    enqueueInference(io, batches, 'm', model, { fd, inputs: { x: floats(fd) }, outputs: [], what: null })
  return batchDue(io, batches, due.at(-1)!).map(({ result }) => result)
}

it('[I4] each request of a batch gets its rows of the output', () => {
  expect(shared(floats(5, 6))).toEqual([{ outputs: { y: floats(5) } }, { outputs: { y: floats(6) } }])
})

it.each([[floats(5, 6, 7)], [{ ...floats(5), shape: [] }]])(
  '[I4] an output without a row for each request is an error, not a part of it',
  (output) => {
    expect(shared(output)).toEqual(
      [1, 2].map(() => ({ code: 'FAIL', error: expect.stringContaining('0th dimension') })),
    )
  },
)
