import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import type { ServerIo } from '../../server.ts'
import { enqueueInference, type CompletedInference } from '../batches.ts'
import { toDatatype } from '../datatypes.ts'
import { ERROR_NUMBERS } from '../onnx-errors.ts'
import { inferResponse } from './infer-response.ts'
import { parseRequestJson, readInfer } from './infer-request.ts'
import { configBody, type Port } from './model-config.ts'
import { load, listModelStates, unload } from './repository.ts'
import type { Call, Model, State, Version } from './state.ts'
import { recordInference, statsBody } from './stats.ts'
import { internal, invalid, Refused } from './status.ts'

const JSON_TYPE = 'application/json'
const PLAIN = 'text/plain'
const json = (body: string): ServedResponse => ({ status: 200, type: JSON_TYPE, body })
const EXTENSIONS = [
  'classification',
  'model_repository',
  'schedule_policy',
  'model_configuration',
  'binary_tensor_data',
  'parameters',
  'statistics',
]

const MODEL = /^\/v2\/models\/([^/]+)(?:\/versions\/([0-9]+))?(?:\/(infer|ready|config|stats))?$/
const CONTROL = /^\/v2\/repository(?:\/([^/]+))?\/(index|models\/([^/]+)\/(load|unload))$/

/**
 * The Open Inference Protocol with Triton's extensions. Source:
 * https://github.com/triton-inference-server/server/blob/main/docs/protocol/README.md
 */
export function answer(io: ServerIo, state: State, fd: number, request: ServedRequest): ServedResponse | 'later' {
  const { path, method } = request
  const [, name = '', version = '', kind = ''] = MODEL.exec(path) ?? []
  const [, , control = '', target = '', action] = CONTROL.exec(path) ?? []
  const reads = (type: string, read: () => ServedResponse): ServedResponse =>
    within(type, () => allowed(method, 'GET', read))
  if (path === '/v2/models/stats')
    return reads(JSON_TYPE, () => json(statsBody([...state.models.keys()].flatMap((one) => versionsOf(state, one)))))
  if (path === '/v2')
    return reads(JSON_TYPE, () => json(JSON.stringify({ name: 'triton', version: '2.51.0', extensions: EXTENSIONS })))
  if (path === '/v2/health/live') return reads(PLAIN, () => ({ status: 200, type: PLAIN, body: '' }))
  if (path === '/v2/health/ready')
    return reads(PLAIN, () => ({ status: isReady(state) ? 200 : 400, type: PLAIN, body: '' }))
  if (control === 'index') return within(JSON_TYPE, () => allowed(method, 'POST', () => index(state, request.body)))
  if (control !== '') return within(JSON_TYPE, () => allowed(method, 'POST', () => change(io, state, target, action!)))
  if (name === '')
    return within(PLAIN, () => {
      throw new Refused(404, 'Not Found')
    })
  switch (kind) {
    case 'infer':
      return infer(io, state, fd, request, name, version)
    case 'ready':
      return reads(PLAIN, () => {
        if (!loadedVersion(state.models.get(name), version)) throw invalid('Model version not ready')
        return { status: 200, type: PLAIN, body: '' }
      })
    case 'config':
      return reads(JSON_TYPE, () => json(configBody(modelNamed(state, name, version).model.config)))
    case 'stats':
      return reads(JSON_TYPE, () => {
        const known = versionsOf(state, name).filter(({ number }) => version === '' || number === Number(version))
        if (known.length === 0)
          throw invalid(
            version === ''
              ? `requested model '${name}' is not available`
              : `requested model version is not available for model '${name}'`,
          )
        return json(statsBody(known))
      })
    default:
      return reads(JSON_TYPE, () => json(metadataBody(state, name, version)))
  }
}

function within(type: string, respond: () => ServedResponse): ServedResponse {
  try {
    return respond()
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    return { status: error.status, type, body: JSON.stringify({ error: error.message }) }
  }
}

function allowed(method: string, wanted: string, respond: () => ServedResponse): ServedResponse {
  if (method !== wanted) throw new Refused(405, 'Method Not Allowed')
  return respond()
}

const isReady = ({ models, settings }: State): boolean =>
  !settings.strictReadiness ||
  [...models.values()].every(({ versions }) =>
    [...versions.values()].every(({ loaded, reason }) => loaded ?? reason === 'unloaded'),
  )

const versionsOf = ({ models }: State, name: string): { name: string; number: number; version: Version }[] =>
  [...(models.get(name)?.versions ?? [])]
    .filter(([, { loaded }]) => loaded)
    .map(([number, version]) => ({ name, number, version }))

/** The newest version that is loaded, or the one with a number. */
function loadedVersion(model: Model | undefined, wanted: string): [number, Version] | undefined {
  return [...(model?.versions ?? [])]
    .filter(([number, { loaded }]) => loaded && (wanted === '' || number === Number(wanted)))
    .sort(([a], [b]) => b - a)[0]
}

function modelNamed(
  { models }: State,
  name: string,
  wanted: string,
): { model: Model; number: number; version: Version } {
  const model = models.get(name)
  const unknown = (why: string): Refused => new Refused(404, `Request for unknown model: '${name}' ${why}`)
  if (!model) throw unknown('is not found')
  const [number, version] = loadedVersion(model, wanted) ?? []
  if (version) return { model, number: number!, version }
  if (wanted !== '' && model.versions.has(Number(wanted)))
    throw new Refused(503, `Request for unknown model: '${name}' version ${wanted} is not at ready state`)
  throw unknown(wanted === '' ? 'has no available versions' : `version ${wanted} is not found`)
}

function metadataBody(state: State, name: string, wanted: string): string {
  const {
    model: { config, versions },
    number,
  } = modelNamed(state, name, wanted)
  const ports = (all: Port[]) =>
    all.map(({ name, element, dims }) => ({
      name,
      datatype: toDatatype(element),
      shape: config.largestBatch > 0 ? [-1, ...dims] : dims,
    }))
  const known = wanted === '' ? [...versions].filter(([, { loaded }]) => loaded).map(([one]) => one) : [number]
  return JSON.stringify({
    name,
    versions: known.map(String),
    platform: config.platform || config.backend,
    inputs: ports(config.inputs),
    outputs: ports(config.outputs),
  })
}

function index(state: State, body: Uint8Array): ServedResponse {
  const request = body.length === 0 ? null : parseRequestJson(body)
  const ready = request instanceof Map ? request.get('ready') : undefined
  if (ready !== undefined && typeof ready !== 'boolean') throw invalid("Invalid value for 'ready': expected a boolean")
  return json(
    JSON.stringify(
      listModelStates(state)
        .filter((one) => ready !== true || one.state === 'READY')
        .map(({ reason, ...one }) => (reason === '' ? one : { ...one, reason })),
    ),
  )
}

function change(io: ServerIo, state: State, name: string, action: string): ServedResponse {
  if (state.settings.mode !== 'explicit')
    throw new Refused(503, 'explicit model load / unload is not allowed if polling is enabled')
  if (action === 'load') load(io, state, name)
  else unload(state, name)
  return json('')
}

function infer(
  io: ServerIo,
  state: State,
  fd: number,
  request: ServedRequest,
  name: string,
  wanted: string,
): ServedResponse | 'later' {
  let later = false
  const respond = (type: string, act: () => void): ServedResponse =>
    within(type, () => {
      act()
      return json('')
    })
  let found: ReturnType<typeof modelNamed> | undefined
  const refusal = respond(PLAIN, () => {
    if (request.method !== 'POST') throw new Refused(405, 'Method Not Allowed')
    found = modelNamed(state, name, wanted)
  })
  if (!found) return refusal
  const {
    model: { config },
    number,
    version,
  } = found
  const response = respond(JSON_TYPE, () => {
    const { id, inputs, outputs, binary, classes } = readInfer(request, config)
    enqueueInference(io, state.batches, `${name}/${number}`, version.loaded!, {
      fd,
      inputs,
      outputs: outputs.length > 0 ? outputs : config.outputs.map((output) => output.name),
      what: { id, model: name, version: number, binary, classes },
    })
    later = true
  })
  return later ? 'later' : response
}

/** The response to a request that a model has answered. */
export function respondToInference(io: ServerIo, { models }: State, one: CompletedInference<Call>): ServedResponse {
  const {
    asked: { what },
    result,
  } = one
  const model = models.get(what.model)
  const stats = model?.versions.get(what.version)?.stats
  if (stats) recordInference(stats, one, io.now, io.wall)
  return within(JSON_TYPE, () => {
    if ('error' in result) throw internal(`onnx runtime error ${ERROR_NUMBERS[result.code]}: ${result.error}`)
    return inferResponse(what, model!.config, result.outputs)
  })
}
