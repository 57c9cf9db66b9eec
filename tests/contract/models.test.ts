import { describe, expect, it } from 'vitest'
import type { Tensor } from '../../src/contract/inference.ts'
import { isModelFact, parseModelPath, sampleTensors } from '../../src/contract/model-events.ts'

const valuesOf = (tensor: Tensor) => sampleTensors({ x: tensor })[0]!.values

describe('[I10] what the log keeps of a run', () => {
  it('has the first 64 values, with numbers as they were written', () => {
    const [sample] = sampleTensors({
      x: { type: 'float32', shape: [100, 2], data: Float32Array.from({ length: 200 }, (_, i) => i + 0.1) },
    })
    expect(sample).toMatchObject({ name: 'x', type: 'float32', shape: [100, 2] })
    expect(sample!.values).toHaveLength(64)
    expect(sample!.values.slice(0, 2)).toEqual([0.1, 1.1])
  })

  it('keeps every bit of a number with 32 bits', () => {
    const data = Float32Array.of(1 / 3, 1e-42, 16_777_217, 3.4028234e38)
    expect(Float32Array.from(valuesOf({ type: 'float32', shape: [4], data }) as number[])).toEqual(data)
  })

  it('is plain JSON for every type of number, for texts, and for what is no number', () => {
    expect(valuesOf({ type: 'int64', shape: [2], data: BigInt64Array.of(5n, -3n) })).toEqual([5, -3])
    expect(valuesOf({ type: 'float64', shape: [3], data: Float64Array.of(NaN, Infinity, 0.1) })).toEqual([
      null,
      null,
      0.1,
    ])
    expect(valuesOf({ type: 'float16', shape: [4], data: Uint16Array.of(0x3c00, 0xc000, 0x0001, 0x7c00) })).toEqual([
      1,
      -2,
      2 ** -24,
      null,
    ])
    expect(valuesOf({ type: 'string', shape: [1], data: ['a'.repeat(200)] })).toEqual(['a'.repeat(100)])
  })

  it('has the probabilities of classes as rows', () => {
    const [sample] = sampleTensors({
      p: { type: 'maps', classes: ['stays', 'goes'], rows: [Float32Array.of(0.9, 0.1), Float32Array.of(0.3, 0.7)] },
    })
    expect(sample).toEqual({ name: 'p', type: 'float32', shape: [2, 2], values: [0.9, 0.1, 0.3, 0.7] })
  })

  it('is checked where a program may have written it', () => {
    const fact = { model: 'eta', version: '2', hash: 'ab', rows: 1, inputs: [], outputs: [], durationMs: 6 }
    expect(isModelFact(fact)).toBe(true)
    expect(isModelFact({ ...fact, seq: 0 })).toBe(false)
    expect(isModelFact({ ...fact, rows: '1' })).toBe(false)
  })
})

it.each([
  ['/models/delivery/2/model.onnx', 'delivery', '2'],
  ['models/delivery/v12/model.onnx', 'delivery', '12'],
  ['delivery-v2.onnx', 'delivery', '2'],
  ['/app/delivery_1.3.onnx', 'delivery', '1.3'],
  ['/app/delivery.onnx', 'delivery', ''],
  ['/app/delivery/model.onnx', 'delivery', ''],
  ['model.onnx', 'model', ''],
  ['model-2.onnx', 'model', '2'],
  ['/1/model.onnx', 'model', '1'],
])('[I10] %s is the model %s, version "%s"', (path, model, version) => {
  expect(parseModelPath(path)).toEqual({ model, version })
})
