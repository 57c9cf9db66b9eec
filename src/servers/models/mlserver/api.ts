import { ModelError } from '../../../contract/inference.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import type { ServerIo } from '../../server.ts'
import { randomUuid } from '../../uuid.ts'
import { enqueueInference, getModelSession, type CompletedInference } from '../batches.ts'
import { ERROR_NUMBERS } from '../onnx-errors.ts'
import { parseInputTensors, responseBody, Unreadable } from './infer.ts'
import { listModels, load, modelNamed } from './repository.ts'
import type { Call, Model, State } from './state.ts'
import { readBody } from './validate.ts'

const json = (content: unknown, status = 200): ServedResponse => ({
  status,
  type: 'application/json',
  body: typeof content === 'string' ? content : JSON.stringify(content),
})
const nothing = (): ServedResponse => ({ status: 200, type: '', body: '' })
const error = (status: number, message: string): ServedResponse => json({ error: message }, status)

const MODEL = /^\/v2\/models\/([^/]+)(?:\/versions\/([^/]+))?(?:\/(infer|ready))?$/
const CONTROL = /^\/v2\/repository\/(?:(index)|models\/([^/]+)\/(load|unload))$/

/**
 * The Open Inference Protocol as MLServer answers it. Source:
 * https://github.com/SeldonIO/MLServer/blob/master/mlserver/rest/app.py
 */
export function answer(io: ServerIo, state: State, fd: number, request: ServedRequest): ServedResponse | 'later' {
  const { path, method } = request
  const [isModel, name = '', version = null, kind] = MODEL.exec(path) ?? []
  const [isControl, index, target = '', action] = CONTROL.exec(path) ?? []
  const wanted = isControl !== undefined || kind === 'infer' ? 'POST' : 'GET'
  if (isModel === undefined && isControl === undefined && !/^\/v2(\/health\/(live|ready))?$/.test(path))
    return json({ detail: 'Not Found' }, 404)
  if (method !== wanted) return json({ detail: 'Method Not Allowed' }, 405)
  if (path === '/v2') return json({ name: state.settings.name, version: '1.7.1', extensions: [] })
  if (index !== undefined) return indexOf(io, state, request.body)
  if (isControl !== undefined) return change(io, state, target, action!)
  if (isModel === undefined) return nothing()
  if (kind === 'infer') return infer(io, state, fd, request.body, name, version)
  const model = modelNamed(state, name, version)
  if (!model) return error(404, notFound(name, version))
  return kind === 'ready' ? nothing() : json(metadataOf(model))
}

const notFound = (name: string, version: string | null): string =>
  version === null ? `Model ${name} not found` : `Model ${name} with version ${version} not found`

/** What the model's settings say: MLServer does not look into the model. */
function metadataOf({ name, settings }: Model): object {
  const parameters = isRecord(settings['parameters']) ? settings['parameters']['content_type'] : undefined
  return {
    name,
    versions: settings['versions'] ?? [],
    platform: settings['platform'] ?? '',
    inputs: settings['inputs'] ?? [],
    outputs: settings['outputs'] ?? [],
    parameters: parameters === undefined ? {} : { content_type: parameters },
  }
}

function indexOf(io: ServerIo, state: State, bytes: Uint8Array): ServedResponse {
  const read = readBody(bytes, 'index')
  if ('mistakes' in read) return json({ detail: read.mistakes }, 422)
  const items = listModels(io, state).map(({ name, version }) => ({
    name,
    ...(version === null ? {} : { version }),
    state: modelNamed(state, name, null) ? 'READY' : 'UNAVAILABLE',
    reason: '',
  }))
  return json(items.filter(({ state: now }) => read.body['ready'] !== true || now === 'READY'))
}

function change(io: ServerIo, state: State, name: string, action: string): ServedResponse {
  if (action === 'unload') {
    if (!modelNamed(state, name, null)) return error(404, notFound(name, null))
    state.models = state.models.filter((model) => model.name !== name)
    return nothing()
  }
  const listed = listModels(io, state).filter((model) => model.name === name)
  if (listed.length === 0) return error(404, notFound(name, null))
  try {
    for (const model of listed) load(io, state, model)
  } catch (reason) {
    if (!(reason instanceof ModelError)) throw reason
    io.problem('model', `MLServer cannot load ${name}: ${reason.message}`)
    return reason.code === 'NO_SUCHFILE'
      ? error(422, reason.message)
      : { status: 500, type: 'text/plain; charset=utf-8', body: 'Internal Server Error' }
  }
  state.models = state.models.filter(
    (model) => model.name !== name || listed.some(({ version }) => version === model.version),
  )
  return nothing()
}

function infer(
  io: ServerIo,
  state: State,
  fd: number,
  bytes: Uint8Array,
  name: string,
  version: string | null,
): ServedResponse | 'later' {
  const read = readBody(bytes, 'infer')
  if ('mistakes' in read) return json({ detail: read.mistakes }, 422)
  const { body } = read
  const call: Call = {
    id: typeof body['id'] === 'string' ? body['id'] : randomUuid(io),
    name,
    version,
    asked: version,
    at: io.now,
  }
  const fails = (response: ServedResponse): ServedResponse => {
    count(state, call, io.now, false)
    return response
  }
  const model = modelNamed(state, name, version)
  if (!model) return fails(error(404, notFound(name, version)))
  call.version = model.version
  try {
    const inputs = parseInputTensors(body)
    const session = getModelSession(io, model.loaded)
    const missing = session.inputs
      .filter((input) => !Object.hasOwn(inputs, input.name))
      .map((input) => `'${input.name}'`)
    if (missing.length > 0)
      return fails(
        error(
          400,
          `Required inputs (${listed(missing)}) are missing from input feed (${listed(Object.keys(inputs).map((one) => `'${one}'`))}).`,
        ),
      )
    const outputs = ((body['outputs'] ?? []) as { name: string }[]).map((output) => output.name)
    enqueueInference(io, state.batches, `${name}/${model.version ?? ''}`, model.loaded, {
      fd,
      inputs,
      outputs,
      what: call,
    })
    return 'later'
  } catch (reason) {
    if (!(reason instanceof Unreadable)) throw reason
    io.log(`ValueError: ${reason.message}`)
    return fails({ status: 500, type: 'text/plain; charset=utf-8', body: 'Internal Server Error' })
  }
}

const listed = (names: string[]): string => `[${names.join(', ')}]`

/** The response to a request that a model has answered. */
export function respondToInference(
  io: ServerIo,
  state: State,
  { asked: { what }, result }: CompletedInference<Call>,
): ServedResponse {
  count(state, what, io.now, !('error' in result))
  return 'error' in result
    ? error(400, `[ONNXRuntimeError] : ${ERROR_NUMBERS[result.code]} : ${result.code} : ${result.error}`)
    : json(responseBody(what, result.outputs))
}

function count({ counts }: State, { name, asked, at }: Call, now: Ns, isOk: boolean): void {
  const labels = `model="${name}",version="${asked ?? 'None'}"`
  const known = counts.get(labels) ?? { success: 0, failure: 0, seconds: 0 }
  counts.set(labels, known)
  known[isOk ? 'success' : 'failure']++
  known.seconds += (now - at) / SECOND
}

/** Python's client writes every number with a fraction. */
export function metricsPage({ counts }: State): string {
  const number = (value: number): string => (Number.isInteger(value) ? `${value}.0` : String(value))
  const family = (
    name: string,
    help: string,
    type: string,
    lines: (labels: string, one: { success: number; failure: number; seconds: number }) => string[],
  ): string =>
    `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${[...counts]
      .flatMap(([labels, one]) => lines(labels, one))
      .map((line) => `${line}\n`)
      .join('')}`
  return [
    family(
      'model_infer_request_success_total',
      'Model infer request success count',
      'counter',
      (labels, { success }) => [`model_infer_request_success_total{${labels}} ${number(success)}`],
    ),
    family(
      'model_infer_request_failure_total',
      'Model infer request failure count',
      'counter',
      (labels, { failure }) => [`model_infer_request_failure_total{${labels}} ${number(failure)}`],
    ),
    family(
      'model_infer_request_duration',
      'Model infer request duration',
      'summary',
      (labels, { success, failure, seconds }) => [
        `model_infer_request_duration_count{${labels}} ${number(success + failure)}`,
        `model_infer_request_duration_sum{${labels}} ${number(seconds)}`,
      ],
    ),
  ].join('')
}
