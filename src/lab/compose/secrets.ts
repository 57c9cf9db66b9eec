import type { Variables } from './interpolate.ts'
import { joinContainerPath, resolvePath } from '../paths.ts'
import { formatCodeList } from '../problems.ts'
import { asItems, asMap, asText, knownFields, ownFields, reportField, type Field } from '../yaml/fields.ts'
import { hasLabFile, type LabFiles } from './compose-files.ts'
import { readText } from '../read-text.ts'

/**
 * The contents of the top-level `secrets` and `configs`, by name; null for one that could not be read (which is
 * reported).
 */
export interface SecretsAndConfigs {
  secrets: Map<string, string | null>
  configs: Map<string, string | null>
}

export function readStore(
  field: Field | undefined,
  kind: keyof SecretsAndConfigs,
  files: LabFiles,
  dotEnv: Variables,
): Map<string, string | null> {
  if (!field || (field.value.kind === 'scalar' && field.value.value === null)) return new Map()
  return new Map(
    ownFields(field, `\`${kind}\``, '{token: {file: ./token.txt}}').map((item) => [
      item.key.slice(kind.length + 1),
      readOne(item, kind, files, dotEnv),
    ]),
  )
}

function readOne(item: Field, kind: keyof SecretsAndConfigs, files: LabFiles, dotEnv: Variables): string | null {
  const map = asMap(item, '{file: ./token.txt}')
  if (!map) return null
  const fields = knownFields(map, item.key, `${kind}.*`, item.problems)
  const [file, variable, content] = [fields.get('file'), fields.get('environment'), fields.get('content')]
  if (content) return asText(content, 'text')
  if (variable) {
    const name = asText(variable, 'TOKEN')
    if (name === null || Object.hasOwn(dotEnv, name)) return name === null ? null : dotEnv[name]!
    return reportField(
      variable,
      `${name} is not set`,
      `Add a line ${name}=... to the file .env beside the Compose file.`,
    )
  }
  const name = file
    ? asText(file, './token.txt')
    : reportField(item, 'this entry needs a `file`', 'Write {file: ./token.txt}.')
  if (name === null) return null
  const path = resolvePath(item.from.base, name)
  if (path !== null && hasLabFile(files, path)) return readText(files, path, item.problems) ?? null
  // Compose looks for the file only if a service uses it.
  return null
}

/**
 * The files of a service with secrets and configs. By default a secret is at /run/secrets/NAME, and a config at /NAME.
 */
export function readSecretsAndConfigs(
  fields: Map<string, Field>,
  stores: SecretsAndConfigs,
  cwd: string,
): Record<string, string> {
  return Object.fromEntries(
    (['secrets', 'configs'] as const).flatMap((kind) => {
      const field = fields.get(kind)
      return field
        ? (asItems(field, `${kind}: [token]`) ?? []).flatMap((item) => readUse(item, kind, stores[kind], cwd))
        : []
    }),
  )
}

function readUse(
  item: Field,
  kind: keyof SecretsAndConfigs,
  store: Map<string, string | null>,
  cwd: string,
): [string, string][] {
  const inside =
    item.value.kind === 'map' ? knownFields(item.value, item.key, `services.*.${kind}`, item.problems) : null
  const source = inside ? inside.get('source') : item
  const name = source ? asText(source, 'token') : reportField(item, 'it names no `source`', 'Write {source: token}.')
  const target = inside?.get('target')
  if (name === null) return []
  const text = store.get(name)
  if (text === undefined) {
    reportField(
      item,
      `there is no ${kind.slice(0, -1)} \`${name}\``,
      `Declare it at the top level: ${kind}: {${name}: {file: ./${name}.txt}}.${store.size > 0 ? ` There: ${formatCodeList([...store.keys()])}.` : ''}`,
    )
    return []
  }
  if (text === null) {
    if (item.problems.list.length === 0)
      reportField(
        item,
        `the file of the ${kind.slice(0, -1)} \`${name}\` does not exist`,
        'Paths are relative to the Compose file. Add the file: any text will do. Never put a real secret in a lab.',
      )
    return []
  }
  const folder = kind === 'secrets' ? '/run/secrets' : '/'
  const path = target ? (asText(target, '/run/secrets/token') ?? name) : name
  return [[joinContainerPath(path.startsWith('/') ? cwd : folder, path), text]]
}
