import type { AlertmanagerAddress, PrometheusConfig, ScrapeTarget } from '../../contract/prometheus.ts'
import type { RuleGroup } from '../../contract/prometheus-rules.ts'
import { asItems, asText, note, reportField, type Field } from '../yaml/fields.ts'
import { getParentFolder, joinContainerPath } from '../paths.ts'
import { fileAt, getCommandOption, readSettings, type Container, type SettingsFile } from '../images/settings-file.ts'
import { readPrometheusFields, readTexts, readTime } from './fields.ts'
import { globContainerFiles } from './paths.ts'
import { readRelabelling } from './relabelling.ts'
import { readRuleFile, type RuleDefaults } from './rules.ts'
import { readAddress, readStaticTargets, readTargets } from './targets.ts'

const PORT = 9090
const USUAL = '/etc/prometheus/prometheus.yml'
/** What the image scrapes by itself, if it is given no file. */
const ITSELF: ScrapeTarget = {
  job: 'prometheus',
  host: 'localhost',
  port: PORT,
  path: '/metrics',
  params: '',
  interval: 15_000,
  timeout: 10_000,
  labels: { job: 'prometheus', instance: `localhost:${PORT}`, app: 'prometheus' },
  honorLabels: false,
  relabelling: [],
}

/**
 * Reads the command's options and the files that they name. `service`: where mistakes of the command are reported.
 * Source: https://prometheus.io/docs/prometheus/latest/configuration/configuration/
 */
export function readPrometheus(service: Field, container: Container): PrometheusConfig {
  const flag = (name: string): string | undefined => getCommandOption(container, name)
  const port = Number(/:(\d+)$/.exec(flag('web.listen-address') ?? '')?.[1] ?? PORT)
  const maxSamples = Number(flag('query.max-samples'))
  const config: PrometheusConfig = {
    version: /:v?2\.\d/.test(container.image ?? '') ? 2 : 3,
    ...(maxSamples > 0 ? { maxSamples } : {}),
    port,
    targets: [ITSELF],
    discoveries: [],
    groups: [],
    alertmanagers: [],
    alertRelabelling: [],
    externalLabels: {},
    externalUrl: (flag('web.external-url') || `http://${service.key.split('.')[1] ?? 'prometheus'}:${port}`).replace(
      /\/$/,
      '',
    ),
    lifecycle: container.command.some((word) => /^--web\.enable-lifecycle(=true)?$/.test(word)),
    experimental: flag('enable-feature')?.split(',').includes('promql-experimental-functions') ?? false,
    lookback: 300_000,
  }
  noteVersion(service, config)
  const path = flag('config.file') ?? USUAL
  const file = fileAt(path, container)
  if (file) return { ...config, ...readFile(file, path, container, config.experimental, service) }
  if (path !== USUAL)
    reportField(
      service,
      `${path} is not in the container`,
      `Mount the file under \`volumes\`: ["./prometheus.yml:${USUAL}"]`,
    )
  return config
}

function noteVersion(service: Field, { version }: PrometheusConfig): void {
  if (version === 2)
    note(
      service,
      'this Prometheus scrapes as version 2 does, but evaluates PromQL as version 3: a range does not include its start. With prom/prometheus:v3.8.0, Docker gives the same results',
    )
}

type OfFile = Pick<
  PrometheusConfig,
  'targets' | 'discoveries' | 'groups' | 'alertmanagers' | 'alertRelabelling' | 'externalLabels'
>

function readFile(
  file: SettingsFile,
  path: string,
  container: Container,
  experimental: boolean,
  service: Field,
): Partial<OfFile> {
  const settings = readSettings(file, service)
  if (!settings) return {}
  const root = readPrometheusFields(
    settings,
    'scrape_configs: [...]',
    ['global', 'scrape_configs', 'rule_files', 'alerting'],
    ['storage', 'otlp', 'runtime'],
  )
  const global = root.get('global')
  const times = global
    ? readPrometheusFields(
        global,
        'scrape_interval: 15s',
        ['scrape_interval', 'scrape_timeout', 'evaluation_interval', 'rule_query_offset', 'external_labels'],
        ['query_log_file', 'scrape_protocols'],
      )
    : new Map<string, Field>()
  const interval = readTime(times.get('scrape_interval'), 60_000)
  const rules = {
    interval: readTime(times.get('evaluation_interval'), 60_000),
    queryOffset: readTime(times.get('rule_query_offset'), 0),
    experimental,
  }
  return {
    ...readTargets(root.get('scrape_configs'), {
      interval,
      timeout: readTime(times.get('scrape_timeout'), Math.min(interval, 10_000)),
    }),
    groups: readRules(root.get('rule_files'), path, container, rules),
    ...readAlerting(root.get('alerting')),
    externalLabels: readTexts(times.get('external_labels'), '{region: eu}'),
  }
}

/** The groups of all files that the patterns stand for, whose paths begin beside the file that names them. */
export function readRules(
  patterns: Field | undefined,
  path: string,
  container: Container,
  defaults: RuleDefaults,
): RuleGroup[] {
  const found = (patterns ? (asItems(patterns, 'rule_files: ["rules/*.yml"]') ?? []) : []).flatMap((item) => {
    const pattern = asText(item, '"rules/*.yml"')
    if (pattern === null) return []
    const paths = globContainerFiles(joinContainerPath(getParentFolder(path), pattern), container)
    if (paths.length === 0)
      reportField(
        item,
        `no file matches ${joinContainerPath(getParentFolder(path), pattern)}`,
        'Put the rules where the pattern finds them. In a container, their folder has to be mounted under `volumes`.',
      )
    return paths
  })
  return [...new Set(found)].flatMap((one) => readRuleFile(one, container, defaults, patterns!))
}

const MANAGERS = 'alertmanagers: [{static_configs: [{targets: ["alertmanager:9093"]}]}]'

function readAlerting(field: Field | undefined): Pick<PrometheusConfig, 'alertmanagers' | 'alertRelabelling'> {
  const fields = field
    ? readPrometheusFields(field, MANAGERS, ['alertmanagers', 'alert_relabel_configs'])
    : new Map<string, Field>()
  const managers = fields.get('alertmanagers')
  return {
    alertmanagers: managers ? (asItems(managers, MANAGERS) ?? []).flatMap(readAlertmanager) : [],
    alertRelabelling: readRelabelling(fields.get('alert_relabel_configs')),
  }
}

function readAlertmanager(item: Field): AlertmanagerAddress[] {
  const fields = readPrometheusFields(item, '{static_configs: [{targets: ["alertmanager:9093"]}]}', [
    'static_configs',
    'scheme',
    'path_prefix',
    'timeout',
    'api_version',
  ])
  const scheme = fields.get('scheme')
  if (scheme && asText(scheme, 'http') !== 'http')
    reportField(scheme, "a lab's Prometheus speaks http only", 'Remove this line.')
  const version = fields.get('api_version')
  if (version && asText(version, 'v2') !== 'v2')
    reportField(version, 'Alertmanager has version v2 of its API only', 'Remove this line.')
  const prefix = fields.get('path_prefix')
  const path = `${((prefix && asText(prefix, '/')) ?? '').replace(/\/$/, '')}/api/v2/alerts`
  const timeout = readTime(fields.get('timeout'), 10_000)
  return readStaticTargets(fields.get('static_configs'), '"alertmanager:9093"').flatMap(({ item: target, address }) => {
    const place = readAddress(target, address, 80)
    return place ? [{ ...place, path, timeout }] : []
  })
}
