import { ModelError } from '../../../contract/inference.ts'
import { openRequests, respondLater, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { batchDue, newBatches, type BatchDue } from '../batches.ts'
import { getInferenceTime, MAX_BODY_BYTES, refuseLarge } from '../limits.ts'
import { answer, respondToInference, metricsPage } from './api.ts'
import { listModels, load, log } from './repository.ts'
import { readMlserverSettings } from './settings.ts'
import type { State } from './state.ts'

/** MLServer with a runtime for ONNX models (SPEC I6). It has no gRPC. */
export const mlserver: SimulatedServer<State> = {
  start(io, spec) {
    const settings = readMlserverSettings(spec, io.texts())
    const state: State = {
      cost: getInferenceTime(spec),
      settings,
      models: [],
      counts: new Map(),
      requests: new Map(),
      batches: newBatches(),
    }
    if (settings.loadsFirst) loadFirst(io, state)
    io.listen(settings.port)
    log(io, 'mlserver.rest', 'INFO', `HTTP server running on http://0.0.0.0:${settings.port}`)
    if (settings.metricsPath !== null) {
      io.listen(settings.metricsPort)
      log(io, 'mlserver.metrics', 'INFO', `Metrics server running on http://0.0.0.0:${settings.metricsPort}`)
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
  timer(io, state, what) {
    for (const one of batchDue(io, state.batches, what as BatchDue))
      respondLater(io, state.requests, one.asked.fd, respondToInference(io, state, one), (request) =>
        at(io, state, one.asked.fd, request),
      )
  },
  disk: () => null,
}

function loadFirst(io: ServerIo, state: State): void {
  const listed = listModels(io, state)
  if (listed.length === 0)
    io.problem(
      'model',
      `MLServer has no models: there is no model-settings.json in ${state.settings.folder}. Mount a folder with one: volumes: ["./models:${state.settings.folder}"]`,
    )
  for (const model of listed) {
    try {
      load(io, state, model)
    } catch (error) {
      if (!(error instanceof ModelError)) throw error
      io.problem(
        'model',
        `MLServer cannot load ${model.name}: ${error.message}${error.code === 'NO_SUCHFILE' ? '. A lab runs models in the ONNX format: put model.onnx beside model-settings.json (docs/projects/MODELS.md).' : ''}`,
      )
      throw new ServerExit(`${error.code === 'NO_SUCHFILE' ? 'mlserver.errors.InvalidModelURI: ' : ''}${error.message}`)
    }
  }
}

function at(io: ServerIo, state: State, fd: number, request: ServedRequest): ServedResponse | 'later' {
  if (io.portOf(fd) !== state.settings.metricsPort) return refuseLarge(request) ?? answer(io, state, fd, request)
  return request.path === state.settings.metricsPath
    ? { status: 200, type: 'text/plain; version=0.0.4; charset=utf-8', body: metricsPage(state) }
    : { status: 404, type: 'application/json', body: '{"detail":"Not Found"}' }
}
