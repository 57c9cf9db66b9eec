import type { AlertmanagerConfig, AlertRoute, Inhibition, Receiver, Webhook } from '../../contract/alertmanager.ts'
import { asFlag, asInteger, asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { readTime } from '../prometheus/fields.ts'
import { formatCodeList } from '../problems.ts'
import {
  fileAt,
  isEmpty,
  getCommandOption,
  readSettings,
  readServerSettings,
  type Container,
} from '../images/settings-file.ts'
import { readMatchers } from './matchers.ts'
import { readTimes } from './times.ts'

const PORT = 9093
const USUAL = '/etc/alertmanager/alertmanager.yml'
const WEBHOOK = 'webhook_configs: [{url: "http://pager:8000/alerts"}]'

const known = (
  field: Field,
  example: string,
  names: readonly string[],
  without?: readonly string[],
): Map<string, Field> => readServerSettings("a lab's Alertmanager", field, example, names, without)
const itemsOf = (field: Field | undefined, example: string): Field[] =>
  field ? (asItems(field, `[${example}]`) ?? []) : []
const namesIn = (field: Field | undefined, example: string): string[] =>
  itemsOf(field, example).map((item) => asText(item, example) ?? '')

/**
 * Reads the command's options and the file that they name. Source:
 * https://prometheus.io/docs/alerting/latest/configuration/
 */
export function readAlertmanager(service: Field, container: Container): AlertmanagerConfig {
  const port = Number(/:(\d+)$/.exec(getCommandOption(container, 'web.listen-address') ?? '')?.[1] ?? PORT)
  const config: AlertmanagerConfig = {
    port,
    externalUrl: (
      getCommandOption(container, 'web.external-url') ?? `http://${service.key.split('.')[1] ?? 'alertmanager'}:${port}`
    ).replace(/\/$/, ''),
    resolveTimeout: 300_000,
    route: null,
    receivers: [],
    inhibitions: [],
    times: {},
  }
  const path = getCommandOption(container, 'config.file') ?? USUAL
  const file = fileAt(path, container)
  if (!file && path !== USUAL)
    reportField(
      service,
      `${path} is not in the container`,
      `Mount the file under \`volumes\`: ["./alertmanager.yml:${USUAL}"]`,
    )
  const settings = file && readSettings(file, service)
  return settings ? { ...config, ...readFile(settings) } : config
}

function readFile(settings: Field): Partial<AlertmanagerConfig> {
  const root = known(
    settings,
    'route: {receiver: pager}',
    ['global', 'route', 'receivers', 'inhibit_rules', 'time_intervals', 'mute_time_intervals'],
    ['templates'],
  )
  const global = root.get('global')
  // What else stands there is for receivers that a lab does not have.
  const resolve = global?.value.kind === 'map' ? global.value.entries.get('resolve_timeout') : undefined
  const times = { ...readTimes(root.get('mute_time_intervals')), ...readTimes(root.get('time_intervals')) }
  const receivers = itemsOf(root.get('receivers'), `{name: pager, ${WEBHOOK}}`).map(readReceiver)
  const names = receivers.map(({ name }) => name)
  const route = root.get('route')
  if (!route) reportField(settings, 'no route provided in config', 'Say who gets the alerts: route: {receiver: pager}')
  return {
    resolveTimeout: readTime(
      resolve && !isEmpty(resolve) ? { ...global!, ...resolve, key: 'global.resolve_timeout' } : undefined,
      300_000,
    ),
    receivers,
    times,
    route: route ? readRoute(route, null, { receivers: names, times: Object.keys(times) }) : null,
    inhibitions: itemsOf(
      root.get('inhibit_rules'),
      '{source_matchers: [...], target_matchers: [...], equal: [job]}',
    ).map(readInhibition),
  }
}

function readReceiver(item: Field): Receiver {
  const entries = item.value.kind === 'map' ? [...item.value.entries].filter(([, entry]) => !isEmpty(entry)) : []
  const others = entries.map(([name]) => name).filter((name) => name.endsWith('_configs') && name !== 'webhook_configs')
  const fields = known(item, `{name: pager, ${WEBHOOK}}`, ['name', 'webhook_configs'], others)
  const name = (fields.has('name') && asText(fields.get('name')!, 'pager')) || ''
  if (name === '') reportField(item, 'missing name in receiver', 'Give it the name that routes use: name: pager')
  for (const other of others)
    reportField(
      { ...item, line: entries.find(([key]) => key === other)![1].line },
      `a lab's Alertmanager does not support \`${other}\`: nothing leaves the lab`,
      `Send the alerts to a service of the lab instead: ${WEBHOOK}`,
    )
  return {
    name,
    webhooks: itemsOf(fields.get('webhook_configs'), '{url: "http://pager:8000/alerts"}').map(readWebhook),
  }
}

function readWebhook(item: Field): Webhook {
  const fields = known(
    item,
    '{url: "http://pager:8000/alerts"}',
    ['url', 'send_resolved', 'max_alerts', 'timeout'],
    ['http_config'],
  )
  const [url, resolved, most] = [fields.get('url'), fields.get('send_resolved'), fields.get('max_alerts')]
  const address = (url && asText(url, '"http://pager:8000/alerts"')) ?? ''
  if (!URL.canParse(address) || new URL(address).protocol !== 'http:')
    reportField(
      url ?? item,
      address === '' ? 'one of url or url_file must be configured' : `"${address}" is not the address of a service`,
      'Write http:// with the name and the port of a service: "http://pager:8000/alerts"',
    )
  return {
    url: address,
    sendsResolved: resolved ? asFlag(resolved) !== false : true,
    most: (most && asInteger(most, 0, 1_000_000)) ?? 0,
    timeout: readTime(fields.get('timeout'), 0),
  }
}

const ROUTE = [
  'receiver',
  'group_by',
  'group_wait',
  'group_interval',
  'repeat_interval',
  'matchers',
  'match',
  'match_re',
  'continue',
  'routes',
  'mute_time_intervals',
  'active_time_intervals',
]
const DEFAULTS = { receiver: '', groupBy: [], groupWait: 30_000, groupInterval: 300_000, repeatInterval: 14_400_000 }

function readRoute(
  item: Field,
  parent: AlertRoute | null,
  names: { receivers: readonly string[]; times: readonly string[] },
): AlertRoute {
  const fields = known(item, '{receiver: pager, matchers: [severity="page"]}', ROUTE)
  const [receiver, continues] = [fields.get('receiver'), fields.get('continue')]
  const above = parent ?? DEFAULTS
  const groups = fields.has('group_by') ? namesIn(fields.get('group_by'), 'alertname') : above.groupBy
  const matchers = readMatchers(fields)
  const route: AlertRoute = {
    receiver: (receiver && asText(receiver, 'pager')) ?? above.receiver,
    groupBy: groups?.includes('...') ? null : groups,
    groupWait: readTime(fields.get('group_wait'), above.groupWait),
    groupInterval: readTime(fields.get('group_interval'), above.groupInterval),
    repeatInterval: readTime(fields.get('repeat_interval'), above.repeatInterval),
    matchers,
    continues: continues ? asFlag(continues) === true : false,
    muted: namesIn(fields.get('mute_time_intervals'), 'weekend'),
    active: namesIn(fields.get('active_time_intervals'), 'office'),
    routes: [],
  }
  if (!parent && route.receiver === '')
    reportField(
      item,
      'root route must specify a default receiver',
      'Say who gets the alerts that no other route takes: receiver: pager',
    )
  else if (!names.receivers.includes(route.receiver))
    reportField(
      receiver ?? item,
      `undefined receiver "${route.receiver}" used in route`,
      names.receivers.length === 0
        ? `Describe it under \`receivers\`: [{name: ${route.receiver}, ${WEBHOOK}}]`
        : `There are ${formatCodeList(names.receivers)}.`,
    )
  if (!parent && matchers.length > 0)
    reportField(
      fields.get('matchers') ?? item,
      'root route must not have any matchers',
      'Write them on a route under `routes`.',
    )
  for (const name of [...route.muted, ...route.active])
    if (!names.times.includes(name))
      reportField(
        fields.get('mute_time_intervals') ?? fields.get('active_time_intervals')!,
        `undefined time interval "${name}" used in route`,
        'Describe it under the top-level `time_intervals`.',
      )
  if (route.groupInterval === 0 || route.repeatInterval === 0)
    reportField(
      fields.get('group_interval') ?? fields.get('repeat_interval') ?? item,
      'group_interval and repeat_interval cannot be zero',
      'Write a time such as 5m.',
    )
  return {
    ...route,
    routes: itemsOf(fields.get('routes'), '{receiver: pager}').map((one) => readRoute(one, route, names)),
  }
}

function readInhibition(item: Field): Inhibition {
  const sides = [
    'source_matchers',
    'source_match',
    'source_match_re',
    'target_matchers',
    'target_match',
    'target_match_re',
  ]
  const fields = known(
    item,
    '{source_matchers: [severity="critical"], target_matchers: [severity="warning"], equal: [job]}',
    ['name', 'equal', ...sides],
  )
  return {
    source: readMatchers(fields, 'source_'),
    target: readMatchers(fields, 'target_'),
    equal: namesIn(fields.get('equal'), 'job'),
  }
}
