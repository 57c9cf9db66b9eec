import { describe, expect, it } from 'vitest'
import { computePeriodBill, ledger, moneyText } from '../../../src/views/cost/index.ts'
import { functionsRun } from '../../page/panels/harness/functions-lab.ts'
import { billAfter, functionLog } from './log.ts'

/** A request of 100 ms, `rate` times a second for a minute, spread over as many environments as it takes. */
function steady(rate: number, memoryMb = 1769, more: { computedMs?: number } = {}) {
  const { log, run } = functionLog({ cloud: 'aws', memoryMb })
  for (let i = 0; i < rate * 60; i++)
    run((i * 1000) / rate, 100, { environment: `hello-${i % Math.ceil(rate / 10)}`, ...more })
  return billAfter(log.events, 60_000)
}

describe('[Q7] the bill', () => {
  it('names what it is for: work, requests, cold starts, retries', () => {
    const { log, run } = functionLog({ cloud: 'aws', memoryMb: 1024 })
    run(1000, 100, { initMs: 300 })
    run(2000, 100, { id: 'event', outcome: 'error' })
    run(62_000, 100, { id: 'event' })
    const { month, free, causes, owners } = billAfter(log.events, 100_000)
    const perMonth = (gbSeconds: number, requests: number) =>
      expect.closeTo((gbSeconds * 0.0000166667 + requests * 0.2e-6) * 26_280, 6) as number
    expect(causes).toEqual({
      compute: perMonth(0.2, 0),
      requests: perMonth(0, 2),
      starts: perMonth(0.3, 0),
      retries: perMonth(0.1, 1),
      provisioned: 0,
      messages: 0,
    })
    expect(owners).toEqual([{ name: 'hello', month: perMonth(0.6, 3), causes }])
    // The free tier covers all of it.
    expect([month, free]).toEqual([0, perMonth(0.6, 3)])
  })

  it('is for a period, up to the moment in view', () => {
    const { log, run } = functionLog({ cloud: 'aws', memoryMb: 1024 })
    for (let i = 0; i < 10; i++) run(i * 1000, 500)
    const at = (ms: number, from = 0) => billAfter(log.events, ms, from)
    expect([at(500).requests, at(5000).requests, at(10_000).requests, at(10_000, 5000).requests]).toEqual([1, 5, 10, 5])
    expect(at(10_000, 5000).spent).toBeCloseTo(at(10_000).spent / 2, 12)
  })

  it('compares with containers that hold the busiest second', () => {
    expect(steady(1).containers).toMatchObject({
      of: [{ instead: 'hello', name: 'Fargate', count: 1, vcpus: 1, gb: 2 }],
      month: expect.closeTo(730 * (0.04048 + 2 * 0.004445), 6) as number,
    })
    expect(steady(100).containers.of[0]).toMatchObject({ count: expect.any(Number) as number })
    expect(steady(100).containers.month).toBeGreaterThan(9 * 730 * 0.04048)
  })

  it('needs fewer containers for what only waits, because one works on many requests meanwhile', () => {
    const [computes, waits, idles] = [
      steady(100),
      steady(100, 1769, { computedMs: 5 }),
      steady(100, 1769, { computedMs: 0 }),
    ]
    expect(waits.month).toBe(computes.month)
    expect(computes.containers.of[0]!.count * computes.containers.of[0]!.vcpus).toBeGreaterThanOrEqual(10)
    for (const { containers } of [waits, idles])
      expect(containers.of).toMatchObject([{ instead: 'hello', count: 1, vcpus: 1 }])
  })

  it('says from which load on containers are cheaper, whatever the load of the run', () => {
    const [few, many] = [steady(1), steady(100)]
    expect(few.month).toBeLessThan(few.containers.month)
    expect(many.month).toBeGreaterThan(many.containers.month)
    expect(few.cheaperFrom).toBeGreaterThan(1)
    expect(many.cheaperFrom).toBeLessThan(100)
    expect(many.cheaperFrom! / few.cheaperFrom!).toBeCloseTo(1, 0)
  })

  it('agrees with the billed duration that the platform reports, and is the same for the same seed', async () => {
    const runs = await Promise.all([functionsRun(20), functionsRun(20)])
    const [bill, again] = runs.map(({ events }) =>
      computePeriodBill(ledger.apply(ledger.create(), events), 0, events.at(-1)!.t),
    )
    const ends = runs[0]!.events.flatMap((event) => (event.kind === 'function.end' ? [event] : []))
    const gbSeconds = ends.reduce((sum, { billedMs, memoryMb }) => sum + (billedMs / 1000) * (memoryMb / 1024), 0)
    expect(ends.length).toBeGreaterThan(600)
    expect(bill!.spent).toBeCloseTo(gbSeconds * 0.0000166667 + ends.length * 0.2e-6, 12)
    expect(again).toEqual(bill)
  })

  it('writes money so that small and large amounts can be read', () => {
    expect([0, 0.00001234, 0.0456, 0.5, 12.345, 99.999, 1234.5].map(moneyText)).toEqual([
      '$0',
      '$0.000012',
      '$0.046',
      '$0.50',
      '$12.35',
      '$100',
      '$1,235',
    ])
  })
})
