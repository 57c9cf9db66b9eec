import { describe, expect, it } from 'vitest'
import {
  createEntryMatcher,
  parseLogFields,
  growingHistogram,
  HISTOGRAM_LEVELS,
  logs,
  readLogFilter,
  findEntryRequest,
  toggleFilterTerm,
  traces,
} from '../../../src/views/reducers/index.ts'
import { script } from './events.ts'

const entriesFrom = (...lines: string[]) => {
  const s = script()
  lines.forEach((line, i) => s.add(i, 'orders', 'stdout', { text: `${line}\n` }))
  return logs.apply(logs.create(), s.events).entries
}
const read = (line: string) => {
  const [{ level, shown, text } = { level: null, shown: '', text: '' }] = entriesFrom(line)
  expect(text).toBe(line)
  return [level, shown]
}

describe('[U21] an entry is read as fields', () => {
  it('from JSON, whatever its names for time, level and message', () => {
    expect(
      read(
        '{"time": "2026-01-01T12:00:00Z", "level": "ERROR", "message": "no card", "order": 7, "user": {"id": "u 1"}, "request_id": null}',
      ),
    ).toEqual(['error', 'no card order=7 user.id="u 1" request_id=null'])
    expect(read('{"event": "paid", "severity": "warn", "ts": 1767225600.5, "tags": ["a", "b"]}')).toEqual([
      'warning',
      'paid tags="[\\"a\\",\\"b\\"]"',
    ])
    expect(read('{"levelno": 40, "time": 0.35}')).toEqual([null, 'levelno=40 time=0.35'])
    expect(read('{"level": 50, "msg": "down"}')).toEqual(['critical', 'down'])
  })

  it('from logfmt, and from the beginnings that Python programs write', () => {
    expect(read('level=info msg="new order" item=cup')).toEqual(['info', 'new order item=cup'])
    expect(read('WARNING:orders.db:slow query: 3 s')).toEqual(['warning', 'slow query: 3 s logger=orders.db'])
    expect(read('INFO:     10.0.0.1:5000 - "GET /health HTTP/1.1" 200 OK')).toEqual([
      'info',
      '10.0.0.1:5000 - "GET /health HTTP/1.1" 200 OK',
    ])
    expect(read('2026-01-01 12:00:00,123 - orders - ERROR - payment failed')).toEqual([
      'error',
      'payment failed logger=orders',
    ])
    expect(read('2026-01-01 12:00:00.123 | DEBUG    | main:pay:7 - paid')).toEqual(['debug', 'main:pay:7 - paid'])
    expect(read('[2026-01-01 12:00:00 +0000] [7] [INFO] Booting')).toEqual(['info', 'Booting'])
  })

  it('and everything else stays as it is', () => {
    for (const line of [
      '',
      'charging 45',
      '{not json}',
      '{"cut": "off',
      'x=1 and more',
      '{}',
      '[1, 2]',
      'INFORMATION',
      'see ERROR:x',
    ])
      expect(read(line)).toEqual([null, line])
    expect(read('Error: no such order')).toEqual(['error', 'Error: no such order'])
  })

  it('with a traceback below, however long, and without lines that only look like entries', () => {
    const traceback = `Traceback (most recent call last):\n${'  File "/app/main.py", line 5, in pay\n'.repeat(200)}ValueError: no`
    const line = JSON.stringify({ level: 'ERROR', message: 'unexpected error', exception: traceback, request_id: '7f' })
    expect(line.length).toBeGreaterThan(4000)
    expect(read(line)).toEqual(['error', `unexpected error request_id=7f\n${traceback}`])
    expect(read('{"message": "GET /x\\nERROR the shop is on fire"}')).toEqual([
      null,
      'GET /x\\nERROR the shop is on fire',
    ])
  })

  it('also where the text itself has them', () => {
    const [entry] = entriesFrom('INFO: charged (order=7) GET /orders?item=cup&size="a b"')
    expect(parseLogFields(entry!).map(({ name, value }) => `${name}: ${value}`)).toEqual([
      'order: 7',
      'item: cup',
      'size: a b',
    ])
    const [json] = entriesFrom('{"message": "level=info order=1", "order": 2}')
    expect(parseLogFields(json!)).toMatchObject([{ name: 'order', value: '2' }])
  })
})

describe('[U21] the filter', () => {
  const entries = entriesFrom(
    '{"level": "INFO", "message": "request", "status": 201, "ms": 12, "path": "/orders", "request_id": "7f"}',
    '{"level": "ERROR", "message": "request", "status": 500, "ms": 1200, "path": "/orders/M\\u00fcller", "request_id": "8a"}',
    'WARNING:root:Payment failed for 10:30',
    'http://payments:8002 is up',
  )
  const found = (filter: string) => entries.flatMap((entry, i) => ((readLogFilter(filter)?.(entry) ?? true) ? [i] : []))

  it.each([
    ['', [0, 1, 2, 3]],
    ['request_id=7f', [0]],
    ['request_id=7', []],
    ['request_id=7*', [0]],
    ['REQUEST_ID=7F', [0]],
    ['request_id=7f request_id=8a', [0, 1]],
    ['request_id=7f status=500', []],
    ['status!=201', [1]],
    ['-status=201', [1, 2, 3]],
    ['request_id=', [0, 1]],
    ['ms>1000', [1]],
    ['ms>1,000', [1]],
    ['ms<=12', [0]],
    ['ms>1s', [1]],
    ['ms>soon', []],
    ['level=error', [1]],
    ['level>=warning', [1, 2]],
    ['level=warn', [2]],
    ['level!=info', [1, 2]],
    ['message=request', [0, 1]],
    ['service=orders -request', [2, 3]],
    ['logger=root', [2]],
    ['failed PAYMENT', [2]],
    ['"payment failed"', [2]],
    ['"failed payment"', []],
    ['m\u00fcller', [1]],
    ['"request_id"', [0, 1]],
    ['10:30', [2]],
    ['http://payments:8002', [3]],
    ['status:500', [1]],
    ['failed or ms>1000', [1, 2]],
    ['-', []],
    ['>', []],
    ['or', [0, 1, 2, 3]],
  ])('%s', (filter, expected) => expect(found(filter)).toEqual(expected))

  it('takes a value with a click, and gives it back with another', () => {
    expect(toggleFilterTerm('failed', 'request_id', '7f')).toBe('failed request_id=7f')
    expect(toggleFilterTerm('failed request_id=7f', 'request_id', '7f')).toBe('failed')
    expect(toggleFilterTerm('item=cup', 'item', 'cup', '-')).toBe('-item=cup')
    const [entry] = entriesFrom(JSON.stringify({ message: 'm', q: 'a "b" \\ c=d' }))
    const [{ name, value } = { name: '', value: '' }] = parseLogFields(entry!)
    expect(readLogFilter(toggleFilterTerm('', name, value))!(entry!)).toBe(true)
    expect(readLogFilter(toggleFilterTerm('', name, 'a "b"'))!(entry!)).toBe(false)
  })
})

it('[U21] the histogram counts each entry once, however the log grows', () => {
  const s = script()
  const histogram = growingHistogram()
  const state = logs.create()
  for (let i = 0; i < 300; i++) {
    s.add(i * 37, 'orders', 'stdout', { text: `${i % 10 === 0 ? 'ERROR: ' : ''}line ${i}\n` })
    logs.apply(state, s.events, i)
    histogram(state.entries, Math.max(0, i - 3))
  }
  const { width, counts } = histogram(state.entries, 290)
  expect(counts).toEqual(growingHistogram()(state.entries, 300).counts)
  const sums = counts.map((row) => row.reduce((sum, n) => sum + n, 0))
  expect(Object.fromEntries(HISTOGRAM_LEVELS.map((level, i) => [level ?? 'none', sums[i]]))).toEqual({
    critical: 0,
    error: 30,
    warning: 0,
    info: 0,
    debug: 0,
    none: 270,
  })
  expect(counts.at(-1)![1]).toBe(
    state.entries.filter(({ t, level }) => level === null && Math.floor(t / width) === 1).length,
  )
})

describe('[U22] a line leads to its request, and a request to its lines', () => {
  const trace = '4bf92f3577b34da6a3ce929d0e0e4736'
  const s = script()
  s.start(0, 'orders')
  s.start(0, 'payments')
  const outer = s.request(10, 11, 'client', 'orders')
  s.add(12, 'orders', 'stdout', { text: 'charging\nthe card\n' })
  const inner = s.request(13, 14, 'orders', 'payments', {
    headers: [['traceparent', `00-${trace}-00f067aa0ba902b7-01`]],
  })
  s.add(15, 'payments', 'stdout', { text: 'charged\n' })
  s.response(16, 17, inner, 'orders', 'payments')
  s.response(18, 19, outer, 'client', 'orders')
  s.add(500, 'orders', 'stdout', { text: `{"message": "sent later", "otelTraceID": "${trace}"}\nidle\n` })
  const view = traces.apply(traces.create(), s.events)
  const { entries } = logs.apply(logs.create(), s.events)
  const [root] = view.roots

  it('by what the service was working on, or by its trace id', () => {
    expect(
      entries.map((entry) => {
        const request = findEntryRequest(entry, view, s.events)
        return `${entry.shown.split(' ')[0]}: ${request?.to ?? 'none'}`
      }),
    ).toEqual(['charging: orders', 'the: orders', 'charged: payments', 'sent: orders', 'idle: none'])
  })

  it('with those of the requests that it caused', () => {
    const { test } = createEntryMatcher(root!, s.events)
    expect(entries.filter(test).map(({ shown }) => shown.split(' ')[0])).toEqual(['charging', 'the', 'charged', 'sent'])
    expect(entries.filter(createEntryMatcher(root!.children[0]!, s.events).test).map(({ process }) => process)).toEqual(
      ['payments', 'orders'],
    )
  })
})
