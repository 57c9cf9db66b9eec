import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { requestOf } from './terminal/curl-request.ts'
import { traces } from '../../../src/views/reducers/index.ts'
import { pairSpans } from '../../../src/page/panels/traces/compare.ts'
import { toCurlCommand } from '../../../src/page/panels/traces/curl.ts'
import { fitAxisRange, buildTraceRows } from '../../../src/page/panels/traces/rows.ts'
import { listParticipants, listSequenceSteps } from '../../../src/page/panels/traces/sequence-steps.ts'
import { script } from '../../views/reducers/events.ts'

const ENCODER = new TextEncoder()
const bodyOf = (text: string) => ({ text, size: ENCODER.encode(text).length })

describe('[U15] a request as a curl command', () => {
  const nasty = `it's "quoted" $(id) \`id\` $HOME \\ !! & ; | > x\n* ? ~ \u202e ünï {a,b}`
  it.each([
    ['GET', '/orders/7', '', []],
    [
      'POST',
      '/orders?q=a b&c=[1]{2}',
      nasty,
      [
        ['X-Note', nasty.replace('\n', ' ')],
        ['X-Empty', ''],
      ],
    ],
    ['DELETE', "/orders/it's", '', []],
    ['PUT', '/', '@file', []],
  ] as const)('is one that a shell reads as it was meant: %s %s', (method, path, body, headers) => {
    const line = toCurlCommand({
      method,
      path,
      to: 'orders',
      headers: [
        ['Host', 'orders:8001'],
        ['Content-Length', '9'],
        ...headers.map(([name, value]): [string, string] => [name, value]),
      ],
      body: bodyOf(body),
    })
    const words = execFileSync('/bin/sh', ['-c', `set -- ${line}; printf '%s\\0' "$@"`])
      .toString()
      .split('\0')
      .slice(0, -1)
    expect(words[0]).toBe('curl')
    const { http } = requestOf(words.slice(1))
    expect(http).toMatchObject({ method, body })
    expect(decodeURI(http.url).replace(/%5B/g, '[')).toContain(`http://orders:8001${path.slice(0, 9)}`)
    for (const header of headers) expect(http.headers).toContainEqual([...header].map((part) => part.trim()))
  })
})

const s = script()
for (const name of ['orders', 'payments', 'stock']) s.start(0, name)
for (const [start, took] of [
  [0, 10],
  [1000, 300],
] as const) {
  const outer = s.request(start, start + 1, 'client', 'orders', { path: `/orders/${start}` })
  const inner = s.request(start + 2, start + 3, 'orders', 'payments', { path: `/charges/${start}` })
  s.response(start + 2 + took, start + 3 + took, inner, 'orders', 'payments', took > 100 ? 500 : 200)
  if (took > 100)
    s.failed(
      start + took + 20,
      s.request(start + took + 5, start + took + 6, 'orders', 'stock'),
      'orders',
      'stock',
      'the caller closed the connection before the answer',
    )
  s.response(start + took + 30, start + took + 31, outer, 'client', 'orders')
}
const [first, second] = traces.apply(traces.create(), s.events).roots

describe('[U15] two requests side by side', () => {
  it('are paired step by step, whatever ids their paths have', () => {
    const pairs = pairSpans(first!, second!, 10 * SECOND)
    expect(
      pairs.map(({ name, left, right }) =>
        [name, left?.end, right?.end].map((value) => (typeof value === 'number' ? value / MS : value)),
      ),
    ).toEqual([
      ['total', 41, 1331],
      ['payments GET /charges/\u2026', 13, 1303],
      ['stock GET /orders/\u2026', undefined, 1320],
    ])
  })
})

describe('[U15] a sequence diagram', () => {
  it('has an arrow for each request and each response, and none for what nobody sent', () => {
    const steps = listSequenceSteps(second!, 10 * SECOND)
    expect(listParticipants(steps)).toEqual(['client', 'orders', 'payments', 'stock'])
    expect(steps.map(({ from, to, text, isFailed }) => `${from}>${to} ${text}${isFailed ? '!' : ''}`)).toEqual([
      'client>orders GET /orders/1000',
      'orders>payments GET /charges/1000',
      'payments>orders 500!',
      'orders>stock GET /orders/7',
      'orders>orders gave up!',
      'orders>client 200',
    ])
  })

  it('stands as it was at an earlier moment', () =>
    expect(listSequenceSteps(second!, 1050 * MS).map(({ text }) => text)).toEqual([
      'GET /orders/1000',
      'GET /charges/1000',
    ]))
})

describe('[U14] the rows and their axis', () => {
  it('hide what is below a folded request', () => {
    expect(buildTraceRows([first!, second!], new Set(), Infinity)).toHaveLength(5)
    expect(
      buildTraceRows([first!, second!], new Set([second!.id]), Infinity).map(({ depth, isOpen }) => [depth, isOpen]),
    ).toEqual([
      [0, true],
      [1, false],
      [0, false],
    ])
  })

  it('keep their time while it fits, and get more room than they need while they grow', () => {
    const range = fitAxisRange(null, { from: SECOND, to: 2 * SECOND })
    expect(fitAxisRange(range, { from: 1.1 * SECOND, to: 1.9 * SECOND })).toBe(range)
    expect(fitAxisRange(range, { from: SECOND, to: 2.1 * SECOND }).to).toBeGreaterThan(2.4 * SECOND)
    expect(fitAxisRange(range, { from: SECOND, to: 1.1 * SECOND }).to).toBeLessThan(1.2 * SECOND)
  })
})
