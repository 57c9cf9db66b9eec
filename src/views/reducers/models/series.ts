import type { ModelField } from '../../../contract/model-card.ts'
import type { Ns } from '../../../lib/time.ts'
import type { TimeRange } from '../buckets.ts'
import { firstAfter } from '../binary-search.ts'
import { DRIFT_VALUES, computePsi } from './drift.ts'
import { extractFieldValues, type ModelView, type Prediction, type VersionView } from './models.ts'

/** A value for each time, or null where there is none. */
export type Series = (number | null)[]

/** The ends of the windows in which values are counted together. */
export const windowEnds = ({ from, to }: TimeRange, window: Ns, end: Ns): Ns[] => {
  const first = Math.floor(from / window) + 1
  const last = Math.ceil(Math.min(to, end) / window)
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => (first + i) * window)
}

/** What falls into each window, by its place. */
function perWindow<T extends { t: Ns }>(items: readonly T[], times: readonly Ns[], window: Ns): T[][] {
  const all = times.map((): T[] => [])
  for (const item of items) all[Math.floor((item.t - (times[0] ?? 0)) / window) + 1]?.push(item)
  return all
}

const meanOf = (values: readonly number[]): number | null =>
  values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length
const numbersOf = (values: readonly unknown[]): number[] => values.filter((value) => typeof value === 'number')

/** By how much a prediction is wrong; for classes 1 if it is the wrong one. null while nobody knows. */
function errorOf({ value, actual }: Pick<Prediction, 'value' | 'actual'>): number | null {
  if (actual === null) return null
  return typeof value === 'number' && typeof actual.value === 'number'
    ? Math.abs(value - actual.value)
    : Number(String(value) !== String(actual.value))
}

/** Whether a model predicts classes: its error is then a share. */
export const hasClasses = ({ predictions }: Pick<ModelView, 'predictions'>): boolean =>
  typeof predictions[0]?.value === 'string'

/**
 * What arrives early is not like the rest: quick deliveries, say. A window counts once it has this part of what is
 * usual.
 */
const ENOUGH = 0.8

export interface Outcomes {
  /** The mean prediction and the mean error of each version, in their order. */
  predicted: Series[]
  errors: Series[]
  /** What happened, on average, to those for which there was a prediction. */
  actual: Series
}

export function computeModelOutcomes({ versions, predictions }: ModelView, times: readonly Ns[], window: Ns): Outcomes {
  const windows = perWindow(predictions, times, window)
  const known = windows.map((all) => all.filter(({ actual }) => actual !== null))
  const usual = Math.max(0, ...windows.map((all, i) => (all.length === 0 ? 0 : known[i]!.length / all.length)))
  const complete = windows.map((all, i) => (known[i]!.length >= ENOUGH * usual * all.length ? known[i]! : []))
  const each = (of: Prediction[][], valueOf: (one: Prediction) => unknown): Series[] =>
    versions.map(({ key }) =>
      of.map((all) => meanOf(numbersOf(all.filter(({ version }) => version === key).map(valueOf)))),
    )
  return {
    predicted: each(windows, ({ value }) => value),
    errors: each(complete, errorOf),
    actual: complete.map((all) =>
      meanOf(numbersOf(all.filter(({ isShadow }) => !isShadow).map(({ actual }) => actual!.value))),
    ),
  }
}

/** The part of the answers that each version gave. */
export function computeVersionShares({ versions }: ModelView, times: readonly Ns[], window: Ns): Series[] {
  const counts = versions.map(({ runs, shadows }) =>
    perWindow(
      runs.filter((run) => !shadows.has(run)),
      times,
      window,
    ).map((all) => all.length),
  )
  return counts.map((own) =>
    own.map((count, i) => {
      const sum = counts.reduce((all, other) => all + other[i]!, 0)
      return sum === 0 ? null : count / sum
    }),
  )
}

/** A value that a version was trained on, as its runs had it. */
export interface DriftField {
  field: ModelField
  values: (number | string)[]
  times: Ns[]
}

/** The inputs and outputs of a version whose training data is known. */
export function listDriftFields({ card, runs }: VersionView): DriftField[] {
  const all = [
    ...(card?.inputs ?? []).map((field) => ({ field, of: 'inputs' as const })),
    ...(card?.outputs ?? []).map((field) => ({ field, of: 'outputs' as const })),
  ]
  return all
    .filter(({ field }) => field.training !== null)
    .map(({ field, of }) => {
      const found: DriftField = { field, values: [], times: [] }
      for (const run of runs) {
        for (const value of extractFieldValues(field, card![of], run[of])) {
          found.values.push(value)
          found.times.push(run.t)
        }
      }
      return found
    })
}

/** How far the latest values at a moment are from the training data; null while there are too few. */
export function driftAt({ field, values, times }: DriftField, t: Ns): number | null {
  const count = firstAfter(times.length, (i) => times[i]!, t)
  return computePsi(field.training!, values.slice(Math.max(0, count - DRIFT_VALUES.most), count))
}

export interface VersionStats {
  share: number | null
  perSecond: number
  durationMs: number | null
  error: number | null
  failed: number
  rows: number
}

/** What a version did in a part of the run, as was known at its end. */
export function computeVersionStats(
  { versions, predictions }: ModelView,
  version: VersionView,
  { from, to }: TimeRange,
): VersionStats {
  const within = ({ t }: { t: Ns }): boolean => t >= from && t <= to
  const runs = version.runs.filter(within)
  const answered = (one: VersionView): number => one.runs.filter((run) => within(run) && !one.shadows.has(run)).length
  const all = versions.reduce((sum, one) => sum + answered(one), 0)
  const durations = runs.map(({ durationMs }) => durationMs).sort((a, b) => a - b)
  const rows = runs.reduce((sum, run) => sum + run.rows, 0)
  const known = predictions.filter(
    (one) => one.version === version.key && within(one) && one.actual !== null && one.actual.t <= to,
  )
  return {
    share: all === 0 ? null : answered(version) / all,
    perSecond: to > from ? rows / ((to - from) / 1e9) : 0,
    durationMs: durations[Math.floor(durations.length / 2)] ?? null,
    error: meanOf(numbersOf(known.map(errorOf))),
    failed: runs.filter(({ error }) => error !== undefined).length,
    rows,
  }
}
