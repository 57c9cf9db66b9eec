import type { ElementType, ModelSession, ValueInfo } from '../../../contract/inference.ts'
import {
  ANY,
  getMessageField,
  listMessageFields,
  getNumberField,
  readTextProto,
  getStringField,
  listStringFields,
  type Message,
  type Schema,
} from '../text-proto.ts'
import { toDatatype } from '../datatypes.ts'
import { invalid } from './status.ts'

/**
 * What Triton knows of a model, from its `config.pbtxt` or from the model itself. `batch`: how requests are batched, if
 * they are; the delay is in microseconds.
 */
export interface ModelConfig {
  name: string
  platform: string
  backend: string
  versions: 'all' | { latest: number } | { specific: number[] }
  largestBatch: number
  inputs: Port[]
  outputs: Port[]
  batch: { preferred: number[]; delay: number } | null
  instances: number
  file: string
  labels: Record<string, string>
}

/** An input or output: its dimensions without those of the batch. -1: any size. */
export interface Port {
  name: string
  element: ElementType
  dims: number[]
  optional: boolean
}

const PORT: Schema = {
  name: null,
  data_type: null,
  format: null,
  dims: null,
  reshape: { shape: null },
  is_shape_tensor: null,
  allow_ragged_batch: null,
  optional: null,
  is_non_linear_format_io: null,
  label_filename: null,
}
/** Source: https://github.com/triton-inference-server/common/blob/main/protobuf/model_config.proto */
const CONFIG: Schema = {
  name: null,
  platform: null,
  backend: null,
  runtime: null,
  version_policy: { latest: { num_versions: null }, all: {}, specific: { versions: null } },
  max_batch_size: null,
  input: PORT,
  output: PORT,
  dynamic_batching: {
    preferred_batch_size: null,
    max_queue_delay_microseconds: null,
    preserve_ordering: null,
    priority_levels: null,
    default_priority_level: null,
    default_queue_policy: ANY,
    priority_queue_policy: ANY,
  },
  instance_group: {
    name: null,
    kind: null,
    count: null,
    gpus: null,
    rate_limiter: ANY,
    secondary_devices: ANY,
    profile: null,
    passive: null,
    host_policy: null,
  },
  default_model_filename: null,
  batch_input: ANY,
  batch_output: ANY,
  optimization: ANY,
  sequence_batching: ANY,
  ensemble_scheduling: ANY,
  cc_model_filenames: ANY,
  metric_tags: ANY,
  parameters: ANY,
  model_warmup: ANY,
  model_operations: ANY,
  model_transaction_policy: ANY,
  model_repository_agents: ANY,
  response_cache: ANY,
}

/** Reads a model's own settings. Throws a TextProtoError. */
export function readConfig(text: string, folder: string): ModelConfig {
  const read = readTextProto(text, 'inference.ModelConfig', CONFIG)
  const name = getStringField(read, 'name') || folder
  if (name !== folder)
    throw invalid(`unexpected directory name '${folder}' for model '${name}', directory name must equal model name`)
  const policy = getMessageField(read, 'version_policy')
  const specific = getMessageField(policy, 'specific')
  const batching = getMessageField(read, 'dynamic_batching')
  const largestBatch = getNumberField(read, 'max_batch_size') ?? 0
  const preferred = listStringFields(batching ?? new Map(), 'preferred_batch_size').map(Number)
  const over = preferred.find((size) => size > largestBatch)
  if (over !== undefined) throw invalid(`dynamic batching preferred size must be <= max batch size for ${name}`)
  const platform = getStringField(read, 'platform') ?? ''
  return {
    name,
    platform,
    backend: getStringField(read, 'backend') || (platform === 'onnxruntime_onnx' ? 'onnxruntime' : ''),
    versions: specific
      ? { specific: listStringFields(specific, 'versions').map(Number) }
      : policy?.has('all')
        ? 'all'
        : { latest: getNumberField(getMessageField(policy, 'latest'), 'num_versions') ?? 1 },
    largestBatch,
    inputs: listMessageFields(read, 'input').map(portOf),
    outputs: listMessageFields(read, 'output').map(portOf),
    batch: batching
      ? {
          preferred: preferred.length > 0 ? preferred : [largestBatch],
          delay: getNumberField(batching, 'max_queue_delay_microseconds') ?? 0,
        }
      : null,
    instances:
      listMessageFields(read, 'instance_group').reduce(
        (sum, group) => sum + (getNumberField(group, 'count') ?? 1),
        0,
      ) || 1,
    file: getStringField(read, 'default_model_filename') ?? '',
    labels: Object.fromEntries(
      listMessageFields(read, 'output').flatMap((output) =>
        getStringField(output, 'label_filename')
          ? [[getStringField(output, 'name')!, getStringField(output, 'label_filename')!]]
          : [],
      ),
    ),
  }
}

export const defaultModelConfig = (name: string): ModelConfig => ({
  name,
  platform: '',
  backend: '',
  versions: { latest: 1 },
  largestBatch: 0,
  inputs: [],
  outputs: [],
  batch: null,
  instances: 1,
  file: '',
  labels: {},
})

const portOf = (port: Message): Port => ({
  name: getStringField(port, 'name') ?? '',
  element: elementNamed(getStringField(port, 'data_type') ?? ''),
  dims: listStringFields(port, 'dims').map(Number),
  optional: getStringField(port, 'optional') === 'true',
})

const ELEMENTS: readonly ElementType[] = [
  'bool',
  'uint8',
  'uint16',
  'uint32',
  'uint64',
  'int8',
  'int16',
  'int32',
  'int64',
  'float16',
  'float32',
  'float64',
  'string',
]
const typeNameOf = (element: ElementType): string =>
  element === 'string' ? 'TYPE_STRING' : `TYPE_${toDatatype(element)}`

function elementNamed(name: string): ElementType {
  const element = ELEMENTS.find((one) => typeNameOf(one) === name)
  if (!element) throw invalid(`model input or output has the data type '${name}', which a lab does not know`)
  return element
}

const sizesOf = ({ shape }: ValueInfo): number[] => shape.map((size) => (typeof size === 'number' ? size : -1))

/**
 * Completes the settings from the model. Source:
 * https://github.com/triton-inference-server/onnxruntime_backend/blob/main/src/onnxruntime.cc
 */
export function autoCompleteConfig(
  config: ModelConfig,
  { inputs, outputs }: ModelSession,
  largestBatch: number,
): ModelConfig {
  const known = {
    ...config,
    platform: config.platform || (config.backend === '' ? 'onnxruntime_onnx' : ''),
    backend: config.backend || 'onnxruntime',
    file: config.file || 'model.onnx',
  }
  if (config.inputs.length > 0 && config.outputs.length > 0) return known
  const hasBatches = [...inputs, ...outputs].every((port) => sizesOf(port)[0] === -1)
  if (!hasBatches && config.largestBatch !== 0)
    throw invalid(
      `autofill failed for model '${config.name}': model does not support batching while non-zero max_batch_size is specified`,
    )
  const most = hasBatches ? config.largestBatch || largestBatch : 0
  const ports = (infos: readonly ValueInfo[]): Port[] =>
    infos.map((info) => ({
      name: info.name,
      element: info.element ?? 'float32',
      dims: most > 0 ? sizesOf(info).slice(1) : sizesOf(info),
      optional: false,
    }))
  return {
    ...known,
    largestBatch: most,
    batch: config.batch ?? (most > 1 ? { preferred: [most], delay: 0 } : null),
    inputs: config.inputs.length > 0 ? config.inputs : ports(inputs),
    outputs: config.outputs.length > 0 ? config.outputs : ports(outputs),
  }
}

/** The settings as `/v2/models/NAME/config` shows them. */
export function configBody({
  name,
  platform,
  backend,
  versions,
  largestBatch,
  inputs,
  outputs,
  batch,
  instances,
  file,
  labels,
}: ModelConfig): string {
  const group = {
    name: instances === 1 ? name : `${name}_0`,
    kind: 'KIND_CPU',
    count: instances,
    gpus: [],
    secondary_devices: [],
    profile: [],
    passive: false,
    host_policy: '',
  }
  return JSON.stringify({
    name,
    platform,
    backend,
    runtime: '',
    version_policy:
      versions === 'all'
        ? { all: {} }
        : 'latest' in versions
          ? { latest: { num_versions: versions.latest } }
          : { specific: { versions: versions.specific } },
    max_batch_size: largestBatch,
    input: inputs.map(({ name, element, dims, optional }) => ({
      name,
      data_type: typeNameOf(element),
      format: 'FORMAT_NONE',
      dims,
      is_shape_tensor: false,
      allow_ragged_batch: false,
      optional,
      is_non_linear_format_io: false,
    })),
    output: outputs.map(({ name, element, dims }) => ({
      name,
      data_type: typeNameOf(element),
      dims,
      label_filename: labels[name] ?? '',
      is_shape_tensor: false,
      is_non_linear_format_io: false,
    })),
    batch_input: [],
    batch_output: [],
    optimization: {
      priority: 'PRIORITY_DEFAULT',
      input_pinned_memory: { enable: true },
      output_pinned_memory: { enable: true },
      gather_kernel_buffer_threshold: 0,
      eager_batching: false,
    },
    ...(batch
      ? {
          dynamic_batching: {
            preferred_batch_size: batch.preferred,
            max_queue_delay_microseconds: batch.delay,
            preserve_ordering: false,
            priority_levels: 0,
            default_priority_level: 0,
            priority_queue_policy: {},
          },
        }
      : {}),
    instance_group: [group],
    default_model_filename: file,
    cc_model_filenames: {},
    metric_tags: {},
    parameters: {},
    model_warmup: [],
  })
}
