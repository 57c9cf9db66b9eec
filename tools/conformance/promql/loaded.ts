import { NAME, type Labels } from '../../../src/protocols/promql/labels.ts'
import { isSelected, type Matcher } from '../../../src/protocols/promql/matchers.ts'
import { parseSeriesNotation } from '../../../src/protocols/promql/series-notation.ts'
import type { Point, Series, SeriesSource } from '../../../src/protocols/promql/series.ts'
import type { LoadCommand } from './test-file.ts'

/** A case that reads native histograms, which the lab's PromQL does not support. */
export class NativeHistograms extends Error {}

/** The series that a test file has loaded. */
export class Loaded implements SeriesSource {
  readonly #series = new Map<string, { labels: Labels; points: Point[]; hasHistograms: boolean }>()

  load({ step, series, withHistograms }: LoadCommand): void {
    for (const line of series) {
      const { labels, values } = parseSeriesNotation(line)
      const points = values.flatMap((value, i): Point[] =>
        value === 'stale'
          ? [{ time: i * step, value: NaN, stale: true }]
          : typeof value === 'number'
            ? [{ time: i * step, value }]
            : [],
      )
      this.#add(labels, points, values.includes('histogram'))
      // Also make a native histogram from the buckets of a classic one.
      const name = labels.get(NAME)
      if (withHistograms && name.endsWith('_bucket'))
        this.#add(labels.without(['le']).with([[NAME, name.replace(/_bucket$/, '')]]), [], true)
    }
  }

  select(matchers: readonly Matcher[]): readonly Series[] {
    const found = [...this.#series.values()].filter(({ labels }) => isSelected(labels, matchers))
    if (found.some(({ hasHistograms }) => hasHistograms)) throw new NativeHistograms()
    return found
  }

  #add(labels: Labels, points: readonly Point[], hasHistograms: boolean): void {
    const known = this.#series.get(labels.key)
    const all = new Map([...(known?.points ?? []), ...points].map((point) => [point.time, point]))
    this.#series.set(labels.key, {
      labels,
      points: [...all.values()].sort((a, b) => a.time - b.time),
      hasHistograms: hasHistograms || known?.hasHistograms === true,
    })
  }
}
