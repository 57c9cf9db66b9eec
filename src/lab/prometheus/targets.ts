import type {
  PrometheusConfig,
  ScrapeFormat,
  ScrapeJob,
  ScrapeTarget,
  TargetDiscovery,
} from '../../contract/prometheus.ts'
import { readHostAndPort, buildScrapeTarget } from '../../protocols/rules/target.ts'
import { asFlag, asInteger, asItems, asText, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList } from '../problems.ts'
import { readPrometheusFields, readTexts, readTime } from './fields.ts'
import { readRelabelling } from './relabelling.ts'

/** What holds for jobs that say nothing else, in ms. */
export interface ScrapeTimes {
  interval: number
  timeout: number
}

const JOB = '{job_name: orders, static_configs: [{targets: ["orders:8001"]}]}'
const OF_JOB = [
  'job_name',
  'scrape_interval',
  'scrape_timeout',
  'metrics_path',
  'scheme',
  'params',
  'honor_labels',
  'fallback_scrape_protocol',
  'static_configs',
  'dns_sd_configs',
  'relabel_configs',
  'metric_relabel_configs',
]

type Targets = Pick<PrometheusConfig, 'targets' | 'discoveries'>

export function readTargets(scrapes: Field | undefined, usual: ScrapeTimes): Targets {
  const names = new Set<string>()
  const jobs = scrapes
    ? (asItems(scrapes, `scrape_configs: [${JOB}]`) ?? []).map((item) => readJob(item, usual, names))
    : []
  return {
    targets: jobs.flatMap(({ targets }) => targets),
    discoveries: jobs.flatMap(({ discoveries }) => discoveries),
  }
}

function readJob(item: Field, usual: ScrapeTimes, jobs: Set<string>): Targets {
  const fields = readPrometheusFields(item, JOB, OF_JOB, ['enable_compression', 'scrape_protocols'])
  const text = (name: string, fallback: string): string =>
    fields.has(name) ? (asText(fields.get(name)!, fallback) ?? fallback) : fallback
  const job = text('job_name', '')
  if (job === '' || jobs.has(job))
    reportField(
      fields.get('job_name') ?? item,
      job === '' ? 'a job needs a `job_name`' : `there are two jobs named ${job}`,
      'Give each job a name of its own: job_name: orders',
    )
  jobs.add(job)
  if (text('scheme', 'http') !== 'http')
    reportField(fields.get('scheme')!, "a lab's Prometheus speaks http only", 'Remove this line.')
  const interval = readTime(fields.get('scrape_interval'), usual.interval)
  const timeout = readTime(fields.get('scrape_timeout'), Math.min(usual.timeout, interval))
  if (timeout > interval || interval <= 0)
    reportField(
      fields.get('scrape_timeout') ?? item,
      `the job ${job} has a longer timeout than interval`,
      'Write a shorter `scrape_timeout`.',
    )
  const honors = fields.get('honor_labels')
  const shared: ScrapeJob = {
    job,
    path: text('metrics_path', '/metrics'),
    params: paramsOf(fields.get('params')),
    interval,
    timeout,
    honorLabels: honors ? asFlag(honors) === true : false,
    ...readFallback(fields.get('fallback_scrape_protocol')),
    relabelling: readRelabelling(fields.get('metric_relabel_configs')),
  }
  const relabelling = readRelabelling(fields.get('relabel_configs'))
  const targets = readStaticTargets(fields.get('static_configs'), '"orders:8001"').flatMap(
    ({ item: field, address, labels }): ScrapeTarget[] => {
      const target = buildScrapeTarget(address, labels, shared, relabelling)
      if (typeof target === 'string') readAddress(field, target, 80)
      return target === null || typeof target === 'string' ? [] : [target]
    },
  )
  const found = fields.get('dns_sd_configs')
  const discoveries = found
    ? (asItems(found, `dns_sd_configs: [${BY_NAME}]`) ?? []).map((one) => ({
        ...readDiscovery(one),
        job: shared,
        relabelling,
      }))
    : []
  return { targets, discoveries }
}

const PROTOCOLS = new Map<string, ScrapeFormat>([
  ['PrometheusText0.0.4', 'text'],
  ['PrometheusText1.0.0', 'text'],
  ['OpenMetricsText0.0.1', 'openmetrics'],
  ['OpenMetricsText1.0.0', 'openmetrics'],
])

function readFallback(field: Field | undefined): Pick<ScrapeJob, 'fallbackFormat'> {
  const name = field ? asText(field, 'PrometheusText0.0.4') : null
  const fallbackFormat = PROTOCOLS.get(name ?? '')
  if (name !== null && !fallbackFormat)
    reportField(
      field!,
      `a lab's Prometheus has no scrape protocol ${name}`,
      `There are ${formatCodeList([...PROTOCOLS.keys()])}.`,
    )
  return fallbackFormat ? { fallbackFormat } : {}
}

const BY_NAME = '{names: [orders], type: A, port: 8001}'

function readDiscovery(item: Field): Pick<TargetDiscovery, 'names' | 'port' | 'refresh'> {
  const fields = readPrometheusFields(item, BY_NAME, ['names', 'type', 'port', 'refresh_interval'])
  const type = fields.get('type')
  if ((type && asText(type, 'A')) !== 'A')
    reportField(
      type ?? item,
      'a lab has no DNS records but A, and `type` is SRV by default',
      'Write `type: A`, and the `port`.',
    )
  const [names, port] = [fields.get('names'), fields.get('port')]
  if (!names || !port) reportField(item, `\`${names ? 'port' : 'names'}\` is missing`, `Write it like this: ${BY_NAME}`)
  return {
    names: names ? (asItems(names, '[orders]') ?? []).flatMap((name) => asText(name, 'orders') ?? []) : [],
    port: (port && asInteger(port, 1, 65_535)) ?? 80,
    refresh: readTime(fields.get('refresh_interval'), 30_000),
  }
}

/** The addresses of `static_configs`, with the labels of their group. */
export function readStaticTargets(
  field: Field | undefined,
  example: string,
): { item: Field; address: string; labels: Record<string, string> }[] {
  return field
    ? (asItems(field, `static_configs: [{targets: [${example}]}]`) ?? []).flatMap((group) => {
        const fields = readPrometheusFields(group, `{targets: [${example}]}`, ['targets', 'labels'])
        const labels = readTexts(fields.get('labels'), '{team: shop}')
        const targets = fields.get('targets')
        return targets
          ? (asItems(targets, `targets: [${example}]`) ?? []).flatMap((item) => {
              const address = asText(item, example)
              return address === null ? [] : [{ item, address, labels }]
            })
          : []
      })
    : []
}

/** Host and port of an address; null (reported) where it is none. */
export function readAddress(item: Field, address: string, port: number): { host: string; port: number } | null {
  return (
    readHostAndPort(address, port) ??
    reportField(
      item,
      `"${address}" is not the address of a service`,
      'Write its name and its port in the container: "orders:8001". The path has a field of its own.',
    )
  )
}

/** `params: {module: [http]}` as the end of an address. */
function paramsOf(field: Field | undefined): string {
  if (!field) return ''
  const pairs = ownFields(field, '`params`', '{module: [http]}').flatMap((one) =>
    (asItems(one, '[http]') ?? []).map((item) => [one.key.slice(field.key.length + 1), asText(item, 'http') ?? '']),
  )
  return pairs.length === 0 ? '' : `?${new URLSearchParams(pairs)}`
}
