import { openRequests, respondLater, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import type { ServerIo, SimulatedServer } from '../../server.ts'
import { batchDue, newBatches, type BatchDue } from '../batches.ts'
import { getInferenceTime, MAX_BODY_BYTES, refuseLarge } from '../limits.ts'
import { answer, respondToInference } from './api.ts'
import { loadFirst, log, poll } from './repository.ts'
import { parseTritonSettings } from './settings.ts'
import type { State } from './state.ts'
import { metricsPage } from './stats.ts'

/** Triton with its onnxruntime backend (SPEC I5). It has no gRPC. */
export const triton: SimulatedServer<State> = {
  start(io, spec) {
    const settings = parseTritonSettings(spec)
    const state: State = {
      spec: { volumes: spec.volumes ?? [] },
      cost: getInferenceTime(spec),
      settings,
      models: new Map(),
      isPollDue: false,
      requests: new Map(),
      batches: newBatches(),
    }
    loadFirst(io, state)
    io.listen(settings.port)
    log(io, 'I', 'http_server.cc:4713', `Started HTTPService at 0.0.0.0:${settings.port}`)
    if (settings.metricsPort !== null) {
      io.listen(settings.metricsPort)
      log(io, 'I', 'http_server.cc:362', `Started Metrics Service at 0.0.0.0:${settings.metricsPort}`)
    }
    return state
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd, MAX_BODY_BYTES),
  data(io, state, fd, bytes) {
    serve(io, state.requests, fd, bytes, (request) => at(io, state, fd, request))
  },
  closed(_io, { requests }, fd) {
    requests.delete(fd)
  },
  filesChanged(io, state) {
    const { mode, pollEvery } = state.settings
    if (mode !== 'poll' || pollEvery === 0 || state.isPollDue) return
    state.isPollDue = true
    io.at((Math.floor(io.now / pollEvery) + 1) * pollEvery, 'poll')
  },
  timer(io, state, what) {
    if (what === 'poll') {
      state.isPollDue = false
      poll(io, state)
    } else
      for (const one of batchDue(io, state.batches, what as BatchDue))
        respondLater(io, state.requests, one.asked.fd, respondToInference(io, state, one), (request) =>
          at(io, state, one.asked.fd, request),
        )
  },
  disk: () => null,
}

function at(io: ServerIo, state: State, fd: number, request: ServedRequest): ServedResponse | 'later' {
  if (io.portOf(fd) !== state.settings.metricsPort) return refuseLarge(request) ?? answer(io, state, fd, request)
  return request.path === '/metrics'
    ? { status: 200, type: 'text/plain; charset=utf-8', body: metricsPage(state) }
    : { status: 404, type: 'text/plain', body: '' }
}
