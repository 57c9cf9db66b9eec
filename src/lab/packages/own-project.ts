import { strToU8 } from 'fflate'
import { parse, TomlError } from 'smol-toml'
import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import type { Packages } from '../../contract/lab.ts'
import { hashWords } from '../../lib/hash-words.ts'
import type { OwnProject } from './declared-packages.ts'
import { getNestedTable, type Table } from './project-file.ts'
import { normalisePackageName } from './requirement.ts'
import { readSetupCfg, readSetupPy } from './setup-files.ts'
import { zipInstalledFiles } from './wheel.ts'

export const PROJECT_FILES = ['pyproject.toml', 'setup.cfg', 'setup.py']

export const joinPathParts = (...steps: string[]): string => steps.filter((step) => step !== '').join('/')
const textIn = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined)

/** Source: https://packaging.python.org/en/latest/specifications/pyproject-toml/ */
export function readOwnProject(files: Files, folder: string): OwnProject | null {
  const read = (path: string): string => decodeFile(files[joinPathParts(folder, path)] ?? '')
  const table = tableOf(read('pyproject.toml'))
  const [project, poetry] = [getNestedTable(table, 'project'), getNestedTable(table, 'tool', 'poetry')]
  const [cfg, py] = [readSetupCfg(read('setup.cfg')), readSetupPy(read('setup.py'))]
  const names = [textIn(project['name'] ?? poetry['name']), cfg.name, py.name]
  const file = PROJECT_FILES[names.findIndex(Boolean)] ?? PROJECT_FILES.find((one) => read(one) !== '')
  if (file === undefined) return null
  const name = names.find(Boolean) ?? 'UNKNOWN'
  const groups: [string, unknown][] = [
    ['console_scripts', { ...getNestedTable(poetry, 'scripts'), ...getNestedTable(project, 'scripts') }],
    ...Object.entries({ ...getNestedTable(poetry, 'plugins'), ...getNestedTable(project, 'entry-points') }),
  ]
  const entryPoints = [
    ...groups.flatMap(([group, entries]) =>
      Object.entries(getNestedTable({ entries }, 'entries')).flatMap(([key, value]): OwnProject['entryPoints'] => {
        const target =
          textIn(value) ??
          textIn(getNestedTable({ value }, 'value')['callable'] ?? getNestedTable({ value }, 'value')['reference'])
        return target?.match(/^[\w.]+\s*(:|$)/) ? [[group, `${key} = ${target}`]] : []
      }),
    ),
    ...cfg.entryPoints,
    ...py.entryPoints,
  ]
  const prefix = folder === '' ? '' : `${folder}/`
  const code = Object.keys(files).flatMap((path) =>
    path.startsWith(prefix) && path.endsWith('.py') ? [path.slice(prefix.length)] : [],
  )
  const named = [
    normalisePackageName(name).replaceAll('-', '_'),
    ...entryPoints.map(([, line]) => /=\s*(\w*)/.exec(line)?.[1]),
  ]
  const { root, modules } = layoutOf(code, named)
  const dynamic = getNestedTable(table, 'tool', 'setuptools', 'dynamic', 'version')
  const stated = textIn(project['version'] ?? poetry['version']) ?? py.version ?? cfg.version
  const [, kind, source] = /^(attr|file):\s*(.*)/.exec(stated ?? '') ?? []
  const versionFiles = [
    textIn(
      getNestedTable(table, 'tool', 'hatch', 'version')['path'] ??
        getNestedTable(table, 'tool', 'pdm', 'version')['path'],
    ),
    kind === 'file' ? source : textIn([dynamic['file']].flat()[0]),
    ...[
      (kind === 'attr' ? source : textIn(dynamic['attr']))?.split('.').slice(0, -1).join('/'),
      ...modules.flatMap((module) => ['', '/__version__', '/_version', '/version'].map((end) => module + end)),
    ].flatMap((module) => (module ? ['', '.py', '/__init__.py'].map((end) => joinPathParts(root, module + end)) : [])),
  ]
  return {
    file: prefix + file,
    name,
    version:
      kind === undefined && stated ? stated : versionFiles.map((path) => versionIn(read(path ?? '.'))).find(Boolean),
    summary: textIn(project['description'] ?? poetry['description']) ?? '',
    entryPoints,
    root,
    modules,
    isPackageFor: {
      uv: (getNestedTable(table, 'tool', 'uv')['package'] ?? 'build-system' in table) === true,
      poetry: poetry['package-mode'] !== false,
    },
  }
}

/** `readProject` reports a file that is not TOML. */
function tableOf(text: string): Table {
  try {
    return parse(text)
  } catch (error) {
    if (error instanceof TomlError) return {}
    throw error
  }
}

const versionIn = (text: string): string | undefined =>
  /^(?:__version__|VERSION|version)(?: *: *\w+)? *= *["']v?(\d[^"'\n]*)["']|^v?(\d[\w.+!-]*)\s*$/m
    .exec(text)
    ?.slice(1)
    .find(Boolean)

/** Finds the modules as the build tools do by default: those that the project names, and else its packages. */
function layoutOf(
  code: readonly string[],
  named: readonly (string | undefined)[],
): Pick<OwnProject, 'root' | 'modules'> {
  const topsIn = (prefix: string): string[] => [
    ...new Set(code.filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length).split('/')[0]!)),
  ]
  const isNamed = (top: string): boolean => named.includes(top.replace(/\.py$/, ''))
  const root = named.includes('src')
    ? ''
    : (['src', '', 'lib', 'python'].find((one) => topsIn(one && `${one}/`).some(isNamed)) ??
      (topsIn('src/').length > 0 ? 'src' : ''))
  if (root !== '') return { root, modules: topsIn(`${root}/`) }
  const isPackage = (top: string): boolean => !/^(tests?|docs?)$/.test(top) && code.includes(`${top}/__init__.py`)
  return { root, modules: topsIn('').filter((top) => isNamed(top) || isPackage(top)) }
}

/** The commands of a project, each with its module. */
export const listProjectScripts = ({ entryPoints }: Pick<OwnProject, 'entryPoints'>): Map<string, string> =>
  new Map(
    entryPoints.flatMap(([group, line]) => {
      const [, name, module] = /^(\S+?)\s*=\s*([\w.]+)/.exec(line) ?? []
      return group === 'console_scripts' && name ? [[name, module!]] : []
    }),
  )

/** What a project gets if its version cannot be read. */
export const NO_VERSION = '0.0.0'

/** A package with nothing but the project's metadata. The code stays among the service's files, where edits reach it. */
export function metadataOfProject({ name, version = NO_VERSION, summary, entryPoints }: OwnProject): Packages {
  const fields = Object.entries({ 'Metadata-Version': '2.1', Name: name, Version: version, Summary: summary })
  const groups = [...new Set(entryPoints.map(([group]) => group))]
  const texts = {
    METADATA: fields.flatMap(([key, value]) => (value === '' ? [] : `${key}: ${value.replaceAll(/\s+/g, ' ')}\n`)),
    'entry_points.txt': groups.flatMap((group) => [
      `[${group}]\n`,
      ...entryPoints.flatMap(([its, line]) => (its === group ? `${line}\n` : [])),
    ]),
  }
  const stem = [normalisePackageName(name), version].map((part) => part.replaceAll(/[^\w.]/g, '_')).join('-')
  const archive = zipInstalledFiles(
    Object.entries(texts).map(([file, lines]) => [`${stem}.dist-info/${file}`, strToU8(lines.join(''))]),
  )
  const digest = hashWords(Int32Array.from(archive)).map((half) => (half >>> 0).toString(16))
  return { [`${stem}.own-${digest.join('')}`]: archive }
}
