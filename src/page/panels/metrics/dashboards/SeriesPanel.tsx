import { useMemo } from 'react'
import { mapAt, coerceText } from '../../../../views/metrics/grafana/json.ts'
import type { Panel } from '../../../../views/metrics/grafana/panel.ts'
import type { TimeRange } from '../../../../views/reducers/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { useColours } from '../../parts/colours.ts'
import { RangeChart } from '../../charts/RangeChart.tsx'
import type { Line } from '../../charts/TimeChart.tsx'
import { thresholdColourToMeaning } from './colours.ts'
import type { PanelSeries } from './use-panel-data.ts'
import { useKeyedMemo } from '../../../shared/use-keyed-memo.ts'

const MEANING_COLOURS = {
  healthy: '--healthy',
  degraded: '--degraded',
  failed: '--failed',
  injected: '--injected',
  other: '--line-strong',
}

interface SeriesProps {
  panel: Panel
  series: readonly PanelSeries[]
  range: TimeRange
  moment: Moment
  height: number
  isTable: boolean
}

/** Series over time, on the times of all queries. */
export function SeriesPanel({ panel, series, range, moment, height, isTable }: SeriesProps) {
  const colours = useColours(MEANING_COLOURS)
  const { times, lines } = useMemo(() => joined(series, panel.isStacked), [series, panel.isStacked])
  const { format, steps, min, max } = series[0]!.field
  const drawn = coerceText(mapAt(panel.defaults, 'custom', 'thresholdsStyle')['mode'], 'off') !== 'off'
  const limits = useKeyedMemo(
    () =>
      drawn
        ? steps
            .filter(({ value }) => Number.isFinite(value))
            .map(({ value, colour }) => ({ value, colour: colours[thresholdColourToMeaning(colour) ?? 'other'] }))
        : [],
    [drawn, panel, colours],
  )
  return (
    <RangeChart
      label={panel.title || 'Time series'}
      isTable={isTable}
      times={times}
      lines={lines}
      range={range}
      moment={moment}
      format={format}
      height={height}
      style={panel.isStacked && panel.style === 'lines' ? 'areas' : panel.style}
      scale={{ min, max }}
      limits={limits}
      hasLegend={
        mapAt(panel.options, 'legend')['showLegend'] !== false &&
        mapAt(panel.options, 'legend')['displayMode'] !== 'hidden'
      }
    />
  )
}

function joined(series: readonly PanelSeries[], isStacked: boolean): { times: number[]; lines: Line[] } {
  const times = [...new Set(series.flatMap(({ times }) => times))].sort((a, b) => a - b)
  const places = new Map(times.map((t, i) => [t, i]))
  const below = times.map(() => 0)
  return {
    times,
    lines: series.map((one) => {
      const values: (number | null)[] = times.map(() => null)
      for (const [i, t] of one.times.entries()) values[places.get(t)!] = one.values[i] ?? null
      const line: Line = { name: one.name, values }
      if (isStacked) line.drawn = values.map((value, i) => (value === null ? null : (below[i]! += value)))
      return line
    }),
  }
}
