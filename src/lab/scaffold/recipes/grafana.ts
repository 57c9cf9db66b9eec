import type { Draft } from '../draft.ts'

const PROVIDER = `apiVersion: 1
providers:
  - name: project
    options:
      path: /etc/grafana/provisioning/dashboards
`

const dataSource = (prometheus: string): string => `apiVersion: 1
datasources:
  - name: Prometheus
    type: prometheus
    access: proxy
    url: http://${prometheus}:9090
    isDefault: true
    jsonData:
      timeInterval: 2s
`

const PANELS = [
  ['Requests so far', 'short', 'sum by (job, status) (http_requests_total)', '{{job}} {{status}}'],
  ['Requests per second', 'reqps', 'sum by (job, status) (rate(http_requests_total[20s]))', '{{job}} {{status}}'],
  [
    'Latency, 95th percentile',
    's',
    'histogram_quantile(0.95, sum by (job, le) (rate(http_request_duration_seconds_bucket[20s])))',
    '{{job}}',
  ],
  ['Services up', 'short', 'up', '{{job}}'],
]

const DASHBOARD = {
  uid: 'services',
  title: 'Services',
  time: { from: 'now-5m', to: 'now' },
  refresh: '5s',
  panels: PANELS.map(([title, unit, expr, legendFormat], i) => ({
    id: i + 1,
    type: 'timeseries',
    title,
    gridPos: { x: (i % 2) * 12, y: Math.floor(i / 2) * 6, w: 12, h: 6 },
    fieldConfig: { defaults: { unit, min: 0 } },
    targets: [{ refId: 'A', expr, legendFormat }],
  })),
}

/** Adds a Grafana with one dashboard over a Prometheus. */
export function addGrafana(draft: Draft, prometheus: string): void {
  const name = draft.freeServiceName('grafana')
  draft.files[draft.beside(`${name}/datasources/prometheus.yaml`)] = dataSource(prometheus)
  draft.files[draft.beside(`${name}/dashboards/provider.yaml`)] = PROVIDER
  draft.files[draft.beside(`${name}/dashboards/services.json`)] = `${JSON.stringify(DASHBOARD, null, 2)}\n`
  const yaml = `image: grafana/grafana:12.0.0
ports:
  - "${draft.freePort(3000)}:3000"
environment:
  GF_AUTH_ANONYMOUS_ENABLED: "true"
volumes:
  - ./${name}:/etc/grafana/provisioning
depends_on:
  - ${prometheus}`
  draft.addService(name, yaml, [prometheus])
}
