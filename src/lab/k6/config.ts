import type { LoadTest } from '../../contract/k6.ts'
import { asInteger, asItems, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { fileAt, readSettings, type Container } from '../images/settings-file.ts'
import { readK6Fields } from './fields.ts'
import { MAX_REDIRECTS, readRequest } from './requests.ts'
import { EXECUTOR_OPTIONS, readScenario } from './scenarios.ts'
import { readThresholds } from './thresholds.ts'

const EXAMPLE = 'command: run /scripts/load.yaml'
const HELP =
  'Describe the load in a YAML file (docs/projects/SERVERS.md, Load tests), mount it under `volumes`, and name it in `command`: run /scripts/load.yaml'

/**
 * Reads the file that the command of a k6 names. Names and defaults:
 * https://grafana.com/docs/k6/latest/using-k6/k6-options/reference/
 */
export function readLoadTest(service: Field, container: Container): LoadTest | null {
  const [run, ...words] = container.command.filter((word) => !/^(-q|--quiet|--no-color)$/.test(word))
  const option = words.find((word) => word.startsWith('-'))
  const [path] = words
  if (run !== 'run' || path === undefined)
    return reportField(service, 'k6 has no load test to run', `Name a YAML file: ${EXAMPLE}`)
  if (option !== undefined)
    return reportField(
      service,
      `a lab's k6 does not support the option ${option}`,
      'Write it in the file, such as `vus: 10` and `duration: 30s`.',
    )
  if (!/\.ya?ml$/.test(path)) return reportField(service, `a lab's k6 runs no scripts, and ${path} is one`, HELP)
  const file = fileAt(path, container)
  if (!file)
    return reportField(
      service,
      `${path} is not in the container`,
      `Mount the file under \`volumes\`: ["./load.yaml:${path}"]`,
    )
  const settings = readSettings(file, service)
  return settings && { path, ...readTest(settings) }
}

function readTest(settings: Field): Omit<LoadTest, 'path'> {
  const fields = readK6Fields(settings, 'scenarios: {buyers: {...}}, requests: [...]', [
    'scenarios',
    'requests',
    'thresholds',
    'maxRedirects',
    ...EXECUTOR_OPTIONS,
  ])
  const common = fields.get('requests')
  const requests = common ? (asItems(common, '[{url: "http://orders:8001/health"}]') ?? []).flatMap(readRequest) : []
  const scenarios = fields.get('scenarios')
  const own = scenarios
    ? ownFields(scenarios, '`scenarios`', '{buyers: {executor: constant-vus, vus: 10, duration: 30s}}')
    : []
  const tests = (scenarios ? own : [settings]).flatMap((one) =>
    readScenario(one, scenarios ? one.key.slice('scenarios.'.length) : 'default', requests),
  )
  const thresholds = fields.get('thresholds')
  const redirects = fields.get('maxRedirects')
  return {
    scenarios: tests,
    thresholds: thresholds ? readThresholds(thresholds) : [],
    ...(redirects ? { maxRedirects: asInteger(redirects, 0, MAX_REDIRECTS) ?? 0 } : {}),
  }
}
