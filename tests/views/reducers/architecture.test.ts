import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { buildArchitectureDiagram } from '../../../src/views/reducers/architecture.ts'

const drawn = (...events: object[]): string[] =>
  buildArchitectureDiagram(events as LabEvent[])
    .split('\n  ')
    .slice(1)
const start = (process: string, service = process) => ({ kind: 'process.start', process, service })
const call = (from: string, to: string, path: string) => ({ kind: 'http.request', from, to, method: 'GET', path })

it('[D18] draws calls, queries and messages between services, whichever replica took part', () => {
  expect(
    drawn(
      ...[start('shop-1', 'shop'), start('shop-2', 'shop'), start('db'), start('kafka'), start('mail'), start('idle')],
      call('client', 'shop-1', '/orders/1'),
      call('client', 'shop-2', '/orders?page=2'),
      call('shop-1', 'shop-1', '/health'),
      { kind: 'db.connect', client: 'shop-2', process: 'db' },
      { kind: 'net.connect', from: 'mail', to: 'kafka' },
      { kind: 'bus.produce', from: 'shop-1', process: 'kafka', channel: 'sales' },
      { kind: 'bus.deliver', to: 'mail', process: 'kafka', channel: 'sales' },
    ),
  ).toEqual([
    ...['n0(["client"])', 'n1["shop"]', 'n2[("db")]', 'n3["kafka"]', 'n4["mail"]', 'n5["idle"]'],
    ...['n0 -->|"GET /orders"| n1', 'n1 -->|"SQL"| n2', 'n1 -.->|"sales"| n3', 'n3 -.->|"sales"| n4'],
  ])
})

it.each([
  ['/api/v2/orders/7', '/api/v2/orders'],
  ['/v1/traces', '/v1/traces'],
  ['/apiaries/7', '/apiaries'],
  ['/v1', '/v1'],
])('[D18] labels a call to %s as %s', (path, label) => {
  expect(drawn(call('a', 'b', path)).at(-1)).toBe(`n0 -->|"GET ${label}"| n1`)
})

it("[D18] keeps a learner's text inside its label", () => {
  expect(drawn(call('a', 'b', '/"|`\n<')).at(-1)).toBe('n0 -->|"GET /#34;#124;#96;#10;#60;"| n1')
})
