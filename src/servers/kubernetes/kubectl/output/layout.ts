import { SECOND, type Ns } from '../../../../lib/time.ts'
import { toVirtualTime, type Cluster } from '../../state.ts'

/**
 * Aligns cells as Go's text/tabwriter does: a column is as wide as the widest cell among neighbouring lines that have
 * it, and a line's last cell belongs to no column.
 */
export function align(rows: readonly string[][], padding: number, minimum = 0): string {
  const lines = rows.map(() => '')
  for (let column = 0; rows.some((row) => row.length > column + 1); column++) {
    for (let start = 0, end = 0; start < rows.length; start = ++end) {
      let width = minimum
      for (; (rows[end]?.length ?? 0) > column + 1; end++) width = Math.max(width, rows[end]![column]!.length + padding)
      for (let at = start; at < end; at++) lines[at] += rows[at]![column]!.padEnd(width)
    }
  }
  return lines.map((line, at) => `${line}${rows[at]!.at(-1) ?? ''}\n`).join('')
}

export const table = (rows: readonly string[][]): string => align(rows, 3, 6)

/** Source: HumanDuration in apimachinery/pkg/util/duration/duration.go. */
export function humanDuration(ns: Ns): string {
  const seconds = Math.max(0, Math.floor(ns / SECOND))
  const [minutes, hours, days] = [60, 3600, 86_400].map((unit) => Math.floor(seconds / unit)) as [
    number,
    number,
    number,
  ]
  const rest = (count: number, unit: string): string => (count === 0 ? '' : `${count}${unit}`)
  if (seconds < 120) return `${seconds}s`
  if (minutes < 10) return `${minutes}m${rest(seconds % 60, 's')}`
  if (minutes < 180) return `${minutes}m`
  if (hours < 8) return `${hours}h${rest(minutes % 60, 'm')}`
  if (hours < 48) return `${hours}h`
  return days < 8 ? `${days}d${rest(hours % 24, 'h')}` : `${days}d`
}

export const age = (c: Cluster, stamp: string | undefined): string =>
  stamp === undefined ? '<unknown>' : humanDuration(c.host.now - toVirtualTime(c, stamp))
