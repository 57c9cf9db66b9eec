import { copiesOf, workspacePath } from '../../contract/container.ts'
import type { Files } from '../../contract/files.ts'
import type { Install, LabService } from '../../contract/lab.ts'
import { isNothing, nothing, readComments, type Declared } from './declared.ts'
import { TOOLS } from './alternatives.ts'
import { readLocks, readProject } from './project-file.ts'
import { decoded } from './decode.ts'
import { selectionIn } from './install-options.ts'
import { normalised } from './requirement.ts'
import { readRequirements, take } from './requirements-file.ts'

/** Options of `pip install` that take the next word as their value. */
const WITH_VALUE = new Set([
  '-i',
  '--index-url',
  '--extra-index-url',
  '-f',
  '--find-links',
  '-t',
  '--target',
  '--prefix',
  '--root',
  '--src',
  '--python',
  '-p',
  '--platform',
  '--timeout',
  '--retries',
  '--trusted-host',
  '--config-settings',
  '--cache-dir',
])
/** These tools do not take requirements files. The project's own file lists the packages. */
const OF_PROJECTS = /^(poetry|pdm|pipenv|uv)$/

type Built = Pick<LabService, 'context' | 'copies' | 'installs' | 'older'>

/**
 * The packages in a service's image: those that its Dockerfile installs, or else those in requirements.txt,
 * pyproject.toml or Pipfile of its folder.
 */
export function declaredBy(service: Built, files: Files): Declared {
  const python = service.older?.find((name) => name.startsWith('python3.'))?.slice('python'.length)
  const declared = nothing(python)
  for (const install of service.installs ?? []) {
    readComments(decoded(files[install.file] ?? ''), install.file, declared)
    readInstall(install, service, files, declared)
  }
  const isSaid = declared.unread.length > 0 || declared.asked.some(({ name }) => !TOOLS.has(name))
  if (isSaid) return declared
  // The image may copy other things, such as static files, before the folder with the program.
  const folders = new Set(copiesOf(service).map(({ from }) => from))
  const lists = [...(folders.size > 0 ? folders : [''])].map((folder) => declaredIn(files, folder, [], python))
  return { ...(lists.find((list) => !isNothing(list)) ?? lists[0]!), own: declared.own }
}

/** The usual names of groups with the packages for tests. */
export const TESTS = ['dev', 'test', 'tests', 'testing']

/** The requirements of a folder without a Dockerfile, and those of `groups` for its tests. */
export function declaredIn(files: Files, folder: string, groups: readonly string[] = [], python?: string): Declared {
  const declared = nothing(python)
  const place = (name: string): string => (folder === '' ? name : `${folder}/${name}`)
  const lists = [
    'requirements.txt',
    ...groups.flatMap((group) => [
      `requirements-${group}.txt`,
      `requirements_${group}.txt`,
      `${group}-requirements.txt`,
      `requirements/${group}.txt`,
    ]),
  ]
  for (const list of lists) readRequirements(files, place(list), declared)
  if (groups.length > 0 || !Object.hasOwn(files, place('requirements.txt')))
    readProject(files, folder, declared, groups, groups)
  return declared
}

function readInstall(
  { file, line, cwd, words, copies }: Install,
  { context }: Built,
  files: Files,
  declared: Declared,
): void {
  const names = Object.keys(files)
  const inWorkspace = (path: string): string | null => {
    const whole = path.startsWith('/') ? path : `${cwd === '/' ? '' : cwd}/${path.replace(/^\.\//, '')}`
    // A file that is mounted only for the command (RUN --mount=type=bind) is in the build context.
    const mounted = context === '' ? path : `${context}/${path}`
    return workspacePath(copies, whole, names) ?? (Object.hasOwn(files, mounted) ? mounted : null)
  }
  const project = inWorkspace('pyproject.toml') ?? inWorkspace('Pipfile')
  const folder = project === null ? context : project.replace(/\/?[^/]*$/, '')
  // `pip install .` and the like make the packages in src/ importable from anywhere.
  const isInstalled =
    !words.some((word) => /^--(no-root|no-install-project|only-deps|no-self)$/.test(word)) &&
    names.some((name) => name.startsWith(folder === '' ? 'src/' : `${folder}/src/`) && name.endsWith('.py'))
  const installSelf = (): void => {
    if (isInstalled) declared.own.push(`${cwd === '/' ? '' : cwd}/src`)
  }
  const at = words.findIndex((word) => /^(install|sync|pip-sync)$/.test(word))
  const tool =
    words
      .slice(0, at)
      .map((word) => word.replace(/^.*\//, ''))
      .findLast((word) => /^[a-z]/.test(word)) ?? ''
  if (OF_PROJECTS.test(tool)) {
    installSelf()
    const member = memberIn(files, words)
    const { extras, groups } = selectionIn(words)
    if (member === null) return readProject(files, folder, declared, extras, groups)
    readProject(files, member, declared, extras, groups)
    return readLocks(files, folder, declared)
  }
  const rest = words.slice(at + 1)
  if (rest.some((word) => /^\.(\[|\/?$)/.test(word))) installSelf()
  while (rest.length > 0) {
    const word = rest.shift()!
    const [, option, value] = /^(-r|-c|--requirement|--constraint)(?:=?(.+))?$/.exec(word) ?? []
    if (option !== undefined || (words[at] === 'pip-sync' && !word.startsWith('-'))) {
      const path = inWorkspace(option === undefined ? word : (value ?? rest.shift() ?? ''))
      // A file that the build itself creates is made from the project's own file.
      if (path === null) readProject(files, folder, declared)
      else readRequirements(files, path, declared, [], option === '-c' || option === '--constraint')
    } else if (WITH_VALUE.has(word)) rest.shift()
    else if (word === '-e' || word === '--editable')
      take(files, asFolder(rest.shift() ?? '.', folder), { file, line }, declared)
    else if (/^[\w./]/.test(word)) take(files, asFolder(word, folder), { file, line }, declared)
  }
}

/** The folder of the project that `uv sync --package NAME` chooses from a workspace. */
function memberIn(files: Files, words: readonly string[]): string | null {
  const named = words.findIndex((word) => /^--package(=|$)/.test(word))
  const name = named < 0 ? undefined : (words[named]!.split('=')[1] ?? words[named + 1])
  if (name === undefined) return null
  const isNamed = (text: string): boolean =>
    normalised(/^name\s*=\s*["']([^"']+)["']/m.exec(text)?.[1] ?? '') === normalised(name)
  const path = Object.keys(files).find((file) => /(^|\/)pyproject\.toml$/.test(file) && isNamed(decoded(files[file]!)))
  return path === undefined ? null : path.replace(/\/?pyproject\.toml$/, '')
}

/** Converts a word with `.`, the folder in the container, to a path from the project's root. */
const asFolder = (word: string, folder: string): string => word.replace(/^\.(?=$|\[|\/)/, `/${folder}`)
