import { withoutBom } from '../../lib/without-bom.ts'
import { readEnvFile } from './envfile.ts'
import { createVariableLookup, type Variables } from './interpolate.ts'
import { resolvePath } from '../paths.ts'
import { asFlag, asItems, asText, createField, knownFields, reportField, type Field } from '../yaml/fields.ts'
import { hasLabFile, type LabFiles } from './compose-files.ts'
import { readText } from '../read-text.ts'
import { numberText, type ScalarTree } from '../yaml/tree.ts'

/** The values of `environment`; undefined removes a variable that an env_file sets. */
type Values = Map<string, string | undefined>

/** The environment of a service: its env files in order, with `environment` over them. */
export function readServiceEnvironment(
  field: Field | undefined,
  envFile: Field | undefined,
  files: LabFiles,
  dotEnv: Variables,
): Variables {
  const own = field ? readEnvironment(field, dotEnv) : new Map<string, string | undefined>()
  const all: Values = new Map(envFile ? Object.entries(readEnvFiles(envFile, own, files, dotEnv)) : [])
  for (const [name, value] of own) all.set(name, value)
  return Object.fromEntries([...all].filter((entry): entry is [string, string] => entry[1] !== undefined))
}

/** Reads `environment:` as a map or a list. A name without a value takes it from .env, as in Compose. */
function readEnvironment(field: Field, dotEnv: Variables): Values {
  const find = createVariableLookup(dotEnv)
  const values: Values = new Map()
  if (field.value.kind === 'map') {
    for (const [name, entry] of field.value.entries)
      values.set(name, readValue(createField(field.key, name, entry, field.problems), name) ?? find(name))
    return values
  }
  for (const item of asItems(field, 'environment: {PAYMENTS_URL: "http://payments:8002"}') ?? []) {
    const text = asText(item, 'PAYMENTS_URL=http://payments:8002')
    if (text === null) continue
    const equals = text.indexOf('=')
    const name = equals < 0 ? text : text.slice(0, equals)
    if (!/^[^\s=]+$/.test(name)) reportField(item, `"${text}" is not NAME=value`, 'Write - NAME=value')
    else values.set(name, equals < 0 ? find(name) : text.slice(equals + 1))
  }
  return values
}

/** null if there is no value. */
function readValue(field: Field, name: string): string | null {
  const value = field.value.kind === 'scalar' ? field.value.value : undefined
  if (value === null) return null
  if (typeof value === 'number' || typeof value === 'string') return readScalar(field, field.value as ScalarTree, name)
  return value === undefined ? reportField(field, `${name} must be text`, `Write ${name}: "value"`) : String(value)
}

/** Compose uses the value that YAML makes of a text without quotes, which is not always the text itself. */
function readScalar(field: Field, scalar: ScalarTree, name: string): string | null {
  const { value, written } = scalar
  if (written === undefined) return String(value)
  const made = /^[-+]?0\d+$/.test(written)
    ? 'an octal number'
    : typeof value === 'string'
      ? written.includes('_')
        ? 'a number'
        : 'a date'
      : /^[-+]?\d+$/.test(written) && BigInt(written) > 18_446_744_073_709_551_615n
        ? 'a number with fewer digits'
        : null
  if (made === null) return numberText(scalar).replace(/^\+/, '')
  return reportField(field, `Compose reads ${name}: ${written} as ${made}`, `Put it in quotes: ${name}: "${written}"`)
}

/**
 * Reads `env_file:`, which is a path, a list of paths, or entries {path, required, format}. Later files take
 * precedence.
 */
function readEnvFiles(field: Field, own: Values, files: LabFiles, dotEnv: Variables): Variables {
  const items = field.value.kind === 'list' ? (asItems(field, 'env_file: [orders.env]') ?? []) : [field]
  // Variables in these files are looked up in .env first, then in the service, then in the previous files.
  return items.reduce<Variables>((before, item) => {
    const find = (name: string): string | undefined =>
      createVariableLookup(dotEnv)(name) ?? own.get(name) ?? createVariableLookup(before)(name)
    return { ...before, ...readOne(item, files, find) }
  }, {})
}

function readOne(item: Field, files: LabFiles, find: (name: string) => string | undefined): Variables {
  const fields =
    item.value.kind === 'map' ? knownFields(item.value, item.key, 'services.*.env_file', item.problems) : null
  const written = fields ? fields.get('path') : item
  const flag = fields?.get('required')
  const format = fields?.get('format')
  const isRaw = format !== undefined && asText(format, 'raw') === 'raw'
  if (format && !isRaw)
    reportField(format, '`format` must be raw', 'Leave it out for NAME=value lines with quotes and variables.')
  if (!written) reportField(item, 'an env_file without `path`', 'Write {path: orders.env, required: true}.')
  const name = written ? asText(written, 'orders.env') : null
  if (name === null) return {}
  const path = resolvePath(item.from.base, name)
  if (path === null || !hasLabFile(files, path)) {
    if (flag ? (asFlag(flag) ?? true) : true)
      reportField(item, `there is no file ${name}`, wayOut(files, resolvePath(item.from.base, name)))
    return {}
  }
  const text = readText(files, path, item.problems) ?? ''
  return isRaw ? readRaw(text) : readEnvFile(text, item.problems.within(path), find)
}

/** Reads the format of `docker run --env-file`: no quotes, no variables. */
const readRaw = (text: string): Variables =>
  Object.fromEntries(
    withoutBom(text)
      .split(/\r?\n/)
      .flatMap((line) => {
        const match = /^\s*([^#\s=][^\s=]*)=(.*)$/.exec(line)
        return match ? [[match[1]!, match[2]!]] : []
      }),
  )

/** Most projects keep an example of the file instead of the file, which holds secrets. */
function wayOut(files: LabFiles, path: string | null): string {
  const folder = path === null ? '' : path.slice(0, path.lastIndexOf('/') + 1)
  const example = Object.keys(files).find(
    (file) =>
      file.startsWith(folder) &&
      /^[^/]*env[^/]*$/i.test(file.slice(folder.length)) &&
      /example|template|sample|dist/i.test(file.slice(folder.length)),
  )
  return example === undefined
    ? 'Paths are relative to the Compose file. Add the file, or remove the entry.'
    : `Copy ${example}, which the project has as an example, to ${path}, and check its values.`
}
