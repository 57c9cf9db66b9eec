import { readPrometheus } from '../../../lab/prometheus/config.ts'
import { Labels } from '../../../protocols/promql/labels.ts'
import { Store } from '../../../protocols/promql/store.ts'
import { toPrometheusSeries, type Translation } from '../../../protocols/otlp/prometheus.ts'
import type { Item, Signal } from '../../../protocols/otlp/telemetry.ts'
import { TOO_MANY_SERIES } from '../../../protocols/rules/context.ts'
import { MAX_EXPORT_BYTES } from '../../../protocols/otlp/decompress.ts'
import { openRequests, renderInfoPage, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { store, type TraceStore } from '../jaeger/search.ts'
import type { StoredSpan } from '../jaeger/trace.ts'
import { serveGrpc } from '../otlp-grpc.ts'
import { GRPC_PORT, OTLP_PORT, receive, receiveGrpc, type ExportHandler, type ExportResult } from '../otlp-receiver.ts'
import { explainOnce } from '../../explain-once.ts'
import { readServerConfig } from '../../read-config.ts'
import { decodeUtf8 } from '../../payload.ts'
import { replyTo } from '../prometheus/api.ts'
import type { State as Prometheus } from '../prometheus/state.ts'
import { logSamples } from '../prometheus/log-samples.ts'
import type { ServerIo, SimulatedServer } from '../../server.ts'
import { answerTempo } from './tempo.ts'

interface State extends TraceStore {
  prometheus: Prometheus
}

const [GRAFANA, PROMETHEUS, TEMPO] = [3000, 9090, 3200]

/**
 * Grafana's image for trying OpenTelemetry: it takes all that services export, and has the APIs of Prometheus for
 * metrics and of Tempo for traces.
 */
export const otelLgtm: SimulatedServer<State> = {
  start(io, { name, argv: command }) {
    for (const port of [GRAFANA, OTLP_PORT, GRPC_PORT, PROMETHEUS, TEMPO]) io.listen(port)
    const { config } = readServerConfig(io, name, [], readPrometheus)
    io.log('The OpenTelemetry collector and the Grafana LGTM stack are up and running.')
    return {
      traces: new Map(),
      prometheus: {
        name,
        command,
        config: { ...config, targets: [], discoveries: [], groups: [], alertmanagers: [] },
        series: new Map(),
        told: [],
        targets: new Map(),
        discoveries: [],
        nextTarget: 0,
        groups: new Map(),
        recipients: [],
        scrapes: new Map(),
        requests: new Map(),
        calls: new Map(),
      },
    }
  },
  opened: (_io, { prometheus: { requests } }, fd) => {
    openRequests(requests, fd, MAX_EXPORT_BYTES)
  },
  data(io, state, fd, bytes) {
    const port = io.portOf(fd)
    const serveOn = port === GRPC_PORT ? serveGrpc : serve
    serveOn(io, state.prometheus.requests, fd, bytes, (request) => answer(io, state, port, request))
  },
  closed: (_io, { prometheus: { requests } }, fd) => {
    requests.delete(fd)
  },
  timer: () => {},
  disk: () => null,
}

function answer(io: ServerIo, state: State, port: number, request: ServedRequest): ServedResponse | null {
  const take: ExportHandler = (signal, items) => keep(io, state, signal, items)
  switch (port) {
    case OTLP_PORT:
      return receive(request, take) ?? { status: 404, type: 'text/plain; charset=utf-8', body: '404 page not found\n' }
    case GRPC_PORT:
      return receiveGrpc(request, take)
    case TEMPO:
      return answerTempo(state.traces, io.wall, request)
    case PROMETHEUS:
      return replyTo(
        io,
        state.prometheus,
        request.path,
        request.method === 'POST' ? new URLSearchParams(`${request.query}&${decodeUtf8(request.body)}`) : request.query,
      )
    default:
      return renderInfoPage(
        'Grafana',
        'A lab has no pages of Grafana. The panels Traces and Metrics of this lab show the same requests and series. Programs find metrics on port 9090, in PromQL, and traces on port 3200.',
      )
  }
}

/** What the image's Prometheus makes labels of. */
const PROMOTED =
  /^(service\.(instance\.id|name|namespace|version)|deployment\.environment(\.name)?|host\.name|container\.name|k8s\..+\.name|cloud\.(region|availability_zone))$/
const TRANSLATION: Translation = {
  namespace: '',
  withSuffixes: true,
  withScope: false,
  repeatsIdentity: true,
  isPromoted: (key) => PROMOTED.test(key),
}

function keep(io: ServerIo, state: State, signal: Signal, items: readonly Item[]): ExportResult {
  if (signal === 'traces') store(io, state, items as StoredSpan[])
  if (signal !== 'metrics') return {}
  const series = new Store(state.prometheus.series)
  let rejected = 0
  for (const { labels: entries, time, value } of toPrometheusSeries(items as Item<'metrics'>[], TRANSLATION)) {
    const labels = Labels.of(Object.entries(entries))
    if (series.hasRoomFor([labels])) series.append(labels, time, value)
    else rejected++
  }
  logSamples(io, state.prometheus)
  if (rejected === 0) return {}
  explainOnce(io, state, 'limit', `New series are rejected. ${TOO_MANY_SERIES}`)
  return { rejected, message: 'series limit exceeded' }
}
