import type { ElementType, Tensor } from '../../../contract/inference.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import type { ServedRequest } from '../../http/serve.ts'
import { toDatatype, toElementType } from '../datatypes.ts'
import { JsonError, Numeral, parseJson, type Json, type JsonObject } from '../json.ts'
import { countElements, createTensor } from '../tensors.ts'
import { fromBytes } from './binary.ts'
import type { ModelConfig, Port } from './model-config.ts'
import type { Call } from './state.ts'
import { internal, invalid } from './status.ts'

export interface InferRequest {
  id: string
  inputs: Record<string, Tensor>
  outputs: string[]
  binary: Call['binary']
  classes: Record<string, number>
}

/** RapidJSON's readers, with the messages of Triton's wrapper around them. */
const access = {
  member(object: Json, name: string): Json {
    const value = object instanceof Map ? object.get(name) : undefined
    if (value === undefined) throw internal(`attempt to access non-existing object member '${name}'`)
    return value
  },
  array(value: Json): Json[] {
    if (!Array.isArray(value)) throw internal('attempt to access JSON non-array as array')
    return value
  },
  string(value: Json): string {
    if (typeof value !== 'string') throw internal('attempt to access JSON non-string as string')
    return value
  },
  boolean(value: Json): boolean {
    if (typeof value !== 'boolean') throw internal('attempt to access JSON non-boolean as boolean')
    return value
  },
  unsigned(value: Json): bigint {
    if (!(value instanceof Numeral) || !/^\d+$/.test(value.text))
      throw internal('attempt to access JSON non-unsigned-integer as unsigned-integer')
    return BigInt(value.text)
  },
  signed(value: Json): bigint {
    if (!(value instanceof Numeral) || !value.isInteger)
      throw internal('attempt to access JSON non-signed-integer as signed-integer')
    return BigInt(value.text)
  },
  double(value: Json): number {
    if (!(value instanceof Numeral)) throw internal('attempt to access JSON non-number as double')
    return value.value
  },
}

/** Reads something, and says what if that fails. */
function parse<T>(what: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw internal(`Unable to parse '${what}': ${(error as Error).message}`)
  }
}

/**
 * Reads a request for inference. Source: https://github.com/triton-inference-server/server/blob/main/src/http_server.cc
 */
export function readInfer(
  { body, headers }: Pick<ServedRequest, 'body' | 'headers'>,
  config: ModelConfig,
): InferRequest {
  const header = getHeader({ headers }, 'inference-header-content-length')
  const length = header === undefined ? body.length : Number(header)
  if (!(length >= 0 && length <= body.length))
    throw invalid(`inference header size should be in range (0, ${body.length}), got: ${header}`)
  if (length === 0) return rawInput(body, config)
  const request = parseRequestJson(body.subarray(0, length))
  const id = request instanceof Map && request.has('id') ? parse('id', () => access.string(request.get('id')!)) : ''
  const parameters = request instanceof Map ? request.get('parameters') : undefined
  const allBinary = parameters instanceof Map && parameters.get('binary_data_output') === true
  const inputs = inputsOf(request, body.subarray(length), config, id)
  const outputs =
    request instanceof Map && request.has('outputs')
      ? parse('outputs', () => access.array(request.get('outputs')!))
      : []
  const named = outputs.map((output) => ({
    name: parse('name', () => access.string(access.member(output, 'name'))),
    parameters: (output as JsonObject).get('parameters'),
  }))
  const given = (name: string) =>
    named.flatMap(({ name: output, parameters }) =>
      parameters instanceof Map && parameters.has(name) ? [[output, parameters.get(name)!] as const] : [],
    )
  const read: InferRequest = {
    id,
    inputs,
    outputs: named.map(({ name }) => name),
    binary:
      named.length === 0 && allBinary
        ? 'all'
        : given('binary_data').flatMap(([name, value]) => (value === true ? [name] : [])),
    classes: Object.fromEntries(
      given('classification').map(([name, value]) => [
        name,
        Number(parse('classification', () => access.unsigned(value))),
      ]),
    ),
  }
  check(read, config)
  return read
}

export function parseRequestJson(bytes: Uint8Array): Json {
  try {
    return parseJson(bytes, { alone: true })
  } catch (error) {
    if (!(error instanceof JsonError)) throw error
    throw internal(`failed to parse the request JSON buffer: ${error.message} at ${error.offset}`)
  }
}

/** A body without a header is the data of the only input. */
function rawInput(body: Uint8Array, config: ModelConfig): InferRequest {
  const [port] = config.inputs
  if (config.inputs.length !== 1 || !port)
    throw refused(
      '',
      `Raw request must only have 1 input (found 1) to be deduced but got ${config.inputs.length} inputs in '${config.name}' model configuration`,
    )
  const sizes = [...(config.largestBatch > 0 ? [1] : []), ...port.dims]
  const known = countElements(sizes.map((size) => (size === -1 ? 1 : size)))
  const each = known * bytesOf(port.element)
  const shape = sizes.map((size) => (size === -1 ? Math.floor(body.length / each) : size))
  if (countElements(shape) * bytesOf(port.element) !== body.length)
    throw refused(
      '',
      `input byte size mismatch for input 'raw_input' for model '${config.name}'. Expected ${countElements(shape) * bytesOf(port.element)}, got ${body.length}`,
    )
  return { id: '', inputs: { [port.name]: fromBytes(port.element, shape, body) }, outputs: [], binary: [], classes: {} }
}

const bytesOf = (element: ElementType): number => Number(/\d+/.exec(element)?.[0] ?? 8) / 8

const refused = (id: string, message: string) => invalid(`[request id: ${id === '' ? '<id_unknown>' : id}] ${message}`)

function inputsOf(request: Json, binary: Uint8Array, { name: model }: ModelConfig, id: string): Record<string, Tensor> {
  const inputs: Record<string, Tensor> = {}
  let from = 0
  for (const input of parse('inputs', () => access.array(access.member(request, 'inputs')))) {
    const parameters = input instanceof Map ? input.get('parameters') : undefined
    const size = parameters instanceof Map ? parameters.get('binary_data_size') : undefined
    const given = [
      ...(input instanceof Map && input.has('data') ? ["'data'"] : []),
      ...(size === undefined ? [] : ["'binary_data_size'"]),
      ...(parameters instanceof Map && parameters.has('shared_memory_region') ? ["'shared_memory_region'"] : []),
    ]
    if (given.length !== 1) {
      throw invalid(
        `Input must set only one of the following fields: 'data', 'binary_data_size' in 'parameters', 'shared_memory_region' in 'parameters'. But ${given.length === 0 ? 'no field is set' : `set ${given.join(' ')}`}`,
      )
    }
    const name = parse('name', () => access.string(access.member(input, 'name')))
    const datatype = parse('datatype', () => access.string(access.member(input, 'datatype')))
    const shape = parse('shape', () =>
      access.array(access.member(input, 'shape')).map((one) => Number(access.unsigned(one))),
    )
    const element = toElementType(datatype)
    if (Object.hasOwn(inputs, name)) throw refused(id, `input '${name}' already exists in request`)
    if (!element) throw invalid(`invalid datatype for input ${name}`)
    if (size === undefined) {
      inputs[name] = fromJson(name, element, shape, (input as JsonObject).get('data') ?? null)
      continue
    }
    const length = Number(parse('binary_data_size', () => access.unsigned(size)))
    if (from + length > binary.length)
      throw invalid(
        `unexpected size for input '${name}', expecting ${from + length - binary.length} additional bytes for model '${model}'`,
      )
    inputs[name] = fromBytes(element, shape, binary.subarray(from, from + length))
    from += length
  }
  if (from < binary.length) throw invalid(`unexpected additional input data for model '${model}'`)
  return inputs
}

function fromJson(name: string, element: ElementType, shape: number[], data: Json): Tensor {
  if (element === 'float16')
    throw invalid(`receiving FP16 data via JSON is not supported. Please use the binary data format for input ${name}`)
  const isBig = element === 'int64' || element === 'uint64'
  const read =
    element === 'string'
      ? access.string
      : element === 'bool'
        ? access.boolean
        : element.startsWith('float')
          ? access.double
          : element.startsWith('u')
            ? access.unsigned
            : access.signed
  return parse('data', () => {
    const count = countElements(shape)
    const flat = (access.array(data) as unknown[]).flat(Infinity) as Json[]
    const values = flat.slice(0, count).map((one) => {
      const value = read(one)
      return typeof value === 'bigint' && !isBig ? Number(value) : value
    })
    if (flat.length !== count) throw internal("Shape does not match true shape of 'data' field")
    return createTensor(element, shape, values)
  })
}

/**
 * Whether the model takes these inputs. Source:
 * https://github.com/triton-inference-server/core/blob/main/src/infer_request.cc
 */
function check(
  { id, inputs, outputs }: InferRequest,
  { name: model, inputs: ports, outputs: results, largestBatch }: ModelConfig,
): void {
  const unknown = outputs.find((output) => !results.some(({ name }) => name === output))
  if (unknown !== undefined) throw invalid(`unexpected inference output '${unknown}' for model '${model}'`)
  const names = Object.keys(inputs)
  const needed = ports.filter(({ optional }) => !optional)
  if (names.length > ports.length || names.length < needed.length) {
    const missing = needed.filter(({ name }) => !names.includes(name)).map(({ name }) => `'${name}'`)
    const expected =
      needed.length === ports.length
        ? `expected ${ports.length} inputs`
        : `expected number of inputs between ${needed.length} and ${ports.length}`
    // The real message has lost its bracket where nothing is missing.
    throw refused(
      id,
      `${expected} but got ${names.length} inputs for model '${model}'. Got input(s) [${names
        .toReversed()
        .map((name) => `'${name}'`)
        .join(
          ',',
        )}], but missing required input(s) ${missing.length > 0 ? `[${missing.join(',')}` : ''}]. Please provide all required input(s).`,
    )
  }
  const portOf = (name: string): Port => {
    const port = ports.find((one) => one.name === name)
    if (!port) throw invalid(`unexpected inference input '${name}' for model '${model}'`)
    return port
  }
  const tensors = Object.entries(inputs).map(([name, tensor]) => ({ name, tensor, port: portOf(name) }))
  if (largestBatch > 0) {
    for (const {
      name,
      tensor: { shape },
    } of tensors) {
      if (shape.length === 0)
        throw refused(id, `input '${name}' has no shape but model requires batch dimension for '${model}'`)
      if (shape[0] !== tensors[0]!.tensor.shape[0])
        throw refused(id, `input '${name}' batch size does not match other inputs for '${model}'`)
    }
    if ((tensors[0]?.tensor.shape[0] ?? 0) > largestBatch)
      throw refused(id, `inference request batch-size must be <= ${largestBatch} for '${model}'`)
  }
  for (const {
    name,
    tensor: { type, shape },
    port,
  } of tensors) {
    if (type !== port.element)
      throw refused(
        id,
        `inference input '${name}' data-type is '${toDatatype(type)}', but model '${model}' expects '${toDatatype(port.element)}'`,
      )
    const wanted = largestBatch > 0 ? [-1, ...port.dims] : port.dims
    if (shape.length === wanted.length && wanted.every((size, i) => size === -1 || size === shape[i])) continue
    const note =
      largestBatch > 0
        ? 'NOTE: Setting a non-zero max_batch_size in the model config requires a batch dimension to be prepended to each input shape. If you want to specify the full shape including the batch dim in your input dims config, try setting max_batch_size to zero. See the model configuration docs for more info on max_batch_size.'
        : ''
    throw refused(
      id,
      `unexpected shape for input '${name}' for model '${model}'. Expected [${wanted.join(',')}], got [${shape.join(',')}]. ${note}`,
    )
  }
}
