import {
  openRequests,
  renderInfoPage,
  serve,
  type Requests,
  type ServedRequest,
  type ServedResponse,
} from '../../http/serve.ts'
import { MAX_EXPORT_BYTES } from '../../../protocols/otlp/decompress.ts'
import { serveGrpc } from '../otlp-grpc.ts'
import { GRPC_PORT, OTLP_PORT, receive, receiveGrpc } from '../otlp-receiver.ts'
import type { ServerIo, SimulatedServer } from '../../server.ts'
import { answerQuery } from './api.ts'
import { store, type TraceStore } from './search.ts'
import type { StoredSpan } from './trace.ts'

interface State extends TraceStore {
  requests: Requests
}

const QUERY_PORT = 16686
/** Where its images say whether they are well: that of Jaeger 1 and that of Jaeger 2. */
const HEALTH_PORTS = [14269, 13133]

/**
 * Jaeger: takes spans over OTLP and answers its query API. It keeps them in memory, as the image does without further
 * settings.
 */
export const jaeger: SimulatedServer<State> = {
  start(io) {
    for (const port of [QUERY_PORT, OTLP_PORT, GRPC_PORT, ...HEALTH_PORTS]) io.listen(port)
    return { requests: new Map(), traces: new Map() }
  },
  opened: (_io, { requests }, fd) => {
    openRequests(requests, fd, MAX_EXPORT_BYTES)
  },
  data(io, state, fd, bytes) {
    const port = io.portOf(fd)
    const serveOn = port === GRPC_PORT ? serveGrpc : serve
    serveOn(io, state.requests, fd, bytes, (request) => {
      if (port === OTLP_PORT) return take(io, state, request, receive) ?? NOT_FOUND
      if (port === GRPC_PORT) return take(io, state, request, receiveGrpc)
      return port === QUERY_PORT
        ? (answerQuery(state.traces, io.wall, request) ?? PAGE)
        : { status: 200, type: 'application/json', body: '{"status":"Server available"}' }
    })
  },
  closed: (_io, { requests }, fd) => {
    requests.delete(fd)
  },
  timer: () => {},
  disk: () => null,
}

const PAGE = renderInfoPage(
  'Jaeger',
  'A lab has no pages of Jaeger. The panel Traces of this lab shows the same requests. Programs find the traces at /api/traces?service=NAME and /api/services.',
)
const NOT_FOUND: ServedResponse = { status: 404, type: 'text/plain; charset=utf-8', body: '404 page not found\n' }

/** It keeps spans only: it has no service for metrics and logs, which SDKs export as well. */
function take(io: ServerIo, state: State, request: ServedRequest, by: typeof receive): ServedResponse | null {
  return request.path === '/v1/traces'
    ? by(request, (_signal, items) => {
        store(io, state, items as StoredSpan[])
        return {}
      })
    : null
}
