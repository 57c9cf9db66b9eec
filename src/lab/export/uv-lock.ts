import { satisfies } from '@renovatebot/pep440'
import { parse, TomlError } from 'smol-toml'
import { getNestedTable, type Table } from '../packages/project-file.ts'
import { normalisePackageName, readRequirement, type Requirement } from '../packages/requirement.ts'
import { formatCodeList } from '../problems.ts'

/** The text of a uv.lock, or why only uv itself can write one. */
export type Locked = { lock: string } | { obstacle: string }

interface LockedPackage {
  version: string
  extras: string[]
  needs: string[]
  text: string
}

/**
 * [D18] Locks a pyproject.toml without a package index. `known` is a uv.lock of common packages, in one version each
 * (tools/sandbox/project-lock.ts), from which the project gets those that it needs.
 */
export function lockProject(pyproject: string, known: string): Locked {
  const table = readToml(pyproject)
  if (table === null) return { obstacle: 'it is not valid TOML' }
  const project = getNestedTable(table, 'project')
  const [header = '', ...entries] = known.replaceAll('\r\n', '\n').split(/^(?=\[\[package\]\]$)/m)
  const python = parse(header)['requires-python']
  if (project['requires-python'] !== python) return { obstacle: `its \`requires-python\` is not \`${String(python)}\`` }
  const own = readLists([project['dependencies'] ?? []])?.[0]
  const groups = getNestedTable(table, 'dependency-groups')
  const grouped = readLists(Object.values(groups))
  if (!own || !grouped || !isPlain(table)) return { obstacle: 'it has settings that only uv itself can resolve' }

  const packages = new Map(entries.map(readPackage))
  const asked = [...own, ...grouped.flat()]
  const unknown = asked.filter((one) => !isMet(one, packages.get(one.name)))
  if (unknown.length > 0)
    return { obstacle: `the download has no matching version of ${formatCodeList(unknown.map(({ name }) => name))}` }
  const needed = new Set(asked.map(({ name }) => name))
  for (const name of needed) for (const other of packages.get(name)!.needs) needed.add(other)

  const name = normalisePackageName(String(project['name']))
  if (needed.has(name)) return { obstacle: 'the project has the same name as one of its dependencies' }
  const byGroup = Object.keys(groups).map((group, i): Group => [normalisePackageName(group), grouped[i]!])
  const texts = new Map([...needed].map((one) => [one, packages.get(one)!.text]))
  texts.set(name, renderProject(name, table, own, byGroup))
  return {
    lock: `${header}${[...texts.keys()]
      .sort()
      .map((one) => texts.get(one))
      .join('\n\n')}\n`,
  }
}

function readToml(text: string): Table | null {
  try {
    return parse(text)
  } catch (error) {
    if (error instanceof TomlError) return null
    throw error
  }
}

function isPlain(table: Table): boolean {
  const project = getNestedTable(table, 'project')
  return (
    ['name', 'version'].every((key) => typeof project[key] === 'string') &&
    !['dynamic', 'optional-dependencies'].some((key) => key in project) &&
    !('uv' in getNestedTable(table, 'tool'))
  )
}

/** Returns null unless each item is a package of the index, without a condition. */
function readLists(lists: unknown[]): Requirement[][] | null {
  const read = lists.map((list) =>
    (Array.isArray(list) ? list : [null]).map((item) => (typeof item === 'string' ? readRequirement(item) : null)),
  )
  return read.flat().every((one) => one?.marker === '' && one.url === '') ? (read as Requirement[][]) : null
}

function readPackage(text: string): [string, LockedPackage] {
  const [entry] = parse(text)['package'] as [Table]
  const extras = getNestedTable(entry, 'optional-dependencies')
  const edges = [entry['dependencies'] ?? [], ...Object.values(extras)].flat() as { name: string }[]
  const needs = edges.map(({ name }) => name)
  return [
    String(entry['name']),
    { version: String(entry['version']), extras: Object.keys(extras), needs, text: text.trim() },
  ]
}

const isMet = ({ specifier, extras }: Requirement, locked: LockedPackage | undefined): boolean =>
  locked !== undefined &&
  extras.every((extra) => locked.extras.includes(extra)) &&
  (specifier === '' || satisfies(locked.version, specifier, { prereleases: true }))

type Group = [name: string, requirements: Requirement[]]

/** The project's own entry. `uv sync --locked` compares its metadata with pyproject.toml. */
function renderProject(name: string, table: Table, own: Requirement[], groups: Group[]): string {
  const edge = ({ name: other, extras }: Requirement): string[] => [field('name', other), field('extra', extras)]
  const demand = ({ name: other, extras, specifier }: Requirement): string[] => [
    field('name', other),
    field('extras', extras),
    field('specifier', specifier),
  ]
  const ofGroups = (title: string, fields: typeof edge): string[] =>
    groups.length === 0 ? [] : ['', `[${title}]`, ...groups.map(([group, list]) => renderList(group, list, fields))]
  return [
    '[[package]]',
    field('name', name),
    field('version', String(getNestedTable(table, 'project')['version'])),
    `source = { ${'build-system' in table ? 'editable' : 'virtual'} = "." }`,
    renderList('dependencies', own, edge),
    ...ofGroups('package.dev-dependencies', edge),
    '',
    '[package.metadata]',
    renderList('requires-dist', own, demand),
    ...ofGroups('package.metadata.requires-dev', demand),
  ].join('\n')
}

const field = (key: string, value: string | string[]): string =>
  value.length === 0 ? '' : `${key} = ${JSON.stringify(value)}`

function renderList(key: string, list: Requirement[], fields: (one: Requirement) => string[]): string {
  const lines = list.map((one) => `    { ${fields(one).filter(Boolean).join(', ')} },\n`)
  return `${key} = [\n${[...new Set(lines)].sort().join('')}]`
}
