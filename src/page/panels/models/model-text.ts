import { numberText, type Cell, type DriftBand, type ModelView } from '../../../views/reducers/index.ts'
import type { Meaning } from '../../design/index.ts'

/** The unit of what a model predicts: that of the output which its card compares with the truth, or of its only one. */
export function getPredictionUnit({ versions }: Pick<ModelView, 'versions'>): string {
  const card = versions.findLast((version) => version.card)?.card
  const output =
    card?.outputs.find(({ name }) => name === card.truth?.prediction.value) ??
    (card?.outputs.length === 1 ? card.outputs[0] : undefined)
  return output?.unit ?? ''
}

/** 31.4 min, with three digits that count. */
export const createUnitFormatter =
  (unit: string) =>
  (value: number): string =>
    `${Math.abs(value) >= 1000 ? numberText(Math.round(value)) : Number(value.toPrecision(3))}${unit === '' ? '' : ` ${unit}`}`

/** The values of an input or output, to four significant digits. Whole numbers stay as they are. */
export const cellText = ({ values, size }: Cell): string =>
  [...values.map(valueText), ...(values.length < size ? ['\u2026'] : [])].join(', ')

function valueText(value: Cell['values'][number]): string {
  if (value === null) return 'not finite'
  if (typeof value === 'string' || Number.isInteger(value)) return String(value)
  if (Math.abs(value) < 0.001) return value > 0 ? '<0.001' : value.toExponential(0)
  return String(Number(Math.abs(value) < 1 || Math.abs(value) >= 1000 ? value.toFixed(3) : value.toPrecision(4)))
}

/** A chart needs a line with at least two values. */
export const isDrawable = (lines: readonly { values: readonly (number | null)[] }[]): boolean =>
  lines.some(({ values }) => values.filter((value) => value !== null).length > 1)

export const capitaliseFirst = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1)
export const sentence = (text: string): string => `${capitaliseFirst(text).replace(/\.$/, '')}.`

export const DRIFT_WORDS: Readonly<Record<DriftBand, { meaning: Meaning; word: string }>> = {
  little: { meaning: 'healthy', word: 'small' },
  some: { meaning: 'degraded', word: 'moderate' },
  much: { meaning: 'failed', word: 'large' },
}
