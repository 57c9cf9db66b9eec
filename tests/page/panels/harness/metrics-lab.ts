import type { LabEvent } from '../../../../src/contract/events.ts'
import type { Lab } from '../../../../src/contract/lab.ts'
import { SECOND } from '../../../../src/lib/time.ts'
import { readLab } from '../../../../src/lab/read-lab.ts'
import type { World } from '../../../../src/kernel/index.ts'
import { get, makeWorld, str, text, type Script } from '../../../kernel/fake-process.ts'
import { http } from '../../../kernel/scripts.ts'

const BUCKETS = [0.1, 0.5, 1, Infinity]
interface Route {
  count: number
  sum: number
  buckets: number[]
}

/**
 * A service whose `/metrics` has the names of two usual libraries for FastAPI. Every seventh request fails, and each
 * path has a duration of its own.
 */
const shop: Script<{ routes: Record<string, Route>; count: number }> = {
  memory: () => ({ routes: {}, count: 0 }),
  step({ inputs, memory, out }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8001 })
      else if (input.kind === 'eof') out({ kind: 'close', fd: input.fd })
      else if (input.kind === 'data') {
        const path = str(input.bytes).split(' ')[1] ?? '/'
        const isScrape = path === '/metrics'
        const status = isScrape || ++memory.count % 7 !== 0 ? 200 : 500
        if (!isScrape) observe(memory.routes, `${path} ${status}`, path === '/orders' ? 0.08 : 0.7)
        out({
          kind: 'send',
          fd: input.fd,
          bytes: text(
            isScrape ? http(status, exposed(memory.routes), 'content-type: text/plain\r\n') : http(status, 'ok'),
          ),
        })
      }
    }
  },
}

function observe(routes: Record<string, Route>, name: string, seconds: number): void {
  const route = (routes[name] ??= { count: 0, sum: 0, buckets: BUCKETS.map(() => 0) })
  route.count++
  route.sum += seconds
  for (const [i, end] of BUCKETS.entries()) if (seconds <= end) route.buckets[i]!++
}

function exposed(routes: Record<string, Route>): string {
  const lines = Object.entries(routes).flatMap(([name, { count, sum, buckets }]) => {
    const [path, status] = name.split(' ') as [string, string]
    const fastapi = `app_name="shop",method="GET",path="${path}"`
    const handler = `method="GET",handler="${path}",status="${status[0]}xx"`
    const each = (metric: string, labels: string) => [
      ...buckets.map(
        (value, i) => `${metric}_bucket{${labels},le="${BUCKETS[i] === Infinity ? '+Inf' : BUCKETS[i]}"} ${value}`,
      ),
      `${metric}_sum{${labels}} ${sum}`,
      `${metric}_count{${labels}} ${count}`,
    ]
    return [
      `fastapi_requests_total{${fastapi},code="${status}"} ${count}`,
      `fastapi_responses_total{${fastapi},status_code="${status}"} ${count}`,
      ...(status === '500' ? [] : each('fastapi_requests_duration_seconds', fastapi)),
      `http_requests_total{${handler}} ${count}`,
      ...each('http_request_duration_seconds', handler),
    ]
  })
  return `fastapi_app_info{app_name="shop"} 1\nfastapi_requests_in_progress{app_name="shop",path="/orders"} 0\nprocess_resident_memory_bytes 52428800\nprocess_cpu_seconds_total 1.5\n${lines.join('\n')}\n`
}

const COMPOSE = `services:
  app: {build: ./app, command: uvicorn main:app --host 0.0.0.0 --port 8001}
  prometheus: {image: "prom/prometheus:v3.1.0", volumes: ["./prometheus:/etc/prometheus"]}
  grafana: {image: "grafana/grafana:12.0.0", volumes: ["./grafana:/etc/grafana/provisioning", "./dashboards:/dashboards"]}
`

/** Three minutes of a service, its Prometheus with an alert, and a Grafana with these dashboards by their names. */
export async function metricsWorld(dashboards: Readonly<Record<string, string>>): Promise<{ world: World; lab: Lab }> {
  const files = {
    'compose.yaml': COMPOSE,
    'app/main.py': '',
    'prometheus/prometheus.yml':
      'global: {scrape_interval: 5s, evaluation_interval: 5s}\nrule_files: [rules.yml]\nscrape_configs: [{job_name: app, static_configs: [{targets: ["app:8001"]}]}]\n',
    'prometheus/rules.yml': `groups:
  - name: shop
    rules:
      - {alert: TooManyErrors, expr: 'sum(rate(fastapi_responses_total{status_code="500"}[30s])) > 0.05', for: 20s, labels: {severity: page}, annotations: {summary: "More than one request in twenty seconds fails"}}
      - {alert: ServiceDown, expr: up == 0, for: 1m}
`,
    'grafana/datasources/prometheus.yml':
      'apiVersion: 1\ndatasources: [{name: Prometheus, uid: prometheus, type: prometheus, url: "http://prometheus:9090", isDefault: true}]\n',
    'grafana/dashboards/all.yml': 'apiVersion: 1\nproviders: [{name: all, options: {path: /dashboards}}]\n',
    ...Object.fromEntries(Object.entries(dashboards).map(([name, json]) => [`dashboards/${name}.json`, json])),
  }
  const { lab, problems } = readLab(files)
  if (!lab || problems.length > 0) throw new Error(JSON.stringify(problems))
  const world = makeWorld({ scripts: { app: shop }, lab, files })
  await world.boot()
  for (let second = 2; second < 180; second++) {
    await world.runUntil(second * SECOND)
    world.apply(get(`http://app:8001${second % 3 === 0 ? '/slow' : '/orders'}`))
  }
  await world.runUntil(181 * SECOND)
  return { world, lab }
}

export const metricsRun = async (
  dashboards: Readonly<Record<string, string>>,
): Promise<{ lab: Lab; events: LabEvent[] }> => {
  const { world, lab } = await metricsWorld(dashboards)
  return { lab, events: [...world.log.events] }
}
