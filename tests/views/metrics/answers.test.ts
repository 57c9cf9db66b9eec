import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { Metrics } from '../../../src/views/metrics/answers.ts'
import { hasFailed, type Answer, type Question } from '../../../src/views/metrics/questions.ts'
import { extractPrometheusSamples } from '../../../src/views/metrics/prometheus-samples.ts'
import { toRoutePattern, seenRequests } from '../../../src/views/metrics/seen-requests.ts'
import { traces } from '../../../src/views/reducers/index.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { events, get, makeWorld, str, text, type Script } from '../../kernel/fake-process.ts'
import { http } from '../../kernel/scripts.ts'
import { script } from '../reducers/events.ts'

/** Answers each request, and says of how many at `/metrics`. */
const shop: Script<{ count: number }> = {
  memory: () => ({ count: 0 }),
  step({ memory, inputs, out }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8001 })
      else if (input.kind === 'eof') out({ kind: 'close', fd: input.fd })
      else if (input.kind === 'data') {
        const isScrape = str(input.bytes).startsWith('GET /metrics')
        if (!isScrape) memory.count++
        const odd = memory.count < 3 ? 'odd{path="/\\"a b\\""} NaN\n' : ''
        out({
          kind: 'send',
          fd: input.fd,
          bytes: text(
            http(
              200,
              isScrape
                ? `requests_total ${memory.count}\n${odd}took_seconds_bucket{le="0.1"} ${memory.count}\ntook_seconds_bucket{le="+Inf"} ${memory.count * 2}\n`
                : 'ok',
              'content-type: text/plain\r\n',
            ),
          ),
        })
      }
    }
  },
}

const FILES = {
  'compose.yaml': `services:
  orders: {build: ./orders, command: uvicorn main:app --host 0.0.0.0 --port 8001}
  prometheus: {image: "prom/prometheus:v3.1.0", volumes: ["./prometheus.yml:/etc/prometheus/prometheus.yml"]}
`,
  'orders/main.py': '',
  'prometheus.yml':
    'global: {scrape_interval: 5s}\nscrape_configs: [{job_name: shop, static_configs: [{targets: ["orders:8001"]}]}]\n',
}

describe('[U20] metrics out of a log', () => {
  it("are those that the lab's Prometheus answers with", async () => {
    const { lab } = readLab(FILES)
    const world = makeWorld({ scripts: { orders: shop }, lab: lab!, files: FILES })
    await world.boot()
    for (let i = 1; i <= 6; i++) {
      await world.runUntil(i * 7 * SECOND)
      world.apply(get(`http://orders:8001/orders/${i}`))
    }
    await world.runUntil(61 * SECOND)
    const start = events(world, 'run.start')[0]!.epoch / 1000
    const metrics = new Metrics()
    metrics.take({ epoch: start * 1000, samples: extractPrometheusSamples(world.log.events), requests: [] })
    const expressions = [
      'up',
      'requests_total',
      'rate(requests_total[20s])',
      'odd',
      'sum by (job) (increase(requests_total[1m]))',
      'histogram_quantile(0.9, rate(took_seconds_bucket[30s]))',
      'count_over_time(odd[1m])',
      'scrape_samples_scraped > 3',
    ]
    for (const expression of expressions) {
      const command = get(
        `http://prometheus:9090/api/v1/query_range?query=${encodeURIComponent(expression)}&start=${start}&end=${start + 60}&step=2`,
      )
      world.apply(command)
      await world.runUntil(world.now + 0.1 * SECOND)
      const body = events(world, 'http.response').find((event) => event.request === command.request.id)!.body.text
      const { result } = (JSON.parse(body) as { data: { result: { metric: object; values: [number, string][] }[] } })
        .data
      const answer = metrics.answer({
        kind: 'range',
        source: 'prometheus',
        expression,
        from: 0,
        to: 60 * SECOND,
        step: 2 * SECOND,
      })
      if (hasFailed(answer)) throw new Error(answer.error)
      const found = answer.series.map(({ labels, values }) => ({
        metric: labels,
        values: values.flatMap((value, i) => (value === null ? [] : [[start + answer.times[i]! / SECOND, value]])),
      }))
      expect(found, expression).toEqual(
        result.map(({ metric, values }) => ({
          metric,
          values: values.map(([time, value]) => [time, Number(value.replace('Inf', 'Infinity'))]),
        })),
      )
      expect(found.length, expression).toBeGreaterThan(0)
    }
  })

  it('leave the hash of a log as it is', async () => {
    const { lab } = readLab(FILES)
    const world = makeWorld({ scripts: { orders: shop }, lab: lab!, files: FILES })
    await world.boot()
    await world.runUntil(20 * SECOND)
    const hash = world.log.hash()
    expect(extractPrometheusSamples(world.log.events).length).toBeGreaterThan(2)
    for (const event of world.log.events) delete event.aside
    const again = makeWorld({ scripts: { orders: shop }, lab: lab!, files: FILES })
    for (const event of world.log.events) again.log.append(event)
    expect(again.log.hash()).toBe(hash)
  })
})

/** Thirty seconds with a request each half second; every fifth fails. */
function seen(): Metrics {
  const log = script()
  log.start(0, 'orders')
  for (let i = 0; i < 60; i++) {
    const exchange = log.request(i * 500, i * 500 + 10, 'client', 'orders', { path: `/orders/${i}?full=1` })
    log.response(i * 500 + 60, i * 500 + 100, exchange, 'client', 'orders', i % 5 === 4 ? 503 : 200)
  }
  const metrics = new Metrics()
  metrics.take({ epoch: 0, samples: [], requests: seenRequests(traces.apply(traces.create(), log.events)) })
  return metrics
}

const ask = <Q extends Question>(metrics: Metrics, question: Q): Answer<Q> => metrics.answer(question)
const valuesAt = (metrics: Metrics, expression: string) => {
  const answer = ask(metrics, { kind: 'instant', source: '', expression, at: 30 * SECOND })
  return hasFailed(answer) ? answer : answer.rows.map(({ labels, value }) => [labels, value])
}

describe('[U20] requests as metrics, without a Prometheus', () => {
  it('are counted and measured by the service, and by its caller', () => {
    const metrics = seen()
    expect(
      valuesAt(metrics, 'sum by (http_route, http_response_status_code) (http_server_request_duration_seconds_count)'),
    ).toEqual([
      [{ http_route: '/orders/{id}', http_response_status_code: '200' }, 48],
      [{ http_route: '/orders/{id}', http_response_status_code: '503' }, 12],
    ])
    expect(valuesAt(metrics, 'sum(rate(http_client_request_duration_seconds_count{job="client"}[10s]))')).toEqual([
      [{}, expect.closeTo(2)],
    ])
    // 50 ms in the service, 100 ms for the caller.
    expect(valuesAt(metrics, 'http_server_request_duration_seconds_sum{error_type="503"} / 12')).toEqual([
      [expect.objectContaining({ job: 'orders' }), expect.closeTo(0.05)],
    ])
    expect(valuesAt(metrics, 'http_client_request_duration_seconds_sum{error_type="503"} / 12')).toEqual([
      [expect.objectContaining({ server_address: 'orders' }), expect.closeTo(0.1)],
    ])
  })

  it.each([
    ['/orders/7?full=1', '/orders/{id}'],
    ['/users/3f2b8a9c-1111-4222-8333-444455556666/cart', '/users/{id}/cart'],
    ['/v1/health', '/v1/health'],
    ['/orders/o-17', '/orders/{id}'],
    ['/', '/'],
  ])('writes %s as %s', (path, route) => {
    expect(toRoutePattern(path)).toBe(route)
  })
})

describe('[U20] a wrong expression', () => {
  it.each([
    ['rate(up)', /range vector/, /write a duration in brackets/, [5, 7]],
    ['rat(up[1m])', /unknown function/, /Did you mean rate\?/, [0, 3]],
    ['sum(rate(up[1m])', /end of input/, /add \) at the end/, [16, 16]],
    ['up{job="a}', /end of input/, /closing quote is missing/, [10, 10]],
    ['up{job=orders}', /unexpected/, /need quotes/, [7, 13]],
    ['up[5m]', /range query/, /wrap it in a function such as rate/, [0, 6]],
  ])('%s names its place and the way out', (expression, error, help, [from, to]) => {
    const answer = ask(seen(), { kind: 'range', source: '', expression, from: 0, to: SECOND, step: SECOND })
    expect(answer).toMatchObject({
      error: expect.stringMatching(error) as string,
      help: expect.stringMatching(help) as string,
      place: { from, to },
    })
  })

  it('that asks for a metric which is not there hears of the nearest', () => {
    expect(
      ask(seen(), { kind: 'instant', source: '', expression: 'http_server_request_duration_second_sum', at: SECOND }),
    ).toMatchObject({
      rows: [],
      hint: 'There is no metric http_server_request_duration_second_sum. Did you mean http_server_request_duration_seconds_sum?',
    })
  })
})

it.each([
  ['rate(http_server_r', 'http_server_request_duration_seconds_bucket', 5],
  ['hist', 'histogram_quantile', 0],
  ['up[', '1m', 3],
  ['sum by (ht', 'http_request_method', 8],
  ['http_server_request_duration_seconds_sum{job="o', 'orders', 46],
  ['http_server_request_duration_seconds_sum{job="orders", err', 'error_type', 55],
])('[U20] after %s suggests %s', (written, first, from) => {
  const answer = ask(seen(), {
    kind: 'complete',
    source: '',
    text: `${written} + 1`,
    cursor: written.length,
    at: 30 * SECOND,
  })
  expect(answer).toMatchObject({
    from,
    suggestions: [
      { text: first },
      ...Array.from(
        { length: 'suggestions' in answer ? answer.suggestions.length - 1 : 0 },
        () => expect.anything() as object,
      ),
    ],
  })
})
