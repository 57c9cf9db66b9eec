import {
  openRequests,
  renderInfoPage,
  serve,
  type Requests,
  type ServedRequest,
  type ServedResponse,
} from '../../http/serve.ts'
import type { SimulatedServer } from '../../server.ts'

interface State {
  requests: Requests
}

const PORT = 3000

/** Grafana: says that it is healthy. The panel Metrics shows its dashboards, out of the event log. */
export const grafana: SimulatedServer<State> = {
  start(io, { env }) {
    io.listen(Number(env['GF_SERVER_HTTP_PORT'] || PORT))
    io.log('logger=http.server level=info msg="HTTP Server Listen"')
    return { requests: new Map() }
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd),
  data: (io, { requests }, fd, bytes) => {
    serve(io, requests, fd, bytes, answer)
  },
  closed: (_io, { requests }, fd) => {
    requests.delete(fd)
  },
  timer: () => {},
  disk: () => null,
}

function answer({ path }: ServedRequest): ServedResponse {
  if (path === '/api/health')
    return { status: 200, type: 'application/json', body: '{"database":"ok","version":"12.0.0","commit":""}\n' }
  if (path === '/' || path.startsWith('/d/') || path === '/login')
    return renderInfoPage('Grafana', 'The dashboards of this lab are in the panel Metrics, under Dashboards.')
  return { status: 404, type: 'application/json', body: '{"message":"Not found"}\n' }
}
