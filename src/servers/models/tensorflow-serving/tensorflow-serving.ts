import { openRequests, respondLater, serve } from '../../http/serve.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { batchDue, newBatches, type BatchDue } from '../batches.ts'
import { getInferenceTime, MAX_BODY_BYTES, refuseLarge } from '../limits.ts'
import { newMetrics } from './metrics.ts'
import { answer, respondToInference } from './rest.ts'
import { parseServingFlags, readModelConfigs, readServingSettings } from './settings.ts'
import type { Poll, State } from './state.ts'
import { resolveVersionLabels, load, log, pollConfig, pollFiles, type VersionDue } from './versions.ts'

/** TensorFlow Serving, with ONNX models (SPEC I2 to I4). It has no gRPC. */
export const tensorflowServing: SimulatedServer<State> = {
  start(io, spec) {
    const { flags, unknown } = parseServingFlags(spec)
    for (const word of unknown) io.log(`unknown argument: ${word}`)
    const texts = io.texts()
    const settings = readServingSettings(flags, texts)
    const models = readModelConfigs(flags, texts)
    if (flags.model_config_file === '')
      log(
        io,
        'I',
        'model_servers/server.cc:80',
        `Building single TensorFlow model file config:  model_name: ${flags.model_name} model_base_path: ${flags.model_base_path}`,
      )
    const state: State = {
      spec: { argv: spec.argv, env: spec.env, volumes: spec.volumes ?? [] },
      cost: getInferenceTime(spec),
      settings,
      models,
      labels: {},
      versions: [],
      isListening: false,
      said: new Set(),
      polls: {},
      requests: new Map(),
      batches: newBatches(),
      metrics: newMetrics(),
    }
    try {
      state.labels = resolveVersionLabels(state, models)
    } catch (error) {
      if (error instanceof ServerExit)
        io.problem(
          'model',
          'TensorFlow Serving gives labels only to versions that it has loaded already. Add --allow_version_labels_for_unavailable_models=true to its command.',
        )
      throw error
    }
    pollFiles(io, state)
    return state
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd, MAX_BODY_BYTES),
  data(io, state, fd, bytes) {
    serve(io, state.requests, fd, bytes, (request) => refuseLarge(request) ?? answer(io, state, fd, request))
  },
  closed(_io, { requests }, fd) {
    requests.delete(fd)
  },
  filesChanged(io, state) {
    lookLater(io, state, 'files', state.settings.pollEvery)
    if (state.settings.configFile !== '') lookLater(io, state, 'config', state.settings.configEvery)
  },
  timer(io, state, what) {
    const due = what as BatchDue | VersionDue
    if ('poll' in due) {
      delete state.polls[due.poll]
      if (due.poll === 'files') pollFiles(io, state)
      else pollConfig(io, state)
    } else if ('retry' in due) {
      const version = state.versions.find(({ model, number }) => model === due.retry && number === due.number)
      if (version) load(io, state, version)
      pollFiles(io, state)
    } else
      for (const one of batchDue(io, state.batches, due))
        respondLater(io, state.requests, one.asked.fd, respondToInference(io, state, one), (request) =>
          answer(io, state, one.asked.fd, request),
        )
  },
  disk: () => null,
}

/** The server looks at its files every so often. Nothing can come of that unless one has changed. */
function lookLater(io: ServerIo, state: State, poll: Poll, every: number): void {
  if (every <= 0 || state.polls[poll] !== undefined) return
  state.polls[poll] = io.at((Math.floor(io.now / every) + 1) * every, { poll } satisfies VersionDue)
}
