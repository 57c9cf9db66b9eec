import { describe, expect, it } from 'vitest'
import { buildRowCells, rowsKept } from '../../../src/views/reducers/index.ts'

const fields = (...names: string[]) => names.map((name) => ({ name, unit: '', about: '', range: null, training: null }))
const tensor = (name: string, shape: number[], values: number[]) => ({ name, type: 'float32', shape, values })
const textOf = (...given: Parameters<typeof buildRowCells>) =>
  buildRowCells(...given).map(({ name, values }) => `${name}=${values}`)

describe('[U37] the values of a prediction', () => {
  const features = tensor('features', [2, 2], [1, 2, 3, 4])

  it("have the names of the card's fields, or of their tensor if the card does not fit", () => {
    expect(textOf(fields('km', 'items'), [features], 1)).toEqual(['km=3', 'items=4'])
    expect(textOf(fields('km', 'items', 'hour'), [features], 0)).toEqual(['features=1,2'])
    expect(textOf([], [features], 1)).toEqual(['features=3,4'])
  })

  it("keep a classifier's label apart from its probabilities", () => {
    const outputs = [tensor('label', [1], [1]), tensor('probabilities', [1, 2], [0.25, 0.75])]
    expect(textOf(fields('buys', 'leaves'), outputs, 0)).toEqual(['label=1', 'buys=0.25', 'leaves=0.75'])
  })

  it('are known for as many rows as the log has kept of every tensor', () => {
    expect(rowsKept(20, [tensor('features', [20, 5], Array(64).fill(0)), tensor('y', [20], Array(20).fill(0))])).toBe(
      12,
    )
  })
})
