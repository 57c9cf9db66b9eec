import { getServerSystem } from '../../../contract/lab.ts'
import { addCheck, noteLines, type Recipe } from '../connect.ts'
import type { Draft } from '../draft.ts'
import { addDependency } from '../edit/compose.ts'
import { addItem, fragment, keysAt } from '../edit/yaml.ts'
import { PACKAGES, requirePackages } from '../packages.ts'
import { addModule, moduleWith, locateProgram, setUpInEntry, usesModule, type Program } from '../program.ts'
import { addGrafana } from './grafana.ts'
import { trafficTo } from './traffic.ts'

const CONFIG = '/etc/prometheus/prometheus.yml'
/** Where a service without FastAPI serves its metrics. */
const OWN_PORT = 9100

const METRICS = `REQUESTS = Counter(
    "http_requests_total", "Requests.", ["method", "route", "status"]
)
DURATION = Histogram(
    "http_request_duration_seconds", "Latency.", ["method", "route"]
)`

const FOR_FASTAPI = `"""Counts and times requests, and serves the numbers at /metrics."""

import time
from collections.abc import Awaitable, Callable

from fastapi import FastAPI, Request, Response
from prometheus_client import (
    CONTENT_TYPE_LATEST,
    Counter,
    Histogram,
    generate_latest,
)

${METRICS}


async def measure(
    request: Request, call_next: Callable[[Request], Awaitable[Response]]
) -> Response:
    if request.url.path in ("/health", "/metrics"):
        return await call_next(request)
    started = time.monotonic()
    status = 500
    try:
        response = await call_next(request)
        status = response.status_code
        return response
    finally:
        # The route, not the path: each distinct label is a time series.
        route = getattr(request.scope.get("route"), "path", "other")
        REQUESTS.labels(request.method, route, status).inc()
        seconds = time.monotonic() - started
        DURATION.labels(request.method, route).observe(seconds)


async def serve() -> Response:
    return Response(generate_latest(), media_type=CONTENT_TYPE_LATEST)


def set_up(app: FastAPI) -> None:
    app.middleware("http")(measure)
    app.get("/metrics", include_in_schema=False)(serve)
`

const FOR_OTHERS = `"""Metrics, which Prometheus reads on port ${OWN_PORT}."""

from prometheus_client import Counter, Histogram, start_http_server

${METRICS}


def set_up() -> None:
    start_http_server(${OWN_PORT})
`

/** The project's files that configure a Prometheus which can reach the service. */
export const findScrapeConfigs = (draft: Draft, service: string): string[] =>
  draft.services
    .filter((one) => getServerSystem(one) === 'prometheus')
    .filter(({ networks }) => networks.some((network) => draft.service(service).networks.includes(network)))
    .flatMap(({ volumes = [] }) => volumes.filter(({ target }) => target === CONFIG).map(({ name }) => name.slice(2)))
    .filter((path) => keysAt(draft.text(path), []).length > 0)

/** Gives a service metrics. Returns false if they are not those of the dashboard, or the learner has lines to add. */
function instrument(draft: Draft, program: Program): boolean {
  const { name } = program.service
  const text = program.isFastApi ? FOR_FASTAPI : FOR_OTHERS
  const earlier = moduleWith(draft, program, 'metrics', text)
  if (earlier !== undefined && usesModule(draft, program, earlier)) return program.isFastApi
  if (earlier === undefined && /^\s*(from|import) prometheus_/m.test(program.sources)) {
    draft.note(`\`${name}\` already has metrics, so its code was not changed. Prometheus expects them at \`/metrics\`.`)
    return false
  }
  requirePackages(draft, program, [PACKAGES.prometheus])
  const module = earlier ?? addModule(draft, program, 'metrics', text)
  if (program.isFastApi) return setUpInEntry(draft, program, module, (app) => `${module}.set_up(${app})`)
  const count = `# For each request:\n${module}.REQUESTS.labels("GET", "/", 200).inc()`
  noteLines(draft, program, module, `${module}.set_up()`, count)
  return false
}

/** Instruments a service, and adds a job for it to each configuration. Returns the same as `instrument`. */
export function addMetrics(draft: Draft, service: string, configs: readonly string[]): boolean {
  const program = locateProgram(draft, service)
  const isMeasured = instrument(draft, program)
  const hasOwnPort =
    !program.isFastApi && locateProgram(draft, service).sources.includes(`start_http_server(${OWN_PORT})`)
  const port = hasOwnPort ? OWN_PORT : program.url.split(':').at(-1)
  // A service's name leads to its replicas in turn, but each has its own counters.
  const targets =
    program.service.replicas > 1
      ? `dns_sd_configs:\n  - names: ["${service}"]\n    type: A\n    port: ${port}\n    refresh_interval: 5s`
      : `static_configs:\n  - targets: ["${service}:${port}"]`
  for (const config of configs)
    draft.edit(config, (text) => addItem(text, ['scrape_configs'], fragment(`job_name: ${service}\n${targets}`)))
  return isMeasured
}

export const addPrometheus: Recipe = (draft, { name, connect }) => {
  const show = draft.beside(`${name}/prometheus.yml`)
  draft.files[show] = `global:\n  scrape_interval: 2s\n\nscrape_configs:${connect.length === 0 ? ' []' : ''}\n`
  const yaml = `image: prom/prometheus:v3.8.0
ports:
  - "${draft.freePort(9090)}:9090"
volumes:
  - ./${name}/prometheus.yml:${CONFIG}`
  draft.addService(name, yaml, connect)
  // Otherwise its first scrapes would fail.
  for (const service of connect.filter((one) => draft.service(one).healthcheck !== null))
    draft.editService(name, (text) => addDependency(text, name, service, 'service_healthy'))
  const [first] = connect.filter((service) => addMetrics(draft, service, [show]))
  draft.reread()
  addGrafana(draft, name)
  if (first === undefined)
    return { show, next: { text: 'The dashboard shows which services Prometheus can reach.', view: 'dashboards' } }

  const { request, lines } = trafficTo(draft, first)
  const body = `"""${name} counts the requests to ${first}"""
${lines}
query = "http://${name}:9090/api/v1/query?query=http_requests_total"
counted = lab.wait(lambda: lab.get(query).json()["data"]["result"], within=20)
assert counted, "${name} has no series named http_requests_total"`
  addCheck(draft, name, `${name}_counts_requests`, body)
  const text = `Send a few requests: \`${name}\` collects the counts every 2 s, and Grafana draws them.`
  return { show, next: { text, request, view: 'dashboards' } }
}
