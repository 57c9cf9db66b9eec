import { parse, TomlError } from 'smol-toml'
import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import { isRecord } from '../../lib/is-record.ts'
import { readComments, type DeclaredPackages } from './declared-packages.ts'
import { ALL } from './install-options.ts'
import { evaluateMarker } from './markers.ts'
import { readSetupCfg, readSetupPy } from './setup-files.ts'
import { normalisePackageName, readRequirement } from './requirement.ts'

export type Table = Record<string, unknown>
export const getNestedTable = (table: Table, ...way: string[]): Table =>
  way.reduce<Table>((table, key) => (isRecord(table[key]) ? table[key] : {}), table)

/** Lock files, in which tools record the versions that they chose. */
const LOCKS = ['uv.lock', 'poetry.lock', 'pdm.lock']

/**
 * Reads the requirements of a folder's pyproject.toml (PEP 621, Poetry, PDM), setup.cfg, setup.py or Pipfile. `extras` are those of the
 * project itself, `groups` the ones for its tests and tools.
 */
export function readProject(
  files: Files,
  folder: string,
  declared: DeclaredPackages,
  extras: readonly string[] = [],
  groups: readonly string[] = [],
): void {
  const place = (name: string): string => (folder === '' ? name : `${folder}/${name}`)
  for (const [name, read] of [
    ['setup.cfg', readSetupCfg],
    ['setup.py', readSetupPy],
  ] as const) {
    const setup = decodeFile(files[place(name)] ?? '')
    const { requires } = read(setup)
    new ProjectReader(setup, place(name), declared).list(requires)
    if (/extras_require|pbr/.test(setup) || (requires.length === 0 && setup.includes('install_requires')))
      declared.isIncomplete = true
  }
  const path = [place('pyproject.toml'), place('Pipfile')].find((one) => Object.hasOwn(files, one))
  if (path === undefined) return
  const text = decodeFile(files[path]!)
  readComments(text, path, declared)
  const table = tableIn(text, path, declared)
  const reader = new ProjectReader(text, path, declared)
  const project = getNestedTable(table, 'project')
  reader.list(project['dependencies'])
  if (/dependencies/.test(String(project['dynamic'])) && !('poetry' in getNestedTable(table, 'tool')))
    declared.isIncomplete = true
  const poetry = getNestedTable(table, 'tool', 'poetry')
  const chosen = (options: Table, names: readonly string[]): unknown[] =>
    names.includes(ALL) ? Object.values(options) : names.map((name) => named(options, name))
  for (const list of chosen(getNestedTable(project, 'optional-dependencies'), extras)) reader.list(list)
  reader.map(
    getNestedTable(poetry, 'dependencies'),
    chosen(getNestedTable(poetry, 'extras'), extras).flat().map(String).map(normalisePackageName),
  )
  reader.map(getNestedTable(table, 'packages'))
  for (const options of [
    getNestedTable(table, 'dependency-groups'),
    getNestedTable(table, 'tool', 'pdm', 'dev-dependencies'),
  ])
    for (const list of chosen(options, groups)) reader.list(list)
  for (const group of chosen(getNestedTable(poetry, 'group'), groups).filter(isRecord))
    reader.map(getNestedTable(group, 'dependencies'))
  readLocks(files, folder, declared)
}

/** Reads the versions that a tool has chosen for a folder's project, or for all projects in a workspace. */
export function readLocks(files: Files, folder: string, declared: DeclaredPackages): void {
  const place = (name: string): string => (folder === '' ? name : `${folder}/${name}`)
  const pipenv = place('Pipfile.lock')
  if (!Object.hasOwn(files, place('pyproject.toml')) && Object.hasOwn(files, pipenv))
    readPipenvLock(decodeFile(files[pipenv]!), pipenv, declared)
  for (const lock of LOCKS.map(place))
    if (Object.hasOwn(files, lock)) readLock(tableIn(decodeFile(files[lock]!), lock, declared), declared)
}

function tableIn(text: string, path: string, declared: DeclaredPackages): Table {
  try {
    return parse(text)
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    declared.unread.push({
      place: { file: path, line: error.line },
      message: `not valid TOML: ${error.message.split('\n')[0]}`,
      isSyntaxError: true,
    })
    return {}
  }
}

const named = (table: Table, name: string): unknown =>
  Object.entries(table).find(([key]) => normalisePackageName(key) === normalisePackageName(name.trim()))?.[1]

/** A package that is locked in several versions gets no constraint. */
function readLock(lock: Table, { constraints }: DeclaredPackages): void {
  const packages = (Array.isArray(lock['package']) ? lock['package'] : []).filter(isRecord)
  const versions = new Map<string, unknown>()
  for (const { name, version } of packages)
    versions.set(normalisePackageName(String(name)), versions.has(normalisePackageName(String(name))) ? null : version)
  for (const [name, version] of versions) if (typeof version === 'string') constraints.set(name, `==${version}`)
}

/** Pipenv's lock is JSON: {"default": {"pika": {"version": "==1.3.2"}}} */
function readPipenvLock(text: string, path: string, { constraints, unread }: DeclaredPackages): void {
  let lock: unknown
  try {
    lock = JSON.parse(text)
  } catch {
    unread.push({ place: { file: path, line: 1 }, message: 'not valid JSON' })
    return
  }
  for (const [name, one] of Object.entries(isRecord(lock) ? getNestedTable(lock, 'default') : {})) {
    if (isRecord(one) && typeof one['version'] === 'string') constraints.set(normalisePackageName(name), one['version'])
  }
}

class ProjectReader {
  readonly #lines: string[]
  readonly #path: string
  readonly #declared: DeclaredPackages

  constructor(text: string, path: string, declared: DeclaredPackages) {
    this.#lines = text.split('\n')
    this.#path = path
    this.#declared = declared
  }

  /** PEP 621: texts such as "fastapi>=0.100". Tables refer to groups that others include. */
  list(items: unknown): void {
    for (const item of Array.isArray(items) ? items : []) if (typeof item === 'string') this.#take(item, item)
  }

  /** Poetry and Pipenv: versions by package name. `wanted`: the optional packages that an extra asks for. */
  map(items: Table, wanted: readonly string[] = []): void {
    for (const [name, item] of Object.entries(items)) {
      const choices = (Array.isArray(item) ? item : [item]).map((one): Table =>
        isRecord(one) ? one : { version: one },
      )
      const choice = choices.find(
        ({ markers, python }) =>
          this.#evaluateMarker(String(markers ?? '')) &&
          (python === undefined || this.#evaluateMarker(pythonMarker(String(python)))),
      )
      if (normalisePackageName(name) === 'python' || choice === undefined) continue
      if (choice['optional'] === true && !wanted.includes(normalisePackageName(name))) continue
      const address = ['git', 'path', 'url', 'file'].map((key) => choice[key]).find((value) => value !== undefined)
      const extras = Array.isArray(choice['extras']) ? `[${choice['extras'].join(',')}]` : ''
      this.#take(
        address === undefined
          ? `${name}${extras}${convertPoetrySpecifier(String(choice['version'] ?? '*'))}`
          : `${name} @ ${String(address)}`,
        name,
      )
    }
  }

  #take(text: string, written: string): void {
    const place = { file: this.#path, line: this.#lineOf(written) }
    const requirement = readRequirement(text)
    if (requirement === null)
      this.#declared.unread.push({ place, message: `${text} is not the name of a package, with or without a version` })
    else if (requirement.url !== '')
      this.#declared.unread.push({
        place,
        message: `${requirement.name} comes from ${requirement.url}, and packages come from the package index. Name a released version of it, or put its folder beside the program`,
      })
    else if (this.#evaluateMarker(requirement.marker)) this.#declared.asked.push({ ...requirement, place })
  }

  #evaluateMarker(marker: string): boolean {
    return evaluateMarker(marker, [], this.#declared.python)
  }

  /** The TOML parser does not report lines, so the text is searched. */
  #lineOf(written: string): number {
    const line = this.#lines.findIndex(
      (line) =>
        line.includes(`"${written}"`) ||
        line.includes(`'${written}'`) ||
        line.trim() === written ||
        line.trimStart().startsWith(`${written} `) ||
        line.trimStart().startsWith(`${written}=`),
    )
    return Math.max(line, 0) + 1
  }
}

const pythonMarker = (versions: string): string =>
  convertPoetrySpecifier(versions)
    .split(',')
    .filter(Boolean)
    .map((one) => one.replace(/^([<>=!~]+)(.*?)(\.\*)?$/, 'python_version $1 "$2"'))
    .join(' and ')

/**
 * Converts Poetry's `^1.2` and `~1.2` to the index's syntax. Source:
 * https://python-poetry.org/docs/dependency-specification/
 */
export function convertPoetrySpecifier(version: string): string {
  const parts = version
    .replaceAll(/([<>=!~^])\s+/g, '$1')
    .split(/\s*,\s*|\s+/)
    .filter((part) => part !== '')
  // Alternatives between several ranges cannot be expressed here.
  if (version.includes('|')) return ''
  return parts
    .flatMap((part) => {
      if (part === '*' || part === 'latest') return []
      const [, sign, number = ''] = /^(\^|~(?!=))(.*)$/.exec(part) ?? []
      if (sign === undefined) return [/^\d/.test(part) ? `==${part}` : part]
      return [
        `>=${number}`,
        `<${nextAfter(
          number.split('.').map((step) => parseInt(step, 10) || 0),
          sign,
        )}`,
      ]
    })
    .join(',')
}

function nextAfter(steps: number[], sign: string): string {
  const first = steps.findIndex((step) => step > 0)
  const grows = sign === '~' ? Math.min(1, steps.length - 1) : first < 0 ? steps.length - 1 : first
  return steps
    .slice(0, grows + 1)
    .map((step, i) => (i === grows ? step + 1 : step))
    .join('.')
}
