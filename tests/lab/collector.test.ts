import { describe, expect, it } from 'vitest'
import { readLab } from '../../src/lab/read-lab.ts'
import { createProblems } from '../../src/lab/problems.ts'
import { readCollector } from '../../src/lab/collector/collector.ts'

const FILE = '/etc/otelcol-contrib/config.yaml'

/** What the file says, as the server itself reads it, and the mistakes that the lab names. */
function read(text: string, { command = '', environment = {} as Record<string, string> } = {}) {
  const { problems } = readLab({
    'compose.yaml': `services:\n  collector:\n    image: otel/opentelemetry-collector-contrib:0.139.0\n    ${command}\n    volumes: ["./otel.yaml:${FILE}:ro"]\n    environment: ${JSON.stringify(environment)}\n`,
    'otel.yaml': text,
  })
  const own = createProblems('the command')
  const field = {
    key: 'services.collector',
    line: 1,
    from: { file: '', base: '' },
    value: { kind: 'scalar', line: 1, from: { file: '', base: '' }, value: null },
    problems: own,
  } as const
  const config = readCollector(field, {
    command: [],
    volumes: [],
    given: { [FILE]: text },
    files: {},
    environment,
    image: 'otel/opentelemetry-collector-contrib',
  })
  return { config, problems: problems.map(({ file, line, message, help }) => `${file}:${line}: ${message}. ${help}`) }
}

const withParts = ({
  receivers = 'otlp: {protocols: {http: {endpoint: "0.0.0.0:4318"}}}',
  processors = '',
  exporters = 'debug:',
  processorNames = '[]',
  exporterNames = '[debug]',
  signal = 'traces',
}) =>
  `receivers:\n  ${receivers}\nprocessors:\n  ${processors}\nexporters:\n  ${exporters}\nservice:\n  pipelines:\n    ${signal}:\n      receivers: [otlp]\n      processors: ${processorNames}\n      exporters: ${exporterNames}\n`

describe("[S3] the Collector's file", () => {
  it('says what is taken, how it is changed, and where it goes', () => {
    const { config, problems } = read(
      `
receivers:
  otlp:
    protocols:
      grpc:
      http: {endpoint: 0.0.0.0:4318}
processors:
  batch: {timeout: 1s}
  memory_limiter: {check_interval: 1s, limit_mib: 64}
  attributes/team: {actions: [{key: team, value: shop, action: upsert}, {key: http.user, action: delete}]}
  filter/health: {error_mode: ignore, traces: {span: ['attributes["http.route"] == "/health" and not IsMatch(name, "^POST")']}}
  tail_sampling:
    decision_wait: 5s
    policies:
      - {name: errors, type: status_code, status_code: {status_codes: [ERROR]}}
      - {name: slow, type: latency, latency: {threshold_ms: 300}}
exporters:
  debug: {verbosity: detailed}
  otlphttp/jaeger: {endpoint: "http://\${env:JAEGER}:4318", tls: {insecure: true}, retry_on_failure: {initial_interval: 1s}}
  otlp: {endpoint: "jaeger:4317", tls: {insecure: true}}
  prometheus: {endpoint: 0.0.0.0:8889, namespace: shop}
extensions: {health_check: {endpoint: 0.0.0.0:13133}, zpages: }
service:
  extensions: [health_check, zpages]
  telemetry: {logs: {level: debug}}
  pipelines:
    traces: {receivers: [otlp], processors: [memory_limiter, filter/health, attributes/team, tail_sampling, batch], exporters: [debug, otlphttp/jaeger, otlp]}
    metrics: {receivers: [otlp], exporters: [prometheus]}
`,
      { environment: { JAEGER: 'jaeger' } },
    )
    expect(problems).toEqual([])
    expect(config.receivers).toEqual({ otlp: { http: 4318, grpc: null } })
    expect(config.processors).toMatchObject({
      batch: { timeout: 1000, size: 8192 },
      memory_limiter: { limit: 0.8 * 64 * 1024 * 1024 },
      'attributes/team': {
        type: 'attributes',
        actions: [
          { action: 'upsert', key: 'team', value: 'shop' },
          { action: 'delete', key: 'http.user' },
        ],
      },
      'filter/health': {
        traces: [
          {
            all: [
              { left: { path: 'attributes', key: 'http.route' }, op: '==', right: { literal: '/health' } },
              { not: { match: { path: 'name' }, pattern: '^POST' } },
            ],
          },
        ],
      },
      tail_sampling: {
        wait: 5000,
        policies: [
          { type: 'status_code', codes: [2] },
          { type: 'latency', threshold: 300 },
        ],
      },
    })
    expect(config.exporters).toMatchObject({
      'otlphttp/jaeger': {
        isGrpc: false,
        urls: { traces: 'http://jaeger:4318/v1/traces' },
        retry: { initial: 1000, interval: 30_000 },
      },
      otlp: { isGrpc: true, urls: { traces: 'http://jaeger:4317/v1/traces' } },
      prometheus: { port: 8889, namespace: 'shop' },
    })
    expect(config.health).toEqual({ port: 13133, path: '/' })
  })

  it.each([
    [
      withParts({ receivers: 'otlp: {protocols: {http: }}' }),
      'otel.yaml:2: the receiver listens on localhost, where no other service reaches it. Write endpoint: "0.0.0.0:4318"',
    ],
    [
      withParts({ exporterNames: '[debgu]' }),
      'otel.yaml:12: the pipeline traces names "debgu", which is not under `exporters`. Did you mean debug?',
    ],
    [
      withParts({ exporters: 'logging:', exporterNames: '[logging]' }),
      "otel.yaml:6: a lab's Collector has no exporter `logging`. It is called `debug` today: debug: {verbosity: detailed}",
    ],
    [
      withParts({ exporters: 'otlp: {endpoint: "jaeger:4317"}', exporterNames: '[otlp]' }),
      "otel.yaml:6: the exporter uses TLS, which the lab's servers do not have. Add tls: {insecure: true}",
    ],
    [
      withParts({ processors: 'batch: {timout: 1s}', processorNames: '[batch]' }),
      "otel.yaml:4: a lab's Collector does not support `timout`. Did you mean `timeout`? Supported here: `timeout`, `send_batch_size` and `send_batch_max_size`.",
    ],
    [
      withParts({ processors: 'filter: {traces: {span: [\'attribute["x"] == 1\']}}', processorNames: '[filter]' }),
      'otel.yaml:4: the condition cannot be read: a lab knows no `attribute` here, only attributes, resource.attributes, instrumentation_scope.name, instrumentation_scope.version, scope.name, scope.version, name, kind, kind.string, status.code, status.message, trace_id.string, span_id.string, parent_span_id.string and IsMatch. For example: \'attributes["http.route"] == "/health"\'',
    ],
    [
      withParts({ processors: `filter: {traces: {span: ['IsMatch(name, "(?!GET)")']}}`, processorNames: '[filter]' }),
      'otel.yaml:4: the condition cannot be read: error parsing regexp: invalid or unsupported Perl syntax: `(?!`. For example: \'attributes["http.route"] == "/health"\'',
    ],
    [
      withParts({
        processors:
          'tail_sampling: {policies: [{name: a, type: string_attribute, string_attribute: {key: k, values: ["(?i)get", "(a"], enabled_regex_matching: true}}]}',
        processorNames: '[tail_sampling]',
      }),
      'otel.yaml:4: error parsing regexp: missing closing ): `(a`. Write a regular expression of RE2 (github.com/google/re2/wiki/Syntax).',
    ],
    [
      withParts({ processors: 'transform: {}', processorNames: '[transform]' }),
      "otel.yaml:4: a lab's Collector has no processor `transform`. Remove it, also from the pipelines. Supported here: `batch`, `memory_limiter`, `attributes`, `resource`, `filter`, `probabilistic_sampler` and `tail_sampling`.",
    ],
    [
      withParts({ processors: 'memory_limiter: {limit_mib: 400}', processorNames: '[memory_limiter]' }),
      "otel.yaml:4: 'check_interval' must be greater than zero. For example: memory_limiter: {check_interval: 1s, limit_mib: 400}",
    ],
    [
      withParts({
        exporters: 'otlphttp: {endpoint: "http://a", sending_queue: {storage: disk}}',
        exporterNames: '[otlphttp]',
      }),
      'otel.yaml:6: the service has no storage extension "disk". Add a `file_storage` under `extensions`, and list it under `service.extensions`.',
    ],
    [
      withParts({ signal: 'profiles' }),
      "otel.yaml:9: a lab's Collector has no pipelines for profiles. Write traces, metrics or logs, or traces/NAME for a second one.",
    ],
    [
      'receivers: {}\n',
      'otel.yaml:1: `service` is missing. Say which parts work together: service: {pipelines: {traces: {receivers: [otlp], exporters: [debug]}}}',
    ],
  ])('names the line of a mistake, and the way out: %j', (text, problem) => {
    expect(read(text).problems).toEqual([problem])
  })

  it('is read from the path of its own image, which may lack components', () => {
    const core = (target: string, text: string) =>
      readLab({
        'compose.yaml': `services:\n  collector: {image: otel/opentelemetry-collector, volumes: ["./otel.yaml:${target}"]}\n`,
        'otel.yaml': text,
      })
    const sampling = withParts({ processors: 'tail_sampling: {policies: []}' })
    expect(core(FILE, sampling).lab?.notes).toEqual([
      `compose.yaml:2: this image does not read ${FILE}, so the Collector only prints what it gets. Mount the file at /etc/otelcol/config.yaml`,
    ])
    expect(core('/etc/otelcol/config.yaml', sampling).problems).toMatchObject([
      { line: 4, message: 'this image has no `tail_sampling`' },
    ])
  })

  it('has to be there if the command names it', () => {
    expect(read(withParts({}), { command: 'command: ["--config=/etc/elsewhere.yaml"]' }).problems).toEqual([
      'compose.yaml:2: /etc/elsewhere.yaml is not in the container. Mount the file under `volumes`: ["./otel-collector.yaml:/etc/elsewhere.yaml"]',
    ])
  })
})
