import type { Backoff, CollectorExporter, CollectorSignal, SendingQueue } from '../../contract/otel-collector.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asFlag, asInteger, asText, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { readNumber, readComponentSettings } from './settings.ts'

/** What to write in the place of exporters that a lab has not, or that are gone. */
const INSTEAD: Readonly<Record<string, string>> = {
  logging: 'It is called `debug` today: debug: {verbosity: detailed}',
  jaeger: 'Jaeger takes OTLP: otlphttp: {endpoint: "http://jaeger:4318"}',
  prometheusremotewrite: 'Let Prometheus scrape the Collector: prometheus: {endpoint: "0.0.0.0:8889"}',
  zipkin: 'Jaeger takes OTLP: otlphttp: {endpoint: "http://jaeger:4318"}',
}

/** `storages`: the `file_storage` extensions that the service uses. */
export function readExporter(field: Field, type: string, storages: readonly string[]): CollectorExporter | null {
  switch (type) {
    case 'debug':
      return readDebug(field)
    case 'nop':
      return { type: 'nop' }
    case 'otlphttp':
    case 'otlp_http':
      return readOtlp(field, false, storages)
    case 'otlp':
    case 'otlp_grpc':
      return readOtlp(field, true, storages)
    case 'prometheus':
      return readPrometheusExporter(field)
    default:
      return reportField(
        field,
        `a lab's Collector has no exporter \`${type}\``,
        INSTEAD[type] ??
          'Remove it, also from the pipelines. Supported here: `debug`, `otlphttp`, `otlp`, `prometheus` and `nop`.',
      )
  }
}

function readDebug(field: Field): CollectorExporter {
  const verbosity = readComponentSettings(
    field,
    '{verbosity: detailed}',
    ['verbosity'],
    ['sampling_initial', 'sampling_thereafter', 'use_internal_logger', 'output_paths', 'sending_queue'],
  ).get('verbosity')
  const text = verbosity ? asText(verbosity, 'detailed') : 'basic'
  if (text === 'basic' || text === 'normal' || text === 'detailed') return { type: 'debug', verbosity: text }
  reportField(verbosity!, `there is no verbosity "${text}"`, 'Write basic, normal or detailed.')
  return { type: 'debug', verbosity: 'basic' }
}

const NAMES = ['endpoint', 'tls', 'headers', 'timeout', 'compression', 'retry_on_failure', 'sending_queue']
const WITHOUT = [
  'read_buffer_size',
  'write_buffer_size',
  'max_idle_conns',
  'idle_conn_timeout',
  'balancer_name',
  'keepalive',
  'wait_for_ready',
]

function readOtlp(field: Field, isGrpc: boolean, storages: readonly string[]): CollectorExporter | null {
  const example = isGrpc ? '{endpoint: "jaeger:4317", tls: {insecure: true}}' : '{endpoint: "http://jaeger:4318"}'
  const settings = readComponentSettings(
    field,
    example,
    isGrpc ? NAMES : [...NAMES, 'encoding', 'traces_endpoint', 'metrics_endpoint', 'logs_endpoint'],
    WITHOUT,
  )
  const text = (name: string): string => (settings.has(name) ? (asText(settings.get(name)!, example) ?? '') : '')
  const endpoint = text('endpoint')
  if (
    endpoint === '' &&
    !settings.has('traces_endpoint') &&
    !settings.has('metrics_endpoint') &&
    !settings.has('logs_endpoint')
  )
    return reportField(field, 'the exporter has no `endpoint`', `For example: ${example}`)
  const address = settings.get('endpoint') ?? field
  const url = isGrpc ? grpcUrl(address, endpoint, settings.get('tls')) : endpoint.replace(/\/$/, '')
  if (url === null) return null
  if (!isGrpc)
    for (const name of ['endpoint', 'traces_endpoint', 'metrics_endpoint', 'logs_endpoint'])
      if (settings.has(name)) checkUrl(settings.get(name)!, text(name))
  const urlOf = (signal: CollectorSignal): string =>
    isGrpc ? `${url}/v1/${signal}` : text(`${signal}_endpoint`) || `${url}/v1/${signal}`
  const headers = settings.get('headers')
  return {
    type: 'otlp',
    isGrpc,
    isJson: text('encoding') === 'json',
    isGzip: text('compression') !== 'none',
    timeout: readDuration(settings.get('timeout'), isGrpc ? 5000 : 30_000),
    urls: { traces: urlOf('traces'), metrics: urlOf('metrics'), logs: urlOf('logs') },
    retry: readRetry(settings.get('retry_on_failure')),
    ...readQueue(settings.get('sending_queue'), storages),
    headers: readTextMap(headers, '`headers`', '{x-team: shop}'),
  }
}

function checkUrl(field: Field, text: string): void {
  if (text.startsWith('https:'))
    reportField(field, `${text} needs TLS, which the lab's servers do not have`, 'Write http:// instead.')
  else if (URL.parse(text)?.protocol !== 'http:')
    reportField(field, `"${text}" is no address`, 'Write it with http:// and the port: http://jaeger:4318')
}

/** gRPC has an address without a scheme, and TLS unless the file says otherwise. */
function grpcUrl(field: Field, endpoint: string, tls: Field | undefined): string | null {
  const insecure = readComponentSettings(tls, '{insecure: true}', ['insecure'], ['insecure_skip_verify']).get(
    'insecure',
  )
  const plain = endpoint.replace(/^http:\/\//, '')
  if (!/^[\w.-]+:\d+$/.test(plain))
    return reportField(field, `"${endpoint}" is no address of a gRPC server`, 'Write its name and port: "jaeger:4317"')
  if (!endpoint.startsWith('http://') && !(insecure && asFlag(insecure)))
    return reportField(
      tls ?? field,
      "the exporter uses TLS, which the lab's servers do not have",
      'Add tls: {insecure: true}',
    )
  return `http://${plain}`
}

function readRetry(field: Field | undefined): Backoff | null {
  const settings = readComponentSettings(field, '{initial_interval: 5s}', [
    'enabled',
    'initial_interval',
    'max_interval',
    'max_elapsed_time',
    'multiplier',
    'randomization_factor',
  ])
  const enabled = settings.get('enabled')
  if (enabled && asFlag(enabled) === false) return null
  return {
    initial: readDuration(settings.get('initial_interval'), 5000),
    interval: readDuration(settings.get('max_interval'), 30_000),
    elapsed: readDuration(settings.get('max_elapsed_time'), 300_000),
    multiplier: readNumber(settings.get('multiplier'), 1.5),
    spread: readNumber(settings.get('randomization_factor'), 0.5),
  }
}

function readQueue(field: Field | undefined, storages: readonly string[]): SendingQueue {
  const settings = readComponentSettings(
    field,
    '{queue_size: 1000}',
    ['enabled', 'queue_size', 'num_consumers', 'storage', 'wait_for_result'],
    ['sizer', 'batch', 'block_on_overflow'],
  )
  const flag = (name: string): boolean | null => (settings.has(name) ? asFlag(settings.get(name)!) : null)
  const count = (name: string): number | null =>
    settings.has(name) ? asInteger(settings.get(name)!, 1, 1_000_000) : null
  // Without a queue, each sender's export goes out at once.
  if (flag('enabled') === false) return { queue: 1000, consumers: 1000, isSynchronous: true }
  const storage = settings.has('storage') ? asText(settings.get('storage')!, 'file_storage') : null
  if (storage !== null && !storages.includes(storage))
    reportField(
      settings.get('storage')!,
      `the service has no storage extension "${storage}"`,
      'Add a `file_storage` under `extensions`, and list it under `service.extensions`.',
    )
  return {
    queue: count('queue_size') ?? 1000,
    consumers: count('num_consumers') ?? 10,
    isSynchronous: flag('wait_for_result') === true,
    isPersistent: storage !== null,
  }
}

function readPrometheusExporter(field: Field): CollectorExporter {
  const names = [
    'endpoint',
    'namespace',
    'const_labels',
    'send_timestamps',
    'metric_expiration',
    'resource_to_telemetry_conversion',
    'add_metric_suffixes',
  ]
  const settings = readComponentSettings(field, '{endpoint: "0.0.0.0:8889"}', names, [
    'enable_open_metrics',
    'translation_strategy',
  ])
  const endpoint = settings.get('endpoint')
  const address = endpoint ? (asText(endpoint, '"0.0.0.0:8889"') ?? '') : ''
  const port = Number(/:(\d{1,5})$/.exec(address)?.[1] ?? NaN)
  if (Number.isNaN(port))
    reportField(
      endpoint ?? field,
      'the exporter needs an `endpoint` with a port, where Prometheus scrapes it',
      'For example: endpoint: "0.0.0.0:8889"',
    )
  else if (/^(localhost|127\.)/.test(address))
    reportField(
      endpoint!,
      'the exporter listens on localhost, where Prometheus does not reach it',
      `Write endpoint: "0.0.0.0:${port}"`,
    )
  const labels = settings.get('const_labels')
  const flag = (one: Field | undefined, fallback: boolean): boolean => (one ? (asFlag(one) ?? fallback) : fallback)
  const conversion = readComponentSettings(settings.get('resource_to_telemetry_conversion'), '{enabled: true}', [
    'enabled',
  ])
  return {
    type: 'prometheus',
    port,
    namespace: settings.has('namespace') ? (asText(settings.get('namespace')!, 'shop') ?? '') : '',
    expiry: readDuration(settings.get('metric_expiration'), 300_000),
    labels: readTextMap(labels, '`const_labels`', '{team: shop}'),
    withResource: flag(conversion.get('enabled'), false),
    withSuffixes: flag(settings.get('add_metric_suffixes'), true),
    withTimes: flag(settings.get('send_timestamps'), false),
  }
}

function readTextMap(map: Field | undefined, name: string, example: string) {
  if (!map) return {}
  const fields = ownFields(map, name, example)
  return Object.fromEntries(fields.map((one) => [one.key.slice(map.key.length + 1), asText(one, 'shop') ?? '']))
}
