import { readSamples, type SampleLabels } from '../../contract/prometheus-samples.ts'
import { Labels } from '../../protocols/promql/labels.ts'
import { isSelected, type Matcher } from '../../protocols/promql/matchers.ts'
import type { Point, Series, SeriesSource } from '../../protocols/promql/series.ts'

/** What one Prometheus has written down, as the log tells it. */
export class RecordedSeries implements SeriesSource {
  readonly #series = new Map<string, { labels: Labels; points: Point[] }>()
  /** By the numbers of the Prometheus, which may begin again with an empty disk. */
  readonly #numbers = new Map<number, Point[]>()

  read(text: string): void {
    readSamples(text, {
      series: (number, labels) => {
        this.#numbers.set(number, this.#pointsOf(labels))
      },
      value: (number, time, value) => {
        this.#numbers.get(number)?.push(value === null ? { time, value: NaN, stale: true } : { time, value })
      },
    })
  }

  select(matchers: readonly Matcher[]): Series[] {
    return [...this.#series.values()].filter(({ labels }) => isSelected(labels, matchers))
  }

  #pointsOf(entries: SampleLabels): Point[] {
    const labels = Labels.of(entries)
    const series = this.#series.get(labels.key) ?? { labels, points: [] }
    this.#series.set(labels.key, series)
    return series.points
  }
}
