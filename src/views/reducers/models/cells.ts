import type { ModelField } from '../../../contract/model-card.ts'
import type { TensorSample } from '../../../contract/model-events.ts'
import { countTensorColumns } from './predictions.ts'

/** What one row of a run has under one name: a field of the model's card, or else a tensor. */
export interface Cell {
  name: string
  values: TensorSample['values']
  /** How many values it has, of which the log may have kept fewer. */
  size: number
}

/**
 * The inputs or outputs of one row of a run. The columns of tensors take the names of the card's fields, but only if
 * they agree in number: a wrong name would be worse than none.
 */
export function buildRowCells(fields: readonly ModelField[], tensors: readonly TensorSample[], row: number): Cell[] {
  const names = fields.map(({ name }) => name).filter((name) => !tensors.some((tensor) => tensor.name === name))
  const others = tensors.filter((tensor) => !fields.some(({ name }) => name === tensor.name))
  const total = others.reduce((sum, tensor) => sum + countTensorColumns(tensor), 0)
  const split =
    total === names.length ? others : others.filter((one) => countTensorColumns(one) === names.length).slice(-1)
  return tensors.flatMap((tensor): Cell[] => {
    const size = countTensorColumns(tensor)
    const values = tensor.values.slice(row * size, (row + 1) * size)
    if (!split.includes(tensor)) return [{ name: tensor.name, values, size }]
    return names.splice(0, size).map((name, i) => ({ name, values: values.slice(i, i + 1), size: 1 }))
  })
}

/** For how many rows of a run the log has all values. The first row counts in any case. */
export const rowsKept = (rows: number, tensors: readonly TensorSample[]): number =>
  Math.max(
    1,
    Math.min(rows, ...tensors.map((one) => Math.floor(one.values.length / Math.max(1, countTensorColumns(one))))),
  )
