import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { TimeRange, TracesView } from '../reducers/index.ts'
import { collectServiceCalls, waitingSince } from './service-calls.ts'
import { computeCallStats } from './service-rates.ts'

export type Column = 'requests' | 'rate' | 'errors' | 'p50' | 'p95' | 'p99'

/** The figures of one service over a range. */
export interface ServiceRow {
  service: string
  values: Record<Column, number | null>
  /** The figures that stand out, each with the reason in words. */
  outliers: Partial<Record<Column, string>>
  /** How many of its callers have been waiting for a long time. */
  waiting: number
}

export interface Order {
  by: Column | 'service'
  descending: boolean
}

/** A request that has had no response for this long is worth a mention. */
const LONG_WAIT = 5 * SECOND

/** A row for each service that has been called. `end`: the end of the log if it is in view, otherwise null. */
export function serviceRows(view: TracesView, range: TimeRange, end: Ns | null): ServiceRow[] {
  const { services } = collectServiceCalls(view)
  const waiting = end === null ? new Map<string, number>() : waitingSince(view, end - LONG_WAIT)
  const rows = [...new Set([...services.map(({ service }) => service), ...waiting.keys()])].map((service) => {
    const calls = services.find((one) => one.service === service)
    const { requests = 0, rate = 0, errors = null, took = null } = calls ? computeCallStats(calls, range) : {}
    const [p50 = null, p95 = null, p99 = null] = took ?? []
    return { service, values: { requests, rate, errors, p50, p95, p99 }, waiting: waiting.get(service) ?? 0 }
  })
  return rows.map((row) => {
    const others = rows.filter((other) => other !== row).map(({ values }) => values)
    return { ...row, outliers: outliersOf(row.values, others) }
  })
}

/** Services with fewer requests are not compared, and shorter durations are never called slow. */
const ENOUGH = 10
const SLOW = 100 * MS

function outliersOf(own: ServiceRow['values'], others: readonly ServiceRow['values'][]): ServiceRow['outliers'] {
  const outliers: ServiceRow['outliers'] = {}
  const peers = own.requests! < ENOUGH ? [] : others.filter(({ requests }) => requests! >= ENOUGH)
  const timesTypical = (column: Column): number =>
    peers.length < 2 ? 0 : own[column]! / peers.map((one) => one[column]!).sort((a, b) => a - b)[peers.length >> 1]!
  if (timesTypical('requests') >= 2)
    outliers.requests = outliers.rate = 'at least twice as many requests as a typical service here'
  if (own.errors! > 0) outliers.errors = 'some requests failed'
  if (own.p50! >= SLOW && timesTypical('p50') >= 5)
    outliers.p50 = 'at least five times as slow as a typical service here'
  for (const column of ['p95', 'p99'] as const)
    if (own[column]! >= Math.max(SLOW, 5 * own.p50!)) outliers[column] = 'at least five times its own median'
  return outliers
}

/** Rows without a value come last in both directions. */
export function sortRows(rows: readonly ServiceRow[], { by, descending }: Order): ServiceRow[] {
  const sign = descending ? -1 : 1
  return rows.toSorted((a, b) => {
    if (by === 'service') return sign * a.service.localeCompare(b.service, 'en')
    const [left, right] = [a.values[by], b.values[by]]
    return left === null || right === null ? Number(left === null) - Number(right === null) : sign * (left - right)
  })
}
