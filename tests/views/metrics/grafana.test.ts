import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { Metrics } from '../../../src/views/metrics/answers.ts'
import { hasFailed } from '../../../src/views/metrics/questions.ts'
import { legendText, readDashboard, resolveDataSource } from '../../../src/views/metrics/grafana/dashboard.ts'
import { readField, displayFieldValue, withOverrides } from '../../../src/views/metrics/grafana/field.ts'
import { buildHeatmap } from '../../../src/views/metrics/grafana/heatmap.ts'
import { interpolate, type VariableSelection } from '../../../src/views/metrics/grafana/interpolate.ts'
import { reduceValues } from '../../../src/views/metrics/grafana/reduce.ts'
import {
  resolveSelection,
  filterByRegex,
  fixedOptions,
  readQuery,
  readVariables,
} from '../../../src/views/metrics/grafana/variables.ts'
import { extractPrometheusSamples } from '../../../src/views/metrics/prometheus-samples.ts'
import { createValueFormatter } from '../../../src/views/metrics/units.ts'
import { metricsWorld } from '../../page/panels/harness/metrics-lab.ts'
import shop from '../../page/panels/harness/shop-dashboard.json'
import { events, get } from '../../kernel/fake-process.ts'

const TIMES = { interval: 5 * SECOND, scrape: 5 * SECOND, from: 0, to: 180 * SECOND, epoch: 1_767_225_600_000 }
const CHOSEN = new Map<string, VariableSelection>([
  ['app', { values: ['shop'], isPattern: false }],
  ['path', { values: ['/orders', '/a.b'], isPattern: true }],
  ['window', { values: ['1m'], isPattern: false }],
])

it("[M6] each query of a dashboard gives the series that the lab's Prometheus answers with", async () => {
  const { world, lab } = await metricsWorld({ shop: JSON.stringify(shop) })
  const [given] = lab.services.find(({ grafana }) => grafana)!.grafana!.dashboards
  const { epoch } = events(world, 'run.start')[0]!
  const metrics = new Metrics()
  metrics.take({ epoch, samples: extractPrometheusSamples(world.log.events), requests: [] })
  const targets = readDashboard(given!)
    .panels.filter(({ title }) => title !== 'Logs')
    .flatMap((panel) => panel.targets)
  expect(targets).toHaveLength(7)
  for (const { expression: written } of targets) {
    const expression = interpolate(
      written,
      new Map([...CHOSEN, ['path', { values: ['/orders', '/slow'], isPattern: true }]]),
      { ...TIMES, epoch },
    )
    const command = get(
      `http://prometheus:9090/api/v1/query_range?query=${encodeURIComponent(expression)}&start=${epoch / 1000}&end=${epoch / 1000 + 180}&step=15`,
    )
    world.apply(command)
    await world.runUntil(world.now + 0.1 * SECOND)
    const {
      data: { result },
    } = JSON.parse(events(world, 'http.response').find(({ request }) => request === command.request.id)!.body.text) as {
      data: { result: { metric: object; values: [number, string][] }[] }
    }
    const answer = metrics.answer({
      kind: 'range',
      source: 'prometheus',
      expression,
      from: 0,
      to: 180 * SECOND,
      step: 15 * SECOND,
    })
    if (hasFailed(answer)) throw new Error(`${expression}: ${answer.error}`)
    expect(
      answer.series.map(({ labels, values }) => [labels, values.filter((value) => value !== null)]),
      expression,
    ).toEqual(result.map(({ metric, values }) => [metric, values.map(([, value]) => Number(value))]))
    expect(result.length, expression).toBeGreaterThan(0)
  }
})

describe('[M6] variables', () => {
  it.each([
    ['up{app="$app"}', 'up{app="shop"}'],
    ['up{path=~"${path}"}', 'up{path=~"(/orders|/a\\\\.b)"}'],
    ['up{path=~"[[path:pipe]]"}', 'up{path=~"/orders|/a.b"}'],
    ['rate(up[$window])', 'rate(up[1m])'],
    ['rate(up[$__rate_interval])', 'rate(up[20s])'],
    ['increase(up[$__range])', 'increase(up[180s])'],
    ['up[${__interval}]', 'up[5s]'],
    ['$unknown', '$unknown'],
  ])('%s becomes %s', (written, filled) => {
    expect(interpolate(written, CHOSEN, TIMES)).toBe(filled)
  })

  it('are escaped inside the quotes of a label, and nowhere else', () => {
    const chosen = new Map([
      ['many', { values: ['a "q"', 'b'], isPattern: true }],
      ['one', { values: ['c\\"'], isPattern: false }],
      ['filter', { values: ['job="a"'], isPattern: false }],
    ])
    expect(interpolate('up{a=~"$many", b="$one", $filter}', chosen, TIMES)).toBe(
      String.raw`up{a=~"(a \"q\"|b)", b="c\\\"", job="a"}`,
    )
  })

  it('have their options from a list, a label or a pattern', () => {
    const missing: string[] = []
    const [custom, query] = readVariables(
      [
        { name: 'status', type: 'custom', query: 'good : 2.., bad : 5..' },
        { name: 'job', type: 'query', query: 'label_values(up{env="test"}, job)', includeAll: true },
        { name: 'more', type: 'adhoc' },
      ],
      missing,
    )
    expect(missing).toEqual(['the variable more (adhoc)'])
    expect(fixedOptions(custom!, [])).toEqual([
      { value: '2..', title: 'good' },
      { value: '5..', title: 'bad' },
    ])
    expect(readQuery(query!.query)).toEqual({ selector: 'up{env="test"}', label: 'job', pattern: '' })
    expect(filterByRegex(['shop-1', 'shop-2', 'other'], '/shop-(\\d)/')).toEqual(['1', '2'])
    expect(resolveSelection(query!, [{ value: 'a', title: 'a' }], undefined)).toEqual(['$__all'])
    expect(resolveSelection(query!, [{ value: 'a', title: 'a' }], ['a'])).toEqual(['a'])
  })
})

it('[M6] names on a panel what is not drawn, and reads panels of earlier versions', () => {
  const { panels } = readDashboard({
    file: 'old.json',
    content: {
      dashboard: {
        rows: [
          {
            title: 'Load',
            showTitle: true,
            height: '250px',
            panels: [
              {
                type: 'graph',
                title: 'Rate',
                span: 6,
                yaxes: [{ format: 'reqps' }],
                stack: true,
                targets: [{ expr: 'up' }],
              },
              {
                type: 'singlestat',
                format: 's',
                valueName: 'avg',
                thresholds: '1,2',
                colors: ['green', 'orange', 'red'],
                targets: [{ expr: 'up' }],
              },
              { type: 'piechart', transformations: [{ id: 'groupBy' }], repeat: 'job' },
            ],
          },
        ],
      },
    },
  })
  expect(panels.map(({ kind, w, isStacked }) => [kind, w, isStacked])).toEqual([
    ['row', 24, false],
    ['timeseries', 12, true],
    ['stat', 24, false],
    ['table', 24, false],
  ])
  expect(panels[3]!.missing).toEqual([
    'the type piechart: its values are shown as a table',
    'the transformation groupBy',
    'a panel for each job: a single panel shows them all',
  ])
  const field = readField(panels[2]!.defaults)
  expect(displayFieldValue(field, 1.5)).toEqual({ text: '1.5 s', colour: 'orange' })
  expect(reduceValues(panels[2]!.calc, [1, null, 2])).toBe(1.5)
})

it('[M6] lays overrides over the series that they match', () => {
  const overrides = [
    {
      matcher: { id: 'byName', options: 'errors' },
      properties: [
        { id: 'unit', value: 'percentunit' },
        { id: 'custom.hideFrom', value: { viz: true } },
      ],
    },
  ]
  expect(readField(withOverrides({ unit: 's' }, overrides, { name: 'errors', query: 'A' }))).toMatchObject({
    isHidden: true,
  })
  expect(readField(withOverrides({ unit: 's' }, overrides, { name: 'others', query: 'A' })).format(0.25)).toBe('250 ms')
})

it('[M6] finds the data source of a panel', () => {
  const sources = [
    { uid: 'p1', name: 'Prometheus', type: 'prometheus', host: 'prometheus', isDefault: true, interval: null },
  ]
  const same = (text: string): string => text
  for (const wanted of [
    null,
    undefined,
    'Prometheus',
    { uid: 'p1', type: 'prometheus' },
    { uid: '${DS_PROMETHEUS}', type: 'prometheus' },
  ])
    expect(resolveDataSource(wanted, sources, same)).toBe(sources[0])
  expect(resolveDataSource({ uid: 'loki', type: 'loki' }, sources, same)).toBeNull()
  expect(legendText('{{method}} {{ path }}', { method: 'GET', path: '/a' })).toBe('GET /a')
})

it('[M6] counts what fell into each bucket of a histogram', () => {
  expect(
    buildHeatmap([
      { name: '+Inf', labels: { le: '+Inf' }, values: [5, 9] },
      { name: '0.1', labels: { le: '0.1' }, values: [3, 4] },
    ]),
  ).toEqual({
    buckets: ['0.1', '+Inf'],
    counts: [
      [3, 4],
      [2, 5],
    ],
    most: 5,
  })
})

it.each([
  ['s', 0.25, '250 ms'],
  ['percentunit', 0.1234, '12.3 %'],
  ['percent', 99.5, '99.5 %'],
  ['short', 12_345, '12.3 K'],
  ['bytes', 52_428_800, '50 MiB'],
  ['decbytes', 1500, '1.5 kB'],
  ['reqps', 0.5, '0.5 req/s'],
  ['none', 3, '3'],
  ['suffix:orders', 4, '4 orders'],
  ['unheard', 4, '4 unheard'],
])('[M6] writes a value in %s', (unit, value, written) => {
  expect(createValueFormatter(unit)(value)).toBe(written)
})
