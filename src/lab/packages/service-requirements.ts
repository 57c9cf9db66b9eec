import { getCopyRules, HOME } from '../../contract/container.ts'
import { workspacePath } from '../../contract/copy-sources.ts'
import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import type { Install, LabService } from '../../contract/lab.ts'
import { declaresNothing, createEmptyDeclared, readComments, type DeclaredPackages } from './declared-packages.ts'
import { TOOLS } from './alternatives.ts'
import { readLocks, readProject } from './project-file.ts'
import { parseExtrasAndGroups } from './install-options.ts'
import { installOwn } from './own-install.ts'
import { joinPathParts, readOwnProject, PROJECT_FILES, listProjectScripts } from './own-project.ts'
import { normalisePackageName } from './requirement.ts'
import { readRequirements, readRequirementLine } from './requirements-file.ts'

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

type Built = Pick<LabService, 'context' | 'copies' | 'installs' | 'older'> &
  Partial<Pick<LabService, 'command' | 'programs' | 'cwd' | 'volumes'>>

/**
 * The packages in a service's image: those that its Dockerfile installs, or else those in requirements.txt,
 * pyproject.toml or Pipfile of its folder.
 */
export function readServiceRequirements(service: Built, files: Files): DeclaredPackages {
  const declared = readDockerfileRequirements(service, files)
  const { python, unread, asked } = declared
  installAtStart(service, files, declared)
  if (unread.length > 0 || asked.some(({ name }) => !TOOLS.has(name))) return declared
  // An image that is known to copy and install nothing, such as a server's that runs a job.
  if (service.copies?.length === 0 && service.installs?.length === 0) return declared
  // The image may copy other things, such as static files, before the folder with the program.
  const folders = new Set(getCopyRules(service).map(({ from }) => from))
  const lists = [...(folders.size > 0 ? folders : [''])].map((folder) =>
    readFolderRequirements(files, folder, [], python),
  )
  const list = lists.find((one) => !declaresNothing(one)) ?? lists[0]!
  return { ...list, own: declared.own }
}

/** The packages that the commands of a Dockerfile name. */
export function readDockerfileRequirements(service: Built, files: Files): DeclaredPackages {
  const declared = createEmptyDeclared(
    service.older?.find((name) => name.startsWith('python3.'))?.slice('python'.length),
  )
  for (const install of service.installs ?? []) {
    readComments(decodeFile(files[install.file] ?? ''), install.file, declared)
    const tool = readInstall(install, service, files, declared)
    for (const named of declared.folders.splice(0)) installOwn({ ...install, ...named, tool }, service, files, declared)
  }
  return declared
}

/** `uv run` installs the project first. `poetry run` knows its commands, and so does a folder without a Dockerfile. */
function installAtStart(service: Built, files: Files, declared: DeclaredPackages): void {
  const { command = [], programs = [], cwd = HOME } = service
  const copies = getCopyRules(service)
  const file = PROJECT_FILES.map((name) =>
    workspacePath(copies, `/${joinPathParts(cwd.slice(1), name)}`, Object.keys(files)),
  ).find(Boolean)
  const folder = file?.replace(/\/?[^/]*$/, '')
  if (folder === undefined || declared.own.some(({ path }) => path !== null)) return
  const scripts = listProjectScripts(readOwnProject(files, folder) ?? { entryPoints: [] })
  const commands = [command, ...programs.map(({ argv }) => argv)]
  const runs = (tool: string) =>
    commands.filter(([first = '', verb]) => verb === 'run' && `/${first}`.endsWith(`/${tool}`))
  const isSynced = runs('uv').some((argv) => !argv.includes('--no-sync'))
  const isCalled = (service.installs ? runs('poetry') : commands).flat().some((word) => scripts.has(word))
  if (isSynced || isCalled)
    installOwn({ folder, tool: isSynced ? 'uv' : '', isEditable: true, copies, cwd }, service, files, declared)
}

/** The usual names of groups with the packages for tests. */
export const TEST_GROUPS = ['dev', 'test', 'tests', 'testing']

/** The requirements of a folder without a Dockerfile, and those of `groups` for its tests. */
export function readFolderRequirements(
  files: Files,
  folder: string,
  groups: readonly string[] = [],
  python?: string,
): DeclaredPackages {
  const declared = createEmptyDeclared(python)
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

/** Returns the tool that the command runs. */
function readInstall(
  { file, line, cwd, words, copies }: Install,
  { context }: Built,
  files: Files,
  declared: DeclaredPackages,
): string {
  const names = Object.keys(files)
  const inWorkspace = (path: string): string | null => {
    const whole = path.startsWith('/') ? path : `${cwd === '/' ? '' : cwd}/${path.replace(/^\.\//, '')}`
    // A file that is mounted only for the command (RUN --mount=type=bind) is in the build context.
    const mounted = context === '' ? path : `${context}/${path}`
    return workspacePath(copies, whole, names) ?? (Object.hasOwn(files, mounted) ? mounted : null)
  }
  const projectAt = (path: string): string | null =>
    [...PROJECT_FILES, 'Pipfile']
      .map((name) => inWorkspace(path === '.' ? name : `${path.replace(/\/$/, '')}/${name}`)?.replace(/\/?[^/]*$/, ''))
      .find((one) => one !== undefined) ?? null
  const project = projectAt('.')
  const folder = project ?? context
  const at = words.findIndex((word) => /^(install|sync|pip-sync|develop)$/.test(word))
  const tool =
    words
      .slice(0, at)
      .map((word) => word.replace(/^.*\//, ''))
      .findLast((word) => /^[a-z]/.test(word)) ?? ''
  if (OF_PROJECTS.test(tool) || tool === 'setup.py') {
    const member = memberIn(files, words)
    const { extras, groups } = parseExtrasAndGroups(words)
    readProject(files, member ?? folder, declared, extras, groups)
    if (member !== null) readLocks(files, folder, declared)
    const isEditable = tool === 'setup.py' ? words[at] === 'develop' : !words.includes('--no-editable')
    if (
      tool !== 'pipenv' &&
      !words.some((word) => /^--(no-root|no-install-(project|workspace)|only-deps|no-self)$/.test(word))
    )
      declared.folders.push({ folder: member ?? folder, isEditable })
    return tool
  }
  /** Converts a folder in the container to a path from the project's root. */
  const asFolder = (word: string): string => {
    const [, path = '', extras = ''] = /^([^[]*)(.*)$/s.exec(word)!
    // A wheel that the build has made is that of the project itself.
    const isBuilt = /(^|\/)dist\/|\.whl$/.test(path) && inWorkspace(path) === null && readOwnProject(files, folder)
    const named = isBuilt ? folder : /^\.|\//.test(path) ? projectAt(path) : null
    return named === null ? word.replace(/^\.(?=$|\[|\/)/, `/${folder}`) : `/${named}${extras}`
  }
  const rest = words.slice(at + 1)
  while (rest.length > 0) {
    const word = rest.shift()!
    const [, option, value] = /^(-r|-c|--requirement|--constraint)(?:=?(.+))?$/.exec(word) ?? []
    if (option !== undefined || (words[at] === 'pip-sync' && !word.startsWith('-'))) {
      const path = inWorkspace(option === undefined ? word : (value ?? rest.shift() ?? ''))
      if (path === null) declared.isIncomplete = true
      // A file that the build itself creates is made from the project's own file.
      if (path === null) readProject(files, folder, declared)
      else readRequirements(files, path, declared, [], option === '-c' || option === '--constraint')
    } else if (WITH_VALUE.has(word)) rest.shift()
    else if (word === '-e' || word === '--editable')
      readRequirementLine(files, `-e ${asFolder(rest.shift() ?? '.')}`, { file, line }, declared)
    else if (/^[\w./]/.test(word)) readRequirementLine(files, asFolder(word), { file, line }, declared)
  }
  return tool
}

/** The folder of the project that `uv sync --package NAME` chooses from a workspace. */
function memberIn(files: Files, words: readonly string[]): string | null {
  const named = words.findIndex((word) => /^--package(=|$)/.test(word))
  const name = named < 0 ? undefined : (words[named]!.split('=')[1] ?? words[named + 1])
  if (name === undefined) return null
  const isNamed = (text: string): boolean =>
    normalisePackageName(/^name\s*=\s*["']([^"']+)["']/m.exec(text)?.[1] ?? '') === normalisePackageName(name)
  const path = Object.keys(files).find(
    (file) => /(^|\/)pyproject\.toml$/.test(file) && isNamed(decodeFile(files[file]!)),
  )
  return path === undefined ? null : path.replace(/\/?pyproject\.toml$/, '')
}
