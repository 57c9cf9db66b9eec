import { beforeAll, describe, expect, it, vi } from 'vitest'
import {
  ModelError,
  type ModelSession,
  type ModelValue,
  type Tensor,
  type ValueInfo,
} from '../../../src/contract/inference.ts'
import { toFileContent } from '../../../src/contract/files.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { inference, known, modelFile } from './models.ts'

const beside = (name: string): Uint8Array => modelFile(name)
const floats = (rows: readonly number[][]): Tensor => ({
  type: 'float32',
  shape: [rows.length, rows[0]!.length],
  data: new Float32Array(rows.flat()),
})
const told = (values: readonly ValueInfo[]) => values.map(({ name, type, shape }) => [name, type, shape])
const plain = (value: ModelValue): unknown[] =>
  (value.type === 'maps'
    ? value.rows.map((row) => [...row])
    : Array.from(value.data as ArrayLike<unknown>, (one) => (typeof one === 'bigint' ? Number(one) : one))
  ).flat()
const errorOf = (work: () => unknown): [string, string] => {
  try {
    work()
  } catch (error) {
    if (error instanceof ModelError) return [error.code, error.message]
    throw error
  }
  throw new Error('no error')
}

describe('the runtime of models', () => {
  beforeAll(() => inference.ready())

  it.each(Object.keys(known))("[I20] gives what Python's onnxruntime gives: %s", (name) => {
    const session = inference.open(modelFile(`${name}.onnx`), beside)
    const { inputs, outputs, rows, results } = known[name]!
    expect([told(session.inputs), told(session.outputs)]).toEqual([inputs, outputs])
    const found = session.run({ [session.inputs[0]!.name]: floats(rows) }).map(plain)
    for (const [i, result] of results.entries()) {
      for (const [j, expected] of result.flat().entries()) {
        if (typeof expected === 'number') expect(found[i]![j]).toBeCloseTo(expected, 5)
        else expect(found[i]![j]).toBe(expected)
      }
      expect(found[i]).toHaveLength(result.flat().length)
    }
  })

  it('[I20] reads what a model says of itself', () => {
    expect(inference.open(modelFile('scores.onnx')).meta).toEqual({
      producer: 'faultline',
      graph: 'scores',
      domain: '',
      description: 'A test.',
      graphDescription: '',
      version: 3,
      custom: { author: 'a test' },
    })
    expect(inference.open(modelFile('texts.onnx')).meta.version).toBeNull()
  })

  it('[I20] passes texts, and names the classes of a classifier', () => {
    const texts: Tensor = { type: 'string', shape: [3], data: ['', 'früh', '🙂 late'] }
    expect(inference.open(modelFile('texts.onnx')).run({ x: texts })).toEqual([texts])
    const [, odds] = inference.open(modelFile('named.onnx')).run({ X: floats([[0.9, 0.1, 0.1]]) })
    expect(odds).toMatchObject({ type: 'maps', classes: ['late', 'on time'] })
  })

  it('[I21] begins each run anew, even if the model draws random numbers', () => {
    const run = (session: ModelSession) => session.run({ x: floats([[0, 0, 0]]) })
    const session = inference.open(modelFile('noise.onnx'))
    const first = run(session)
    expect(new Set(plain(first[0]!)).size).toBe(3)
    expect(run(session)).toEqual(first)
  })

  it('[I21] gives one session for the same bytes, and keeps many of them', () => {
    const file = modelFile('scores.onnx')
    const session = inference.open(file)
    expect(inference.open(file)).toBe(session)
    expect(inference.open(modelFile('scores.onnx'))).toBe(session)
    const rows = floats(known['scores']!.rows)
    const first = session.run({ x: rows })
    // Each copy has another description, which is the last field.
    const others = Array.from({ length: 40 }, (_, i) => inference.open(new Uint8Array([...file, 0x32, 1, 65 + i])))
    expect(new Set(others.map(({ hash }) => hash)).size).toBe(40)
    for (const other of [...others, session]) expect(other.run({ x: rows })).toEqual(first)
  })

  it('[I11] gives a model with its weights in another file the hash of its card', () => {
    const files = Object.fromEntries(
      ['apart.onnx', 'apart.bin', 'scores.onnx'].map((name) => [`models/${name}`, toFileContent(modelFile(name))]),
    )
    const { lab } = readLab({
      ...files,
      'models/apart.model.yaml': 'predicts: scores',
      'models/scores.model.yaml': 'predicts: scores',
      'models/logo.png': toFileContent(new Uint8Array([0xff, 0])),
      'compose.yaml': 'services: {eta: {build: ., command: uvicorn main:app --host 0.0.0.0 --port 8000}}',
      'main.py': '',
    })
    expect(lab!.models!.map(({ hash }) => hash)).toEqual(
      ['apart.onnx', 'scores.onnx'].map((name) => inference.open(modelFile(name), beside).hash),
    )
  })

  it('reads a copy of a model only once, as a server has it after a checkpoint', () => {
    const [copy, apart, weights] = [modelFile('scores.onnx'), modelFile('apart.onnx'), modelFile('apart.bin')]
    inference.open(modelFile('scores.onnx'))
    const sessions = [inference.open(copy), inference.open(apart, () => weights)]
    const reads = [copy, apart].map((bytes) => vi.spyOn(bytes, 'subarray'))
    expect([inference.open(copy), inference.open(apart, () => weights)]).toEqual(sessions)
    for (const read of reads) expect(read).not.toHaveBeenCalled()
    const others = weights.map((byte) => byte ^ 1)
    expect(inference.open(apart, () => others)).not.toBe(sessions[1])
  })

  it("[I22] fails in onnxruntime's own words", () => {
    const session = inference.open(modelFile('scores.onnx'))
    const row = floats([[1, 2, 3, 4]])
    expect(errorOf(() => session.run({ x: floats([[1, 2, 3]]) }))).toEqual([
      'INVALID_ARGUMENT',
      'Got invalid dimensions for input: x for the following indices\n index: 1 Got: 3 Expected: 4\n Please fix either the inputs/outputs or the model.',
    ])
    expect(errorOf(() => session.run({ x: { ...row, shape: [4] } as Tensor }))).toEqual([
      'INVALID_ARGUMENT',
      'Invalid rank for input: x Got: 1 Expected: 2 Please fix either the inputs/outputs or the model.',
    ])
    expect(errorOf(() => session.run({ x: { type: 'int64', shape: [1, 1], data: new BigInt64Array(1) } }))).toEqual([
      'INVALID_ARGUMENT',
      'Unexpected input data type. Actual: (tensor(int64)) , expected: (tensor(float))',
    ])
    expect(errorOf(() => session.run({ x: row, y: row }))).toEqual(['INVALID_ARGUMENT', 'Invalid input name: y'])
    expect(errorOf(() => session.run({ x: row }, ['q']))).toEqual(['INVALID_ARGUMENT', 'Invalid output name: q'])
    expect(errorOf(() => inference.open(modelFile('apart.onnx')))).toEqual([
      'FAIL',
      'External data path does not exist: "apart.bin". This file has weights of the model: put it beside the model',
    ])
    expect(errorOf(() => inference.open(new TextEncoder().encode('this is no model')))).toEqual([
      'INVALID_PROTOBUF',
      'Failed to load model because protobuf parsing failed.',
    ])
    expect(errorOf(() => inference.open(new Uint8Array()))).toEqual([
      'INVALID_ARGUMENT',
      'No graph was found in the protobuf.',
    ])
    expect(session.run({ x: row })).toHaveLength(1)
  })

  it('[I23] refuses a large model before it reads it', () => {
    expect(errorOf(() => inference.open(new Uint8Array(200 * 1024 ** 2)))).toEqual([
      'FAIL',
      'This model has 200 MB, and a lab runs models of up to 100 MB. Export a smaller one, or quantize it',
    ])
  })

  it('[I23] ends a run that takes too much memory, and runs on', () => {
    const session = inference.open(modelFile('large.onnx'))
    const run = (size: bigint) =>
      session.run({
        x: { type: 'float32', shape: [1], data: new Float32Array([1]) },
        size: { type: 'int64', shape: [1], data: new BigInt64Array([size]) },
      })
    expect(errorOf(() => run(400_000_000n))).toEqual(['RUNTIME_EXCEPTION', expect.stringContaining('bad_alloc')])
    expect(plain(run(1000n)[0]!)).toEqual([1000])
  })

  it('leaves no way to other threads behind', () => {
    expect(globalThis).not.toHaveProperty('Worker')
  })
})
