import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { checkNews, LabAnnouncer } from '../../../src/page/workbench/announcements.ts'

function listener() {
  const news = new LabAnnouncer()
  return (now: number, ...events: object[]): string => {
    for (const event of events) news.read(event as LabEvent)
    return news.take(now)
  }
}
const sent = (id: string) => ({
  kind: 'command',
  command: { type: 'http', request: { id, method: 'GET', url: 'http://orders:8001/orders' } },
})
const response = (request: string | undefined, status: number) => ({ kind: 'http.response', request, status })

it('[U43] a burst is announced once, when its last request has ended; other traffic is not', () => {
  const after = listener()
  expect(after(0, sent('a'), sent('a+1'), sent('a+2'), response('a', 200), response(undefined, 500))).toBe('')
  expect(after(1, response('a+1', 200), { kind: 'client.failed', request: 'a+2', error: 'timed out' })).toBe(
    'GET /orders, 3 times: 2 got status 200, 1 got nothing.',
  )
  expect(after(2, sent('b'), { kind: 'client.failed', request: 'b', error: 'connection refused' })).toBe(
    'No response to GET /orders: connection refused.',
  )
})

it('[U43] a service that crashes in a loop is announced every ten seconds', () => {
  const after = listener()
  const loop = [
    { kind: 'process.exit', process: 'orders', cause: 'crash' },
    { kind: 'process.ready', process: 'orders' },
  ]
  const words = 'orders crashed and restarted.'
  expect([0, 1000, 9000, 10_000].map((now) => after(now, ...loop))).toEqual([words, '', '', words])
})

it('[U43] a flood of news is cut short, and says where the rest is', () => {
  const alerts = [...'ABCDEF'].map((alert) => ({ kind: 'alert.firing', alert }))
  expect(listener()(0, ...alerts)).toMatch(/^Alert firing: A\..* D\. The Events panel has 2 more\.$/)
})

it('[U43] checks that could not run are not announced as a result', () => {
  expect(checkNews({ status: 'blocked', results: [], verdict: null })).toMatch(/^No check result/)
})
