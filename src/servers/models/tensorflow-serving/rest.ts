import { percentDecode } from '../../../lib/percent-decode.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import type { ServerIo } from '../../server.ts'
import { enqueueInference, getModelSession, type CompletedInference, type LoadedModel } from '../batches.ts'
import { JsonError, parseJson, type JsonObject } from '../json.ts'
import { examplesToTensors, readExamples } from './examples.ts'
import { isObject } from './json-tensor.ts'
import { metadataBody, statusBody } from './metadata.ts'
import { countRequest, metricsPage, timeRequest, timeRun } from './metrics.ts'
import { malformed, readPredictRequest } from './predict-request.ts'
import { classesBody, errorBody, predictBody, resultsBody } from './responses.ts'
import type { Call, Method, State } from './state.ts'
import { HTTP_STATUS, invalid, Refused, type Code } from './status.ts'

/** The only signature of an ONNX model. */
const SIGNATURE = 'serving_default'
const NOT_FOUND: ServedResponse = {
  status: 404,
  type: 'text/html',
  body: '<HTML><HEAD>\n<TITLE>404 Not Found</TITLE>\n</HEAD><BODY>\n<H1>Not Found</H1>\n</BODY></HTML>\n',
}

/** The REST API. Source: https://github.com/tensorflow/serving/blob/master/tensorflow_serving/g3doc/api_rest.md */
export function answer(io: ServerIo, state: State, fd: number, request: ServedRequest): ServedResponse | 'later' {
  const { method, path, headers } = request
  if (path === state.settings.metrics) return { status: 200, type: 'text/plain', body: metricsPage(state.metrics) }
  if (!/^\/v1\//i.test(path)) return NOT_FOUND
  if (method === 'OPTIONS')
    return responseOf(
      state,
      '',
      /https?:\/\//.test(getHeader({ headers }, 'origin') ?? '') ? 'OK' : 'FAILED_PRECONDITION',
      '',
    )
  const target: Target = { model: '' }
  return bodyOr(state, target, () => dispatch(io, state, fd, request, target)) ?? 'later'
}

/** The response to a request that a model has answered. */
export function respondToInference(
  io: ServerIo,
  state: State,
  { asked: { what }, result, began, first }: CompletedInference<Call>,
): ServedResponse {
  if (first) timeRun(state.metrics, what.model, io.now - began)
  const response = bodyOr(state, what, () => {
    if ('error' in result) throw invalid(result.error)
    return bodyOf(what, result.outputs)
  })!
  if (response.status === 200) timeRequest(state.metrics, what.model, what.method, io.now - what.at)
  return response
}

function bodyOf(
  { method, format }: Call,
  outputs: Extract<CompletedInference<Call>['result'], { outputs: unknown }>['outputs'],
): string {
  if (method === 'predict') return predictBody(format, outputs)
  const scores = Object.values(outputs).find(({ type }) => type === 'float32' || type === 'float64')
  if (!scores)
    throw invalid(
      `Expected ${method === 'regress' ? 'regression' : 'classification'} signature outputs to contain at least one float tensor`,
    )
  const values = Array.from(scores.data as Float32Array | Float64Array)
  if (method === 'regress') return resultsBody(values)
  const each = values.length / (scores.shape[0] ?? 1)
  return classesBody(
    Array.from({ length: scores.shape[0] ?? 1 }, (_, row) =>
      values.slice(row * each, (row + 1) * each).map((score) => ['', score]),
    ),
  )
}

/** The response with a body, or with the error that came instead; null: later. */
function bodyOr(state: State, target: { model: string }, make: () => string | null): ServedResponse | null {
  try {
    const body = make()
    return body === null ? null : responseOf(state, target.model, 'OK', body)
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    return responseOf(state, target.model, error.code, errorBody(error.message))
  }
}

function responseOf({ metrics, settings }: State, model: string, code: Code, body: string): ServedResponse {
  countRequest(metrics, model, code)
  const cors = {
    'Access-Control-Allow-Origin': '*',
    'Access-Control-Allow-Methods': 'POST, GET',
    'Access-Control-Allow-Headers': 'Content-Type',
  }
  return { status: HTTP_STATUS[code], type: 'application/json', body, ...(settings.cors ? { headers: cors } : {}) }
}

interface Target {
  model: string
  version?: number
  label?: string
}

const CALL = /^\/v1\/models\/([^/:]+)(?:\/versions\/(\d+)|\/labels\/([^/:]+))?:(classify|regress|predict)$/i
const LOOK = /^\/v1\/models(?:\/([^/:]+))?(?:\/versions\/(\d+)|\/labels\/([^/:]+))?(?:\/(metadata))?$/i

/** null: the request waits for its model. */
function dispatch(
  io: ServerIo,
  state: State,
  fd: number,
  { method, path, body }: ServedRequest,
  target: Target,
): string | null {
  const found = (method === 'POST' ? CALL : method === 'GET' ? LOOK : null)?.exec(path)
  const [, name = '', version, label, verb] = found ?? []
  Object.assign(target, { model: percentDecode(name), ...(label === undefined ? {} : { label: percentDecode(label) }) })
  if (version !== undefined) {
    if (BigInt(version) >= 2n ** 63n) throw invalid(`Failed to convert version: ${version} to numeric.`)
    target.version = Number(version)
  }
  if (!found) throw invalid(`Malformed request: ${method} ${path}`)
  if (method === 'POST') return call(io, state, fd, target, verb!.toLowerCase() as Method, body)
  if (target.model === '') throw invalid('Missing model name in request.')
  return verb === undefined
    ? statusBody(state.versions, target.model, target.version)
    : metadataBody(io, servableOf(state, target))
}

/** The version that answers: the newest one, unless the request names another. */
function servableOf({ versions, labels }: State, { model, version, label }: Target): LoadedModel {
  const labelled = label === undefined ? undefined : labels[model]?.[label]
  if (label !== undefined && labelled === undefined) throw invalid(`Unrecognized servable version label: ${label}`)
  const number = version ?? labelled
  const [found] = versions
    .filter((one) => one.model === model && one.loaded && (number === undefined || one.number === number))
    .sort((a, b) => b.number - a.number)
  if (!found)
    throw new Refused(
      'NOT_FOUND',
      `Servable not found for request: ${number === undefined ? `Latest(${model})` : `Specific(${model}, ${number})`}`,
    )
  return found.loaded!
}

function call(io: ServerIo, state: State, fd: number, target: Target, method: Method, bytes: Uint8Array): null {
  const body = parsed(bytes)
  const signature = body.get('signature_name')
  if (signature !== undefined && typeof signature !== 'string')
    throw malformed(body, "not formatted correctly. 'signature_name' key must be a string value.")
  const examples = method === 'predict' ? null : readExamples(body)
  const model = servableOf(state, target)
  if (signature !== undefined && signature !== '' && signature !== SIGNATURE) {
    throw examples
      ? new Refused('FAILED_PRECONDITION', `No signature was found with the name: ${signature}`)
      : invalid(`Serving signature name: "${signature}" not found in signature def`)
  }
  const { inputs: infos } = getModelSession(io, model)
  const { format, inputs } = examples
    ? { format: 'row' as const, inputs: examplesToTensors(examples, infos) }
    : readPredictRequest(body, infos)
  enqueueInference(io, state.batches, `${model.name}/${model.version}`, model, {
    fd,
    inputs,
    outputs: [],
    what: { method, model: target.model, format, at: io.now },
  })
  return null
}

function parsed(bytes: Uint8Array): JsonObject {
  if (bytes.length === 0) throw invalid('JSON Parse error: The document is empty')
  try {
    const body = parseJson(bytes)
    if (!isObject(body)) throw malformed(body, 'Is not object')
    return body
  } catch (error) {
    if (!(error instanceof JsonError)) throw error
    throw invalid(`JSON Parse error: ${error.message} at offset: ${error.offset}`)
  }
}
