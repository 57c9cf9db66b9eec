import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import {
  extractExceptionLine,
  exchanges,
  logs,
  statusText,
  findResponseTraceback,
  type ProcessView,
} from '../../../src/views/reducers/index.ts'
import { callLines } from '../../../src/page/panels/http/Calls.tsx'
import { summariseBurst } from '../../../src/page/panels/http/burst.ts'
import {
  asSaved,
  findRequestBurst,
  requestOfEvent,
  splitRequestUrl,
} from '../../../src/page/panels/http/shown-request.ts'
import {
  encodedUrl,
  headersText,
  parseHeaders,
  urlProblem,
  withContentType,
} from '../../../src/page/panels/http/headers.ts'
import { getRequestOutcome, sentRequests } from '../../../src/page/panels/http/history.ts'
import { prettyPrintJson } from '../../../src/page/panels/http/pretty-json.ts'
import { whyRefused } from '../../../src/page/panels/http/why-refused.ts'
import { script } from '../../views/reducers/events.ts'

describe('the type of a body', () => {
  it('is JSON where it looks like it and no header says otherwise', () => {
    expect(withContentType([], ' {"item": "pan"}')).toEqual([['content-type', 'application/json']])
    expect(withContentType([], '[1, broken')).toEqual([['content-type', 'application/json']])
    expect(withContentType([['Content-Type', 'text/plain']], '{}')).toEqual([['Content-Type', 'text/plain']])
    expect(withContentType([['x-a', 'b']], 'plain text')).toEqual([['x-a', 'b']])
    expect(withContentType([], '')).toEqual([])
  })
})

describe('headers', () => {
  it('are read as they were written', () => {
    const headers: [string, string][] = [
      ['content-type', 'application/json'],
      ['x-trace', 'a:b'],
    ]
    expect(parseHeaders(headersText(headers))).toEqual({ headers, problem: '' })
  })

  it('name the line that is wrong', () => {
    expect(parseHeaders('accept: */*\n\nbad line').problem).toContain('Line 3')
    expect(parseHeaders('na me: x').problem).toContain('Line 1')
  })
})

it('encodes a typed address only where it has to', () => {
  expect(encodedUrl(' http://api:8001/slug?text=Hello Wörld%21 ')).toBe(
    'http://api:8001/slug?text=Hello%20W%C3%B6rld%21',
  )
})

describe('urlProblem', () => {
  it.each([
    ['http://orders:8001/x', ''],
    ['', 'Enter an address'],
    ['orders/x', 'not a valid URL'],
    ['https://orders', 'http://'],
  ])('%s', (url, says) => {
    if (says === '') expect(urlProblem(url)).toBe('')
    else expect(urlProblem(url)).toContain(says)
  })
})

describe('history', () => {
  const send = (s: ReturnType<typeof script>, ms: number, id: string) =>
    s.add(ms, '', 'command', {
      step: 1,
      command: { type: 'http', request: { id, method: 'GET', url: 'http://orders:8001/', headers: [], body: '' } },
    })
  const outcome = (s: ReturnType<typeof script>) => {
    const [sent] = sentRequests.apply(sentRequests.create(), s.events).list
    return getRequestOutcome(sent!, exchanges.apply(exchanges.create(), s.events))
  }

  it('follows a request to its answer', () => {
    const s = script()
    send(s, 1000, 'r1')
    expect(outcome(s)).toEqual({ kind: 'waiting', since: SECOND })
    const a = s.request(1001, 1002, 'client', 'orders', { request: 'r1' })
    expect(outcome(s).kind).toBe('waiting')
    s.response(1900, 2000, a, 'client', 'orders', 503)
    expect(outcome(s)).toMatchObject({ kind: 'answered', status: 503, took: SECOND })
  })

  it('[U29] groups a burst, and counts its outcomes with the worst first', () => {
    const s = script()
    for (const [ms, id] of [
      [0, 'a'],
      [0, 'b'],
      [1, 'b+1'],
      [9, 'b+2'],
      [9, 'b+3'],
      [20, 'check-1'],
      [20, 'check-2'],
    ] as const)
      send(s, ms, id)
    s.response(30, 31, s.request(21, 22, 'client', 'orders', { request: 'b' }), 'client', 'orders')
    s.response(40, 41, s.request(32, 33, 'client', 'orders', { request: 'b+2' }), 'client', 'orders', 503)
    s.response(50, 51, s.request(42, 43, 'client', 'orders', { request: 'b+3' }), 'client', 'orders')
    const { list } = sentRequests.apply(sentRequests.create(), s.events)
    const burst = findRequestBurst(list, list[2]!)
    expect(burst.map(({ id }) => id)).toEqual(['b', 'b+1', 'b+2', 'b+3'])
    expect(findRequestBurst(list, list[6]!).map(({ id }) => id)).toEqual(['check-1', 'check-2'])
    const { tallies, durations } = summariseBurst(burst, exchanges.apply(exchanges.create(), s.events))
    expect(tallies.map(({ text, requests }) => `${requests.length} ${text}`)).toEqual([
      '1 503 Service Unavailable',
      '2 200 OK',
      '1 waiting',
    ])
    expect(durations).toEqual([31e6, 32e6, 42e6])
    expect(
      requestOfEvent(
        list,
        s.events.findLast(({ kind }) => kind === 'http.request'),
      )?.id,
    ).toBe('b+3')
  })

  it('[U29] names a request after the saved one that it equals', () => {
    const one = { name: 'One', method: 'GET', url: 'http://orders:8001/a?b=1', headers: [], body: '' }
    const saved = [one, { ...one, name: 'Ten', times: 10 }]
    expect([1, 10, 3].map((times) => asSaved({ ...one, times }, saved).name)).toEqual(['One', 'Ten', 'One'])
    expect(asSaved({ ...one, method: 'PUT' }, saved).name).toBe('')
    expect(splitRequestUrl(one.url)).toEqual({ service: 'orders', path: '/a?b=1' })
  })

  it('tells a failure before and after the request had arrived', () => {
    const s = script()
    send(s, 0, 'r1')
    s.add(500, 'client', 'client.failed', { request: 'r1', error: 'connection refused' })
    expect(outcome(s)).toMatchObject({ kind: 'failed', exchange: null, error: 'connection refused', took: SECOND / 2 })
    const other = script()
    send(other, 0, 'r1')
    const a = other.request(1, 2, 'client', 'orders', { request: 'r1' })
    other.failed(1000, a, 'client', 'orders', 'timed out after 1000 ms')
    expect(outcome(other)).toMatchObject({ kind: 'failed', error: 'timed out after 1 s' })
  })
})

describe('the calls of an exchange', () => {
  it('[U118] take as long as in Traces, which includes connecting', () => {
    const s = script()
    const outer = s.request(0, 1, 'client', 'orders')
    const link = { conn: 50, from: 'orders', to: 'payments', port: 8002 }
    s.add(2, 'orders', 'net.connect', link)
    s.add(6002, 'orders', 'net.established', link)
    const inner = s.request(6002, 9002, 'orders', 'payments', { conn: 50 })
    s.response(9002, 12_002, inner, 'orders', 'payments')
    const state = exchanges.apply(exchanges.create(), s.events)
    expect(callLines(state.byId.get(outer)!, state).map(({ took }) => took)).toEqual([12 * SECOND])
  })

  it('are told in order, with those that never connected', () => {
    const s = script()
    const outer = s.request(0, 1, 'client', 'orders')
    s.add(2, 'orders', 'net.connect', { conn: 50, from: 'orders', to: 'payments', port: 8002 })
    s.add(502, 'orders', 'net.close', { conn: 50, from: 'orders', to: 'payments' })
    s.add(505, 'orders', 'http.failed', {
      exchange: 90,
      conn: 3,
      from: 'orders',
      to: 'ledger',
      error: 'the connection was reset; "GET /x" had not arrived',
    })
    const inner = s.request(510, 511, 'orders', 'stock')
    s.response(512, 513, inner, 'orders', 'stock')
    const state = exchanges.apply(exchanges.create(), s.events)
    expect(callLines(state.byId.get(outer)!, state).map(({ to, what, result }) => [to, what, result])).toEqual([
      ['payments', 'connect', 'gave up connecting after 500 ms'],
      ['ledger', 'GET /x', 'did not arrive: the connection was reset'],
      ['stock', 'GET /orders/7', '200 OK'],
    ])
  })
})

describe('the exception behind an error response', () => {
  const traceback = (line: number, exception: string) =>
    `ERROR:    Exception in ASGI application\nTraceback (most recent call last):\n  File "/app/main.py", line ${line}, in list_orders\n${exception}\n`

  it('[U12] is the one that its service printed at that moment', () => {
    const s = script()
    s.start(0, 'orders')
    s.add(1, 'orders', 'stderr', { text: traceback(7, 'KeyError: 1') })
    const [one, two, fine, aborted] = [1, 2, 3, 4].map(() => s.request(10, 11, 'client', 'orders'))
    s.add(12, 'payments', 'stderr', { text: traceback(8, 'KeyError: 2') })
    s.add(12, 'orders', 'stderr', { text: traceback(43, "NameError: name 'ORDER' is not defined") })
    s.response(12, 13, one!, 'client', 'orders', 500)
    s.response(13, 14, fine!, 'client', 'orders', 200)
    s.response(13, 14, aborted!, 'client', 'orders', 503, { fault: 'fault-1' })
    s.response(20, 21, two!, 'client', 'orders', 500)
    s.add(21, 'orders', 'stderr', {
      text: `${traceback(9, 'KeyError: 3')}\nThe above exception was the direct cause of the following exception:\n\n${traceback(10, 'ValueError: 4').split('\n').slice(1).join('\n')}INFO: more\n`,
    })
    const [state, printed] = [exchanges.apply(exchanges.create(), s.events), logs.apply(logs.create(), s.events)]
    const behind = (id: number) => {
      const found = findResponseTraceback(state.byId.get(id)!, printed)
      return found && extractExceptionLine(found.text)
    }
    expect([one, two, fine, aborted].map((id) => behind(id!))).toEqual([
      "NameError: name 'ORDER' is not defined",
      'ValueError: 4',
      null,
      null,
    ])
  })

  it('[U12] is the last of its chain, even if an earlier message has several lines', () => {
    const s = script()
    s.start(0, 'orders')
    const id = s.request(10, 11, 'client', 'orders')
    s.response(12, 13, id, 'client', 'orders', 500)
    const chain = [
      traceback(3, 'UndefinedColumn: no such column\nLINE 1: SELECT pieces\n               ^'),
      'The above exception was the direct cause of the following exception:\n',
      traceback(34, 'ProgrammingError: no such column').replace(/^.*\n/, ''),
    ]
    s.add(12, 'orders', 'stderr', { text: chain.join('\n') + traceback(50, 'KeyError: 1') })
    const exchange = exchanges.apply(exchanges.create(), s.events).byId.get(id)!
    expect(findResponseTraceback(exchange, logs.apply(logs.create(), s.events))!.text).toContain('line 34')
  })
})

describe('pretty', () => {
  it('indents JSON and leaves the rest', () => {
    expect(prettyPrintJson('{"a":1}')).toBe('{"a": 1}')
    expect(prettyPrintJson(`{"loc":["body","item"],"msg":"${'x'.repeat(70)}","ctx":{}}`)).toBe(
      `{\n  "loc": ["body", "item"],\n  "msg": "${'x'.repeat(70)}",\n  "ctx": {}\n}`,
    )
    expect(prettyPrintJson('{broken')).toBe('{broken')
    expect(prettyPrintJson('<b>x</b>')).toBe('<b>x</b>')
    expect(statusText(503)).toBe('503 Service Unavailable')
    expect(statusText(299)).toBe('299')
  })

  it('changes nothing but the white space between tokens', async () => {
    expect(prettyPrintJson('{"2":1.0,"1":12345678901234567890}')).toBe('{"2": 1.0, "1": 12345678901234567890}')
    await fc.assert(
      fc.property(fc.array(fc.jsonValue()), fc.constantFrom(0, 4), (value, indent) => {
        const text = JSON.stringify(value, null, indent)
        expect(JSON.parse(prettyPrintJson(text))).toEqual(JSON.parse(text))
      }),
      { seed: 1 },
    )
  })
})

describe('[U12] why a connection was refused', () => {
  const orders: ProcessView = {
    name: 'orders',
    service: 'orders',
    state: 'ready',
    since: SECOND,
    ip: '',
    port: 8001,
    generation: 1,
    crashes: 0,
    lastCrash: '',
    history: [{ t: SECOND, state: 'ready' }],
    exitCode: null,
    detail: '',
  }
  const at = (t: number, url: string) => ({ t, request: { id: 'r1', method: 'GET', url, headers: [], body: '' } })
  it.each<[string, Partial<ProcessView>, number, string, string]>([
    [
      'still starting',
      { state: 'starting', port: null },
      0,
      'http://orders:8001/',
      'orders is still starting. Send the request again when it is ready.',
    ],
    [
      'ready since',
      {},
      0,
      'http://orders:8001/',
      'orders was not listening yet. It is now, so send the request again.',
    ],
    [
      'up again after a crash',
      {
        history: [
          { t: 1, state: 'ready' },
          { t: 2, state: 'crashed' },
          { t: SECOND, state: 'ready' },
        ],
      },
      3,
      'http://orders:8001/',
      'orders had crashed. It is running again, so send the request again.',
    ],
    [
      'up again after a stop',
      {
        history: [
          { t: 2, state: 'stopped' },
          { t: SECOND, state: 'ready' },
        ],
      },
      3,
      'http://orders:8001/',
      'orders was stopped. It is running again, so send the request again.',
    ],
    [
      'on its way up after a crash',
      { state: 'starting', port: null, history: [{ t: 2, state: 'crashed' }] },
      3,
      'http://orders:8001/',
      'orders had crashed. It is starting again. Send the request again when it is ready.',
    ],
    [
      'up at that time: a fault refused it, though its health has changed since',
      { since: 9 * SECOND },
      2 * SECOND,
      'http://orders:8001/',
      '',
    ],
    ['another port', {}, 0, 'http://orders/', 'orders listens on port 8001.'],
    ['crashed', { state: 'crashed' }, 0, 'http://orders:8001/', 'orders has crashed. Restart it on the map.'],
    ['stopped', { state: 'stopped' }, 0, 'http://orders:8001/', 'orders is stopped. Start it on the map.'],
    ['ready before: a fault refused it', {}, 2 * SECOND, 'http://orders:8001/', ''],
    ['nobody of that name', {}, 0, 'http://stock:8001/', ''],
    ['one of several', { name: 'orders-1' }, 0, 'http://orders:9000/', 'orders listens on port 8001.'],
  ])('%s', (_, process, t, url, says) => {
    expect(whyRefused(at(t, url), 'connection refused', [{ ...orders, ...process }])).toBe(says)
    expect(whyRefused(at(t, url), 'timed out', [{ ...orders, ...process }])).toBe('')
  })
})
