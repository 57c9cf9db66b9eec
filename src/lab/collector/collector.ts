import type { CollectorConfig, CollectorPipeline, CollectorSignal } from '../../contract/otel-collector.ts'
import { asItems, asMap, asText, createField, note, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { findClosestName } from '../problems.ts'
import { fileAt, getCommandOption, readSettings, readServerSettings, type Container } from '../images/settings-file.ts'
import { readExporter } from './exporters.ts'
import { readProcessor } from './processors.ts'
import { readReceiver } from './receivers.ts'
import { COLLECTOR, readComponentSettings } from './settings.ts'

/** Where the two images have their file. */
const FILES = { core: '/etc/otelcol/config.yaml', contrib: '/etc/otelcol-contrib/config.yaml' }
/** The components of a lab's Collector that the core image lacks. */
const CONTRIB_ONLY = ['tail_sampling', 'file_storage']
const SECTIONS = ['receivers', 'processors', 'exporters', 'extensions', 'service']

/** What the images do without a file: all that comes is printed. */
const SHIPPED: CollectorConfig = {
  receivers: { otlp: { http: 4318, grpc: 4317 } },
  processors: { batch: { type: 'batch', timeout: 200, size: 8192, most: 0 } },
  exporters: { debug: { type: 'debug', verbosity: 'detailed' } },
  health: null,
  pipelines: (['traces', 'metrics', 'logs'] as const).map((signal) => ({
    name: signal,
    signal,
    receivers: ['otlp'],
    processors: ['batch'],
    exporters: ['debug'],
  })),
}

/** Reads the file that the command names. Source: https://opentelemetry.io/docs/collector/configuration/ */
export function readCollector(
  service: Field,
  container: Container & { environment: Readonly<Record<string, string>> },
): CollectorConfig {
  const isContrib = /-contrib\b/.test(container.image ?? '')
  const [usual, other] = isContrib ? [FILES.contrib, FILES.core] : [FILES.core, FILES.contrib]
  const path = getCommandOption(container, 'config')?.replace(/^file:/, '') ?? usual
  const file = fileAt(path, container)
  if (!file) {
    if (path !== usual)
      reportField(
        service,
        `${path} is not in the container`,
        `Mount the file under \`volumes\`: ["./otel-collector.yaml:${path}"]`,
      )
    else if (fileAt(other, container))
      note(
        service,
        `this image does not read ${other}, so the Collector only prints what it gets. Mount the file at ${usual}`,
      )
    return SHIPPED
  }
  const root = readSettings(file, service, (text) => withVariables(text, container.environment))
  return root ? readRoot(root, isContrib) : SHIPPED
}

/** Where it listens: for what services export, for Prometheus, and for those who ask how it is. */
export function collectorPorts({ receivers, exporters, health }: CollectorConfig): number[] {
  const ports = [
    ...Object.values(receivers).flatMap(({ http, grpc }) => [http, grpc]),
    ...Object.values(exporters).map((one) => (one.type === 'prometheus' ? one.port : null)),
    health?.port ?? null,
  ]
  return [...new Set(ports)].filter((port) => port !== null)
}

/** ${env:NAME} and ${NAME}, from the container's environment. */
const withVariables = (text: string, environment: Readonly<Record<string, string>>): string =>
  text.replace(
    /\$\{(?:env:)?([A-Za-z_]\w*)(?::-([^}]*))?\}/g,
    (_, name: string, fallback?: string) => environment[name] || (fallback ?? ''),
  )

function readRoot(root: Field, isContrib: boolean): CollectorConfig {
  const sections = readServerSettings(
    COLLECTOR,
    root,
    'receivers: {otlp: {protocols: {http: {endpoint: "0.0.0.0:4318"}}}}',
    SECTIONS,
  )
  const service = sections.get('service')
  if (!service)
    reportField(
      root,
      '`service` is missing',
      'Say which parts work together: service: {pipelines: {traces: {receivers: [otlp], exporters: [debug]}}}',
    )
  const inside = readComponentSettings(service, '{pipelines: {...}}', ['pipelines', 'extensions'], ['telemetry'])
  const defined = (section: string): Map<string, Field> => componentsIn(sections.get(section), isContrib)
  const named = { receivers: defined('receivers'), processors: defined('processors'), exporters: defined('exporters') }
  const pipelines = inside.has('pipelines')
    ? ownFields(inside.get('pipelines')!, '`pipelines`', '{traces: {receivers: [otlp], exporters: [debug]}}').flatMap(
        (field) => readPipeline(field, named),
      )
    : []
  // As in the real one, what no pipeline names is not read.
  const used = <T>(section: keyof typeof named, read: (field: Field, type: string) => T | null): Record<string, T> =>
    Object.fromEntries(
      [...named[section]].flatMap(([name, field]) => {
        const value = pipelines.some((pipeline) => pipeline[section].includes(name)) ? read(field, typeOf(name)) : null
        return value === null ? [] : [[name, value]]
      }),
    )
  const extensions = readExtensions(inside.get('extensions'), defined('extensions'))
  return {
    receivers: used('receivers', readReceiver),
    processors: used('processors', readProcessor),
    exporters: used('exporters', (field, type) => readExporter(field, type, extensions.storages)),
    pipelines,
    health: extensions.health,
  }
}

/** otlp/jaeger is a component of the type otlp. */
const typeOf = (name: string): string => name.split('/')[0]!
const SIGNALS: readonly string[] = ['traces', 'metrics', 'logs'] satisfies CollectorSignal[]

/** The components of a section by name. One without settings may be empty. */
function componentsIn(section: Field | undefined, isContrib: boolean): Map<string, Field> {
  const entries = (section && asMap(section, '{otlp: {...}}')?.entries) ?? []
  const components = new Map(
    [...entries].map(([name, entry]) => [name, createField(section!.key, name, entry, section!.problems)]),
  )
  for (const [name, field] of components)
    if (!isContrib && CONTRIB_ONLY.includes(typeOf(name)))
      reportField(field, `this image has no \`${typeOf(name)}\``, 'Use the image otel/opentelemetry-collector-contrib.')
  return components
}

function readPipeline(
  field: Field,
  named: Record<'receivers' | 'processors' | 'exporters', Map<string, Field>>,
): CollectorPipeline[] {
  const name = field.key.slice('service.pipelines.'.length)
  const signal = typeOf(name)
  if (!SIGNALS.includes(signal))
    return (
      reportField(
        field,
        `a lab's Collector has no pipelines for ${signal}`,
        'Write traces, metrics or logs, or traces/NAME for a second one.',
      ) ?? []
    )
  const parts = readServerSettings(COLLECTOR, field, '{receivers: [otlp], exporters: [debug]}', [
    'receivers',
    'processors',
    'exporters',
  ])
  const listOf = (section: keyof typeof named): string[] => {
    const list = parts.get(section)
    if (!list && section !== 'processors')
      reportField(
        field,
        `the pipeline ${name} has no ${section}`,
        `Name at least one: ${section}: [${section === 'receivers' ? 'otlp' : 'debug'}]`,
      )
    return (list ? (asItems(list, '[otlp]') ?? []) : []).flatMap((item) => {
      const one = asText(item, 'otlp')
      if (one === null || named[section].has(one)) return one ?? []
      const near = findClosestName(one, [...named[section].keys()])
      return (
        reportField(
          item,
          `the pipeline ${name} names "${one}", which is not under \`${section}\``,
          near ? `Did you mean ${near}?` : `Add it there, or remove it here.`,
        ) ?? []
      )
    })
  }
  return [
    {
      name,
      signal: signal as CollectorSignal,
      receivers: listOf('receivers'),
      processors: listOf('processors'),
      exporters: listOf('exporters'),
    },
  ]
}

/** `storages`: the names of the extensions in which a queue can be kept. */
function readExtensions(
  used: Field | undefined,
  defined: ReadonlyMap<string, Field>,
): Pick<CollectorConfig, 'health'> & { storages: string[] } {
  let health: CollectorConfig['health'] = null
  const storages: string[] = []
  for (const item of used ? (asItems(used, '[health_check]') ?? []) : []) {
    const name = asText(item, 'health_check') ?? ''
    const field = defined.get(name)
    if (!field) reportField(item, `"${name}" is not under \`extensions\``, `Add it there: extensions: {${name}: {}}`)
    else if (typeOf(name) === 'health_check') health = readHealthCheck(field)
    else if (typeOf(name) === 'file_storage') storages.push(name)
    else if (/^(zpages|pprof|memory_ballast)$/.test(typeOf(name))) note(field, `\`${name}\` has no effect in a lab`)
    else
      reportField(
        field,
        `a lab's Collector has no extension \`${name}\``,
        'Remove it. Supported here: `health_check` and `file_storage`.',
      )
  }
  return { health, storages }
}

function readHealthCheck(field: Field): CollectorConfig['health'] {
  const settings = readComponentSettings(
    field,
    '{endpoint: "0.0.0.0:13133"}',
    ['endpoint', 'path'],
    ['response_body', 'check_collector_pipeline'],
  )
  const text = (name: string, fallback: string): string =>
    settings.has(name) ? (asText(settings.get(name)!, fallback) ?? fallback) : fallback
  return { port: Number(/:(\d+)$/.exec(text('endpoint', ':13133'))?.[1] ?? 13133), path: text('path', '/') }
}
