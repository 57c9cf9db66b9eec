import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { Durations } from '../../../src/views/metrics/durations.ts'
import { latestTraffic } from '../../../src/views/metrics/latest-traffic.ts'
import { whyNoValues } from '../../../src/views/metrics/no-values.ts'
import { collectServiceCalls } from '../../../src/views/metrics/service-calls.ts'
import { computeCallStats, computeServiceRates } from '../../../src/views/metrics/service-rates.ts'
import { serviceRows, sortRows } from '../../../src/views/metrics/service-table.ts'
import { traces, type TracesView } from '../../../src/views/reducers/index.ts'
import { script } from '../reducers/events.ts'

const callsByService = (view: TracesView) => collectServiceCalls(view).services

/** Ten requests in the first two seconds: every fourth one fails, the last takes half a second. */
function run() {
  const log = script()
  log.start(0, 'orders-1', 1, 'orders')
  log.add(0, 'prometheus', 'process.start', { service: 'prometheus', command: '', ip: '10.0.0.3', generation: 1 })
  const scrape = log.request(50, 51, 'prometheus', 'orders-1', { path: '/metrics' })
  log.response(55, 60, scrape, 'prometheus', 'orders-1')
  for (let i = 0; i < 10; i++) {
    const [sent, took] = [100 + i * 200, i === 9 ? 500 : 10]
    const exchange = log.request(sent, sent + 1, 'client', 'orders-1')
    log.response(sent + took, sent + took, exchange, 'client', 'orders-1', i % 4 === 3 ? 503 : 200)
  }
  return log
}

it('[U20] counts the requests of a service in each stretch of time, their errors, and how long they took', () => {
  const { events } = run()
  const [orders, ...others] = callsByService(traces.apply(traces.create(), events))
  expect(others).toEqual([])
  expect(computeServiceRates(orders!, { from: 0, to: 3 * SECOND }, SECOND)).toEqual({
    times: [SECOND, 2 * SECOND, 3 * SECOND],
    rate: [5, 4, 1],
    errors: [0.2, 0.25, 0],
    took: [
      [10 * MS, 10 * MS, 500 * MS],
      [10 * MS, 10 * MS, 500 * MS],
      [10 * MS, 10 * MS, 500 * MS],
    ],
  })
  // Where the log ends within a stretch, the last value is that of the time before its end.
  expect(computeServiceRates(orders!, { from: 0, to: 2.4 * SECOND }, SECOND)).toMatchObject({
    times: [SECOND, 2 * SECOND, 2.4 * SECOND],
    rate: [5, 4, 3],
  })
  expect(computeServiceRates(orders!, { from: 3 * SECOND, to: 6 * SECOND }, SECOND)).toMatchObject({
    rate: [0, 0, 0],
    errors: [null, null, null],
  })
})

it('[U20] counts a call that reached nobody to the service that was called, and a host outside by its name', () => {
  const log = run()
  log.add(2500, 'orders-1', 'net.connect', { conn: 90, from: 'orders-1', to: 'payments', port: 8002 })
  log.add(2501, 'orders-1', 'net.refused', {
    conn: 90,
    from: 'orders-1',
    to: 'payments',
    port: 8002,
    detail: 'nothing listens on payments:8002',
  })
  const services = callsByService(traces.apply(traces.create(), log.events))
  expect(services.map(({ service, ended }) => [service, ended.length])).toEqual([
    ['orders', 10],
    ['payments', 1],
  ])
  expect(computeCallStats(services[1]!, { from: 0, to: 3 * SECOND }).errors).toBe(1)
})

it('reads only what has ended since, and gives the same', () => {
  const { events } = run()
  const view = traces.create()
  for (const event of events) callsByService(traces.apply(view, [event]))
  expect(callsByService(view)).toEqual(callsByService(traces.apply(traces.create(), events)))
})

/** The definition, spelled out: the shortest value that at least `percent` of the values do not exceed. */
const percentile = (values: readonly number[], percent: number): number =>
  values.toSorted((a, b) => a - b).find((_, i) => (i + 1) * 100 >= percent * values.length)!

it('[U34] percentiles are exact for any slice, while the list grows', async () => {
  const durations = fc.array(fc.oneof(fc.nat(5), fc.nat(7200 * SECOND)), { minLength: 1, maxLength: 1500, size: 'max' })
  await fc.assert(
    fc.property(fc.array(fc.tuple(durations, fc.nat(), fc.nat()), { minLength: 1, maxLength: 4 }), (steps) => {
      const [list, all] = [new Durations(), [] as number[]]
      for (const [more, a, b] of steps) {
        for (const value of more) list.add(value)
        all.push(...more)
        const from = a % all.length
        const to = from + 1 + (b % (all.length - from))
        const percents = [1, 50, 95, 99, 100]
        expect(list.percentiles(percents, from, to)).toEqual(percents.map((p) => percentile(all.slice(from, to), p)))
      }
    }),
    { seed: 1, numRuns: 40 },
  )
})

it('[U34] asking about a whole run again and again does not sort it again and again', () => {
  const sort = vi.spyOn(Float64Array.prototype, 'sort')
  const [list, count] = [new Durations(), 100_000]
  for (let i = 1; i <= count; i++) {
    list.add((i * 7919) % 1000)
    if (i % 250 === 0) list.percentiles([99], 0, i)
  }
  const sorted = (sort.mock.contexts as Float64Array[]).reduce((sum, { length }) => sum + length, 0)
  sort.mockRestore()
  expect(list.percentiles([50, 99], 0, count)).toEqual([499, 989])
  // Sorting everything at each of the 400 updates would handle 200 times as many values as there are.
  expect(sorted).toBeGreaterThan(count)
  expect(sorted).toBeLessThan(5 * count)
})

/** The traces of requests, each given as its service, when it was sent and how long it took, in ms. */
function viewOf(requests: readonly (readonly [to: string, sent: number, took: number | null, status?: number])[]) {
  const log = script()
  for (const [to, sent, took, status] of requests) {
    const exchange = log.request(sent, sent, 'client', to)
    if (took !== null) log.response(sent + took, sent + took, exchange, 'client', to, status)
  }
  return traces.apply(
    traces.create(),
    log.events.toSorted((a, b) => a.t - b.t),
  )
}

const every = (to: string, gap: number, count: number, took: (i: number) => number, from = 1000) =>
  Array.from({ length: count }, (_, i) => [to, from + i * gap, took(i)] as const)

it('[U34] the latest traffic is the last burst, however long ago, and at most its last minute', () => {
  const calls = collectServiceCalls(
    viewOf([...every('shop', 100, 50, () => 100), ['shop', 30_000, 2], ...every('shop', 500, 400, () => 500, 50_000)]),
  )
  const at = (s: number) => Object.values(latestTraffic(calls, s * SECOND) ?? {}).map((t) => Math.round(t / MS))
  expect(at(1)).toEqual([])
  expect(at(7)).toEqual([1000, 6000])
  expect(at(29)).toEqual([1000, 6000])
  expect(at(40)).toEqual([29_002, 30_002])
  expect(at(7200)).toEqual([190_000, 250_000])
})

it('[U34] the table marks what stands out, counts callers that hang, and sorts rows without a value last', () => {
  const view = viewOf([
    ['early', 10, 5],
    ...every('shop', 100, 20, (i) => (i === 3 ? 2000 : 20)),
    ...every('stock', 100, 20, () => 20),
    ...every('payments', 100, 20, () => 400),
    ...every('history', 25, 80, () => 20),
    ['stock', 1500, 20, 503],
    ['mail', 2000, null],
    ['mail', 9000, null],
  ])
  const rows = serviceRows(view, { from: SECOND, to: 5 * SECOND }, 10 * SECOND)
  expect(Object.fromEntries(rows.map(({ service, outliers }) => [service, Object.keys(outliers).sort()]))).toEqual({
    early: [],
    shop: ['p99'],
    stock: ['errors'],
    payments: ['p50'],
    history: ['rate', 'requests'],
    mail: [],
  })
  expect(rows.find(({ service }) => service === 'shop')!.values).toEqual({
    requests: 20,
    rate: 5,
    errors: 0,
    p50: 20 * MS,
    p95: 20 * MS,
    p99: 2 * SECOND,
  })
  expect(rows.at(-1)).toMatchObject({ service: 'mail', waiting: 1 })
  const order = (descending: boolean) => sortRows(rows, { by: 'p99', descending }).map(({ service }) => service)
  expect(order(true)).toEqual(['shop', 'payments', 'stock', 'history', 'early', 'mail'])
  expect(order(false)).toEqual(['stock', 'history', 'payments', 'shop', 'early', 'mail'])
})

it('[U20] says why a chart would be empty', () => {
  expect(whyNoValues([{ values: [null, NaN, 0] }])).toBeNull()
  expect(whyNoValues([{ values: [null, NaN] }])).toMatch(/^Every value is NaN/)
  expect(whyNoValues([{ values: [Infinity] }])).toMatch(/divide by zero/)
  expect(whyNoValues([])).toMatch(/^Nothing was measured/)
})
