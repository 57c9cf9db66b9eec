import { describe, expect, it } from 'vitest'
import { MS } from '../../../src/lib/time.ts'
import {
  criticalPath,
  faults,
  outcomeAt,
  ownWork,
  timeline,
  traces,
  explainRootCause,
  workedUntil,
  type Span,
} from '../../../src/views/reducers/index.ts'
import { script } from './events.ts'

type Script = ReturnType<typeof script>
const NOW = Infinity

function lab(): Script {
  const s = script()
  for (const name of ['orders', 'payments', 'stock']) s.start(0, name)
  s.add(0, 'kafka', 'process.start', { service: 'kafka', command: '', ip: '10.0.0.9', generation: 1 })
  return s
}
const run = (s: Script) => traces.apply(traces.create(), s.events)
/** Formats a tree: `GET /orders/7 > (GET /charges, ...)`. */
const told = (spans: readonly Span[]): string[] =>
  spans.map(
    ({ name, to, children }) =>
      `${name || 'connect'} ${to}${children.length > 0 ? ` > ${told(children).join(' + ')}` : ''}`,
  )
const ms = ({ from, to }: { from: number; to: number }) => [from / MS, to / MS]
const why = (s: Script, span: Span, now = s.events.at(-1)!.t) =>
  explainRootCause(span, {
    traces: run(s),
    faults: faults.apply(faults.create(), s.events),
    timeline: timeline.apply(timeline.create(), s.events),
    now,
  })
    .map((sentence) => sentence.map((word) => (typeof word === 'string' ? word : word.text)).join(''))
    .join('. ')

const command = (id: string) => ({
  step: 1,
  command: {
    type: 'http' as const,
    request: {
      id,
      method: 'get',
      url: 'http://orders:8001/orders/7?full=1',
      headers: [] as [string, string][],
      body: '',
    },
  },
})

describe('[U14] the traces of a run', () => {
  it('have each call below the one that caused it, from the connection on', () => {
    const s = lab()
    s.add(1, '', 'command', command('r1'))
    const outer = s.request(2, 3, 'client', 'orders', { request: 'r1' })
    s.add(4, 'orders', 'net.connect', { conn: 2, from: 'orders', to: 'payments', port: 8002 })
    s.add(5, 'orders', 'net.established', { conn: 2, from: 'orders', to: 'payments', port: 8002 })
    const inner = s.request(5, 6, 'orders', 'payments', { method: 'POST', path: '/charges' })
    s.response(9, 10, inner, 'orders', 'payments', 201)
    s.response(12, 13, outer, 'client', 'orders')
    const { roots } = run(s)
    expect(told(roots)).toEqual(['GET /orders/7 orders > POST /charges payments'])
    expect(roots[0]).toMatchObject({ start: 1 * MS, arrived: 3 * MS, answered: 12 * MS, end: 13 * MS, status: 200 })
    expect(roots[0]!.children[0]).toMatchObject({ start: 4 * MS, end: 10 * MS, status: 201 })
  })

  it('show a command that waits, and one that never got anywhere', () => {
    const s = lab()
    s.add(1, '', 'command', command('r1'))
    const waiting = run(s).roots[0]!
    expect(waiting).toMatchObject({ name: 'GET /orders/7?full=1', to: 'orders', end: null })
    expect(outcomeAt(waiting, 5 * MS)).toBe('waiting')
    s.add(9, 'client', 'client.failed', { request: 'r1', error: 'no such host: "order"' })
    expect(run(s).roots).toHaveLength(1)
    expect(run(s).roots[0]).toMatchObject({ end: 9 * MS, error: 'no such host: "order"' })
  })

  it('tell what a caller gave up on from what was refused, and leave out connections that carried nothing', () => {
    const s = lab()
    const outer = s.request(0, 1, 'client', 'orders')
    const to = (conn: number) => ({ conn, from: 'orders', to: 'payments', port: 8002 })
    s.add(2, 'orders', 'net.connect', to(7))
    s.add(802, 'orders', 'net.close', to(7))
    s.add(803, 'orders', 'net.connect', to(8))
    s.add(804, 'orders', 'net.refused', { ...to(8), detail: 'payments is not running' })
    s.add(805, 'orders', 'net.connect', to(9))
    s.add(806, 'orders', 'net.established', to(9))
    s.add(807, 'orders', 'net.close', to(9))
    s.add(808, 'orders', 'net.connect', { ...to(10), to: 'kafka' })
    s.response(900, 901, outer, 'client', 'orders', 503)
    const [root] = run(s).roots
    expect(root!.children.map((child) => outcomeAt(child, NOW))).toEqual(['gave up', 'failed'])
    expect(why(s, root!)).toBe('The call to payments failed: payments is not running')
  })

  it('tell a service\u2019s own work from its waiting, also side by side', () => {
    const s = lab()
    const outer = s.request(0, 1, 'client', 'orders')
    const a = s.request(11, 12, 'orders', 'payments')
    const b = s.request(15, 16, 'orders', 'stock')
    s.response(29, 30, a, 'orders', 'payments')
    s.response(39, 40, b, 'orders', 'stock')
    s.response(50, 51, outer, 'client', 'orders')
    const [root] = run(s).roots
    expect(ownWork(root!, NOW).map(ms)).toEqual([
      [1, 11],
      [40, 50],
    ])
    expect(criticalPath(root!, NOW).map((piece) => [piece.span.to, piece.what, ...ms(piece)])).toEqual([
      ['orders', 'way', 0, 1],
      ['orders', 'work', 1, 15],
      ['stock', 'way', 15, 16],
      ['stock', 'work', 16, 39],
      ['stock', 'way', 39, 40],
      ['orders', 'work', 40, 50],
      ['orders', 'way', 50, 51],
    ])
    expect(why(s, root!)).toBe('orders itself took 24 ms')
  })

  it('blame the fault on the way of the call that took the time', () => {
    const s = lab()
    s.add(0, '', 'fault.arm', {
      id: 'slow',
      spec: { type: 'latency', latency: 3000 },
      scope: { from: 'orders', to: 'payments' },
    })
    s.add(0, '', 'fault.arm', { id: 'other', spec: { type: 'loss', percent: 30 }, scope: { to: 'stock' } })
    const outer = s.request(0, 1, 'client', 'orders')
    const inner = s.request(2, 3002, 'orders', 'payments')
    s.response(3003, 6003, inner, 'orders', 'payments')
    s.response(6004, 6005, outer, 'client', 'orders')
    expect(why(s, run(s).roots[0]!)).toBe(
      'The network between orders and payments took 6 s. The link from orders to payments has had the fault \u201c3 s latency\u201d since 00:00.000',
    )
  })

  it('show a request as it was at an earlier moment', () => {
    const s = lab()
    const outer = s.request(0, 1, 'client', 'orders')
    s.response(50, 51, outer, 'client', 'orders', 500)
    const [root] = run(s).roots
    expect([20, 60].map((t) => outcomeAt(root!, t * MS))).toEqual(['waiting', 'failed'])
    expect(workedUntil(root!, 20 * MS)).toBe(20 * MS)
  })

  it('have a message below the request that sent it, and the calls of its reader below the message', () => {
    const s = lab()
    const message = { system: 'rabbitmq' as const, message: 1, channel: 'orders.created' }
    const outer = s.request(0, 1, 'client', 'orders')
    s.add(2, 'kafka', 'bus.produce', {
      ...message,
      from: 'orders',
      key: null,
      headers: [],
      body: { text: '', size: 0 },
    })
    s.response(3, 4, outer, 'client', 'orders', 202)
    expect(run(s).roots[0]!.children[0]).toMatchObject({ kind: 'message', to: 'kafka', arrived: null })
    s.add(20, 'kafka', 'bus.deliver', { ...message, to: 'stock', queue: 'work', attempt: 1 })
    const call = s.request(22, 23, 'stock', 'payments')
    s.response(24, 25, call, 'stock', 'payments')
    s.add(30, 'kafka', 'bus.ack', { ...message, from: 'stock', queue: 'work', outcome: 'nack' })
    s.add(40, 'kafka', 'bus.deliver', { ...message, to: 'stock', queue: 'work', attempt: 2 })
    const { roots } = run(s)
    expect(told(roots)).toEqual([
      'GET /orders/7 orders > orders.created stock > GET /orders/7 payments + orders.created stock',
    ])
    expect(roots[0]!.children[0]).toMatchObject({ start: 2 * MS, arrived: 20 * MS, end: 30 * MS, error: 'sent back' })
    expect(roots[0]!.children[1]).toMatchObject({ start: 40 * MS, end: null })
  })

  it('[U119] that go through RabbitMQ’s default exchange are named after their queue', () => {
    const s = lab()
    const message = { system: 'rabbitmq' as const, message: 1, channel: '' }
    const body = { text: '', size: 0 }
    s.add(2, 'kafka', 'bus.produce', { ...message, from: 'orders', routing: 'emails', key: null, headers: [], body })
    s.add(20, 'kafka', 'bus.deliver', { ...message, to: 'stock', queue: 'emails', attempt: 1 })
    s.add(30, 'kafka', 'bus.ack', { ...message, from: 'stock', queue: 'emails', outcome: 'ack' })
    expect(run(s).spans.map(({ name }) => name)).toEqual(['emails'])
  })
})
