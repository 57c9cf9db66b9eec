import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { computeMonthlyBill, functionPrices, ledger, monthOfTraffic } from '../../../src/views/cost/index.ts'
import { functionLog, ordered } from './log.ts'

/** AWS's list prices, in US dollars per million. */
const [GB_SECONDS, REQUESTS, SQS] = [16.6667, 0.2, 0.4]
const near = (usd: number) => expect.closeTo(usd, 4) as number

function shownAt(events: readonly LabEvent[], seconds: number) {
  const all = ledger.apply(ledger.create(), ordered(events))
  return {
    price: functionPrices(all, seconds * SECOND)[0]!,
    bill: computeMonthlyBill(all, monthOfTraffic(all, seconds * SECOND)),
  }
}

it('[U35] a million calls cost what the calls so far did, and nothing changes while the lab is idle', () => {
  const { log, run } = functionLog({ cloud: 'aws', memoryMb: 1024 })
  run(100_000, 400, { initMs: 600 })
  run(102_000, 200, { outcome: 'error' })
  const shown = shownAt(log.events, 103)
  expect(shown.price).toMatchObject({
    averageMs: 300,
    calls: {
      count: 2,
      failed: 1,
      perMillion: near(0.3 * GB_SECONDS + REQUESTS),
      withColdStarts: near(0.6 * GB_SECONDS + REQUESTS),
    },
    messages: null,
  })
  expect(shown.bill.rate).toBe(2 / 60)
  expect(shownAt(log.events, 7200)).toEqual(shown)
  expect(shownAt(log.events, 101).price.calls!.count).toBe(1)
  expect(shownAt(log.events, 50).price.calls).toBeNull()
})

it('[U35] provisioned environments cost a whole month, however short the run', () => {
  const { log } = functionLog({ cloud: 'aws', memoryMb: 512, provisioned: 3 })
  const { price, bill } = shownAt(log.events, 2)
  expect(price.provisioned).toBeCloseTo(1.5 * 730 * 3600 * 0.0000041667, 2)
  expect(bill.causes.provisioned).toBe(price.provisioned)
})

it.each([1, 10, 200])('[U35] the %i messages of a batch share the price of its call and of its queue', (count) => {
  const { log, run } = functionLog({ cloud: 'aws', memoryMb: 1024 })
  const record = { body: 'x'.repeat(100), attributes: { ApproximateReceiveCount: '1' }, eventSource: 'aws:sqs' }
  const text = JSON.stringify({ Records: Array.from({ length: count }, () => record) })
  log.request(1000, 1000, 'aws', 'hello', {
    headers: [['X-Faultline-Event-Source', 'jobs']],
    body: { text: text.slice(0, 16 * 1024), size: text.length },
  })
  log.add(1000, 'hello', 'function.request', { id: 'batch', how: 'source', from: 'jobs' })
  run(1000, 500, { id: 'batch' })
  expect(shownAt(log.events, 2).price.messages).toMatchObject({
    count,
    perMillion: near((0.5 * GB_SECONDS + REQUESTS + 2 * SQS) / count),
  })
})
