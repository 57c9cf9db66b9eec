import type { ProcessSpec } from '../../../contract/process.ts'
import { msToNs, SECOND, type Ns } from '../../../lib/time.ts'
import { ServerExit } from '../../server.ts'
import type { Policy } from '../batches.ts'
import { joinPath } from '../files.ts'
import {
  getMessageField,
  listMessageFields,
  getNumberField,
  readTextProto,
  getStringField,
  TextProtoError,
  listStringFields,
  type Message,
  type Schema,
} from '../text-proto.ts'

/**
 * The flags of tensorflow_model_server that a lab reads. Source:
 * https://github.com/tensorflow/serving/blob/master/tensorflow_serving/model_servers/main.cc
 */
const FLAGS = {
  port: '8500',
  rest_api_port: '8501',
  rest_api_enable_cors_support: 'false',
  enable_batching: 'false',
  batching_parameters_file: '',
  model_config_file: '',
  model_config_file_poll_wait_seconds: '0',
  model_name: 'default',
  model_base_path: '',
  file_system_poll_wait_seconds: '1',
  max_num_load_retries: '5',
  load_retry_interval_micros: '60000000',
  allow_version_labels_for_unavailable_models: 'false',
  monitoring_config_file: '',
}
type Flags = typeof FLAGS
/** Flags that make no difference in a lab. */
const WITHOUT_EFFECT =
  /^(grpc_.*|rest_api_num_threads|rest_api_timeout_in_ms|num_(un)?load_threads|flush_filesystem_caches|tensorflow_.*|enable_model_warmup|num_request_iterations_for_warmup|per_process_gpu_memory_fraction|saved_model_tags|platform_config_file|remove_unused_.*|prefer_tflite_model|num_tflite_.*|enable_signature_method_name_check|xla_.*|enable_profiler|thread_pool_factory_config_file|mixed_precision|skip_initialize_tpu|enable_grpc_healthcheck_service|enable_serialization_as_tensor_content|enable_per_model_batching_parameters|ssl_config_file|use_alts_credentials|force_allow_any_version_labels_for_unavailable_models)$/

export interface ModelConfig {
  name: string
  basePath: string
  versions: 'all' | { latest: number } | { specific: number[] }
  labels: Record<string, number>
}

export interface Settings {
  port: number
  cors: boolean
  /** How often the folders of the models are looked at, and the file that names them. 0: only at the start. */
  pollEvery: Ns
  configEvery: Ns
  configFile: string
  retries: number
  retryAfter: Ns
  labelsBeforeVersions: boolean
  /** The path of the metrics; null if there are none. */
  metrics: string | null
  policy: Policy
}

type Texts = Readonly<Record<string, string>>

/** `unknown`: words of the command that the server does not know. It prints them and goes on. */
export function parseServingFlags({ argv, env }: Pick<ProcessSpec, 'argv' | 'env'>): {
  flags: Flags
  unknown: string[]
} {
  const name = env['MODEL_NAME'] ?? 'model'
  const flags = { ...FLAGS, model_name: name, model_base_path: `${env['MODEL_BASE_PATH'] ?? '/models'}/${name}` }
  const unknown: string[] = []
  const words = argv.filter((word) => !/(^|\/)(tensorflow_model_server|tf_serving_entrypoint\.sh)$/.test(word))
  for (let i = 0; i < words.length; i++) {
    const [, flag = '', value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(words[i]!) ?? []
    if (Object.hasOwn(FLAGS, flag))
      flags[flag as keyof Flags] = value ?? (/^--/.test(words[i + 1] ?? '--') ? 'true' : words[++i]!)
    else if (!WITHOUT_EFFECT.test(flag)) unknown.push(words[i]!)
  }
  for (const [flag, normal] of Object.entries(FLAGS)) {
    const value = flags[flag as keyof Flags]
    if (/^\d+$/.test(normal) && !/^-?\d+$/.test(value))
      throw new ServerExit(`Couldn't interpret value ${value} for flag ${flag}.`, 255)
  }
  return { flags, unknown }
}

export function readServingSettings(flags: Flags, texts: Texts): Settings {
  const metrics =
    flags.monitoring_config_file === ''
      ? undefined
      : getMessageField(
          fileOf(texts, flags.monitoring_config_file, 'MonitoringConfig', MONITORING),
          'prometheus_config',
        )
  return {
    port: Number(flags.rest_api_port),
    cors: isTrue(flags.rest_api_enable_cors_support),
    pollEvery: Number(flags.file_system_poll_wait_seconds) * SECOND,
    configEvery: Number(flags.model_config_file_poll_wait_seconds) * SECOND,
    configFile: flags.model_config_file,
    retries: Number(flags.max_num_load_retries),
    retryAfter: msToNs(Math.max(0, Number(flags.load_retry_interval_micros)) / 1000),
    labelsBeforeVersions: isTrue(flags.allow_version_labels_for_unavailable_models),
    metrics: isTrue(getStringField(metrics, 'enable') ?? '')
      ? getStringField(metrics, 'path') || '/monitoring/prometheus/metrics'
      : null,
    policy: policyOf(flags, texts),
  }
}

const isTrue = (value: string): boolean => /^(true|1|t)$/i.test(value)

function policyOf(flags: Flags, texts: Texts): Policy {
  const alone: Policy = { instances: 1, most: 1, unit: 'rows', preferred: [], delay: 0 }
  if (!isTrue(flags.enable_batching)) {
    if (flags.batching_parameters_file !== '')
      throw startupError(
        'INVALID_ARGUMENT: server_options.batching_parameters_file is set without setting server_options.enable_batching to true.',
      )
    return alone
  }
  const given =
    flags.batching_parameters_file === ''
      ? undefined
      : fileOf(texts, flags.batching_parameters_file, 'BatchingParameters', BATCHING)
  const value = (name: string, normal: number): number =>
    getNumberField(getMessageField(given, name), 'value') ?? normal
  return {
    ...alone,
    instances: value('num_batch_threads', 1),
    most: value('max_batch_size', 1000),
    delay: msToNs(value('batch_timeout_micros', 0) / 1000),
  }
}

const VALUE: Schema = { value: null }
const BATCHING: Schema = {
  max_batch_size: VALUE,
  batch_timeout_micros: VALUE,
  max_enqueued_batches: VALUE,
  num_batch_threads: VALUE,
  thread_pool_name: VALUE,
  allowed_batch_sizes: null,
  pad_variable_length_inputs: null,
}
const MONITORING: Schema = { prometheus_config: { enable: null, path: null } }
const MODELS: Schema = {
  model_config_list: {
    config: {
      name: null,
      base_path: null,
      model_type: null,
      model_platform: null,
      version_labels: { key: null, value: null },
      model_version_policy: { latest: { num_versions: null }, all: {}, specific: { versions: null } },
      logging_config: {
        log_collector_config: { type: null, filename_prefix: null },
        sampling_config: { sampling_rate: null },
      },
    },
  },
}

export const startupError = (status: string): ServerExit =>
  new ServerExit(`Failed to start server. Error: ${status}`, 255)

function fileOf(texts: Texts, path: string, type: string, schema: Schema): Message {
  const text = texts[joinPath(path)]
  if (text === undefined) throw startupError(`NOT_FOUND: ${path}; No such file or directory`)
  try {
    return readTextProto(text, `tensorflow.serving.${type}`, schema)
  } catch (error) {
    if (!(error instanceof TextProtoError)) throw error
    throw startupError(
      `INVALID_ARGUMENT: Invalid protobuf file: '${path}'\nError parsing text-format tensorflow.serving.${type}: ${error.message}`,
    )
  }
}

/** The models that the flags name, or the file of `--model_config_file`. Throws a ServerExit. */
export function readModelConfigs(
  { model_config_file: path, model_name: name, model_base_path: basePath }: Flags,
  texts: Texts,
): ModelConfig[] {
  if (path === '') return [{ name, basePath, versions: { latest: 1 }, labels: {} }]
  const models = listMessageFields(
    getMessageField(fileOf(texts, path, 'ModelServerConfig', MODELS), 'model_config_list'),
    'config',
  ).map(modelOf)
  for (const [i, { name, basePath }] of models.entries()) {
    if (models.findIndex((one) => one.name === name) !== i)
      throw startupError(`INVALID_ARGUMENT: Illegal to list model ${name} multiple times in config list`)
    if (!basePath.startsWith('/'))
      throw startupError(
        `INVALID_ARGUMENT: Expected model ${name} to have an absolute path or URI; got base_path()=${basePath}`,
      )
  }
  return models
}

function modelOf(config: Message): ModelConfig {
  const name = getStringField(config, 'name') ?? ''
  if (!config.has('model_platform') && !config.has('model_type'))
    throw startupError(
      `INVALID_ARGUMENT: Illegal setting neither ModelServerConfig::model_type (deprecated) nor ModelServerConfig::model_platform, model name is ${name}`,
    )
  const policy = getMessageField(config, 'model_version_policy')
  const specific = getMessageField(policy, 'specific')
  return {
    name,
    basePath: (getStringField(config, 'base_path') ?? '').replace(/\/+$/, ''),
    versions: specific
      ? { specific: listStringFields(specific, 'versions').map(Number) }
      : policy?.has('all')
        ? 'all'
        : { latest: Math.max(1, getNumberField(getMessageField(policy, 'latest'), 'num_versions') ?? 1) },
    labels: Object.fromEntries(
      listMessageFields(config, 'version_labels').map((label) => [
        getStringField(label, 'key') ?? '',
        getNumberField(label, 'value') ?? 0,
      ]),
    ),
  }
}
