import type { GrafanaConfig, GrafanaDashboard, GrafanaSource } from '../../contract/grafana.ts'
import { isRecord } from '../../lib/is-record.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import { durationMs } from '../duration.ts'
import { reportField, type Field } from '../yaml/fields.ts'
import { createProblems } from '../problems.ts'
import { readSettings, type Container, type SettingsFile } from '../images/settings-file.ts'
import { readText } from '../read-text.ts'
import type { Tree } from '../yaml/tree.ts'

const PORT = 3000
const PROVISIONING = '/etc/grafana/provisioning'

type Plain = Record<string, unknown>
interface ContainerFile {
  path: string
  file: SettingsFile
}

/**
 * Reads the provisioned data sources, and the dashboards in the folders that the providers name. Other settings have no
 * effect in a lab. Source: https://grafana.com/docs/grafana/latest/administration/provisioning/
 */
export function readGrafana(
  service: Field,
  container: Container,
  environment: Readonly<Record<string, string>>,
): GrafanaConfig {
  const root = environment['GF_PATHS_PROVISIONING'] || PROVISIONING
  const files = filesIn(container)
  const settings = (folder: string, key: string): Plain[] =>
    files
      .filter(({ path }) => path.startsWith(`${root}/${folder}/`) && /\.ya?ml$/.test(path))
      .flatMap(({ file }) => {
        const field = readSettings(file, service, (text) => withVariables(text, environment))
        return listOf(mapOf(field && plainOf(field.value))[key])
      })
  return {
    port: Number(environment['GF_SERVER_HTTP_PORT'] || PORT),
    sources: settings('datasources', 'datasources').map(readSource),
    dashboards: settings('dashboards', 'providers')
      .flatMap((provider) => {
        const folder = String(mapOf(provider['options'])['path'] ?? '').replace(/\/$/, '')
        if (folder === '') return []
        const own = files.filter(
          ({ path }) => (path === folder || path.startsWith(`${folder}/`)) && path.endsWith('.json'),
        )
        if (own.length === 0)
          reportField(
            service,
            `the dashboards' folder ${folder} has no .json file in the container`,
            `Mount the folder of your dashboards: volumes: ["./dashboards:${folder}"]`,
          )
        return own.flatMap(({ file }) => readDashboard(file, String(provider['folder'] ?? ''), service))
      })
      .filter(({ file }, i, all) => all.findIndex((other) => other.file === file) === i),
  }
}

/** All files that a container has by its mounts and Compose's `configs`. */
function filesIn({ volumes, given, files }: Container): ContainerFile[] {
  const mounted = volumes
    .filter(({ name }) => name.startsWith('./'))
    .flatMap(({ name, target, file }) => {
      const source = name.slice(2)
      const below = source === '' || source.endsWith('/') ? source : `${source}/`
      return file
        ? [{ path: target, file: { name: source, files } }]
        : Object.keys(files)
            .filter((path) => path.startsWith(below))
            .map((path) => ({ path: `${target}/${path.slice(below.length)}`, file: { name: path, files } }))
    })
  return [...mounted, ...Object.entries(given).map(([path, text]) => ({ path, file: { name: path, text } }))]
}

function readSource(source: Plain): GrafanaSource {
  const name = String(source['name'] ?? '')
  const url = String(source['url'] ?? '')
  const interval = mapOf(source['jsonData'])['timeInterval']
  return {
    uid: String(source['uid'] ?? name),
    name,
    type: String(source['type'] ?? ''),
    host: URL.parse(/^\w+:\/\//.test(url) ? url : `http://${url}`)?.hostname ?? '',
    isDefault: source['isDefault'] === true,
    interval: interval === undefined ? null : durationMs(String(interval)) || null,
  }
}

function readDashboard(file: SettingsFile, folder: string, service: Field): GrafanaDashboard[] {
  const problems = createProblems(file.name, service.problems.list)
  const text = 'text' in file ? file.text : (readText(file.files, file.name, problems) ?? '')
  try {
    return [{ file: file.name, folder, content: JSON.parse(withoutBom(text)) as unknown }]
  } catch (error) {
    const at = Number(/position (\d+)/.exec((error as Error).message)?.[1] ?? text.length)
    problems.add(
      { line: text.slice(0, at).split('\n').length },
      '',
      'this dashboard is not valid JSON',
      'Check this line and the one above: there is a missing or extra comma or bracket. Grafana exports a whole file under Share, Export.',
    )
    return []
  }
}

/** $NAME and ${NAME} from the container's environment; $$ is a dollar sign. */
const withVariables = (text: string, environment: Readonly<Record<string, string>>): string =>
  text.replace(/\$\$|\$\{(\w+)\}|\$([A-Z_][A-Z0-9_]*)/g, (whole, braced?: string, plain?: string) =>
    whole === '$$' ? '$' : (environment[braced ?? plain ?? ''] ?? ''),
  )

const mapOf = (value: unknown): Plain => (isRecord(value) ? value : {})
const listOf = (value: unknown): Plain[] => (Array.isArray(value) ? value.map(mapOf) : [])

function plainOf(tree: Tree): unknown {
  if (tree.kind === 'map')
    return Object.fromEntries([...tree.entries].map(([name, { value }]) => [name, plainOf(value)]))
  return tree.kind === 'list' ? tree.items.map(plainOf) : tree.value
}
