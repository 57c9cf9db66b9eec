import { getCopyRules, HOME } from '../../contract/container.ts'
import { workspacePath } from '../../contract/copy-sources.ts'
import { getFileText } from '../../contract/files.ts'
import { getServerSystem, type LabService } from '../../contract/lab.ts'
import { getParentFolder, joinContainerPath, resolvePath } from '../paths.ts'
import { freeName, type Draft } from './draft.ts'
import { addBelowApp, addImport, maskStringsAndComments } from './edit/python.ts'
import { insertLines, nextLine } from './edit/text.ts'

/** Where the Python code of a service is, and how it is imported. */
export interface Program {
  service: LabService
  /** The file that the service's command starts; null if it was not found. */
  entry: string | null
  /** Where new modules go. */
  folder: string
  /** The package that `folder` is, such as `app`; '' if its modules are imported by their own names. */
  pkg: string
  /** The variable that the server is told to serve. */
  served: string
  /** Its address inside the lab. */
  url: string
  /** The Python files in `folder`, and their text. */
  paths: string[]
  sources: string
  /** Another service starts a different program from the same build context. */
  isShared: boolean
  isFastApi: boolean
}

export const runsOwnCode = (service: LabService): boolean => getServerSystem(service) === undefined

const USUAL_ENTRIES = ['main.py', 'app.py', 'api.py', 'app/main.py', 'wsgi.py']

export function locateProgram(draft: Draft, name: string): Program {
  const service = draft.service(name)
  const words = service.programs?.at(-1)?.argv ?? service.command
  const mounted = (service.volumes ?? []).filter((volume) => volume.name.startsWith('./') && !volume.file)
  const copies = [...getCopyRules(service), ...mounted.map((one) => ({ from: one.name.slice(2), to: one.target }))]
  const paths = Object.keys(draft.files).filter((path) => path.endsWith('.py') && !path.startsWith('checks/'))
  const cwd = service.programs?.at(-1)?.cwd ?? service.cwd ?? HOME
  const roots = [optionIn(words, '--app-dir'), '.', ...(service.environment['PYTHONPATH']?.split(':') ?? []), 'src']
  const find = (file: string): string | undefined =>
    roots
      .map((root) =>
        root === undefined ? null : workspacePath(copies, joinContainerPath(joinContainerPath(cwd, root), file), paths),
      )
      .find((path) => path !== null)

  const [, application, served = 'app'] =
    words.map((w) => /^([A-Za-z_][\w.]*):([A-Za-z_]\w*)/.exec(w)).find(Boolean) ?? []
  const modules = [application, optionIn(words, '--app'), optionIn(words, '-m')].filter((one) => one !== undefined)
  const candidates = [
    ...modules.flatMap((module) => {
      const steps = module.split('.')
      return [
        { entry: find(`${steps.join('/')}.py`), pkg: steps.slice(0, -1).join('.') },
        { entry: find(`${steps.join('/')}/__init__.py`), pkg: module },
      ]
    }),
    ...[...words.filter((word) => word.endsWith('.py')), ...USUAL_ENTRIES].map((file) => {
      const entry = find(file)
      // Python puts a script's folder on the path; the commands of FastAPI and Flask import it as part of its package.
      const isScript = /^python/.test(words[0] ?? '') && !words.includes('-m')
      return {
        entry,
        pkg: entry === undefined || isScript ? '' : packageOf(draft, getParentFolder(entry), service.context),
      }
    }),
  ]
  const { entry = null, pkg = '' } = candidates.find((one) => one.entry !== undefined) ?? {}
  const folder = entry === null ? service.context : getParentFolder(entry)
  const others = draft.services.filter((other) => other !== service)
  const nested = others.map(({ context }) => context).filter((other) => other !== folder && isIn(other, folder))
  const own = paths.filter((path) => isIn(path, folder) && !nested.some((other) => isIn(path, other)))
  const sources = own.map((path) => draft.text(path)).join('\n')
  const isShared = others.some(
    (other) => runsOwnCode(other) && other.context === service.context && `${other.command}` !== `${service.command}`,
  )
  const isFastApi = /^\s*(from|import)\s+fastapi\b/m.test(isShared && entry !== null ? draft.text(entry) : sources)
  const url = `http://${name}:${optionIn(words, '--port') ?? service.ports[0] ?? 8000}`
  return { service, entry, folder, pkg, served, url, paths: own, sources, isShared, isFastApi }
}

const isIn = (path: string, folder: string): boolean => folder === '' || path.startsWith(`${folder}/`)

function optionIn(words: readonly string[], option: string): string | undefined {
  const at = words.findIndex((word) => word === option || word.startsWith(`${option}=`))
  return at < 0 ? undefined : words[at] === option ? words[at + 1] : words[at]!.slice(option.length + 1)
}

function packageOf(draft: Draft, folder: string, context: string): string {
  if (folder === context || folder === '' || !draft.has(`${folder}/__init__.py`)) return ''
  return [packageOf(draft, getParentFolder(folder), context), folder.split('/').at(-1)].filter(Boolean).join('.')
}

export const resolveProgramPath = ({ folder }: Program, name: string): string => resolvePath(folder, name)!

export const formatImportLine = ({ pkg }: Program, module: string): string =>
  pkg === '' ? `import ${module}` : `from ${pkg} import ${module}`

/** Whether the entry file names a module. */
export const usesModule = (draft: Draft, { entry }: Program, module: string): boolean =>
  entry !== null && new RegExp(`\\b${module}\\.`).test(maskStringsAndComments(draft.text(entry)))

/** The modules beside the entry file that are called `stem`, `stem2` and so on. */
export const modulesNamed = (program: Program, stem: string): string[] =>
  program.paths
    .filter((path) => path.replace(/\d*\.py$/, '') === resolveProgramPath(program, stem))
    .map((path) => path.slice(path.lastIndexOf('/') + 1, -'.py'.length))

/** The module that an earlier addition wrote with this text, if the learner has not changed it since. */
export const moduleWith = (draft: Draft, program: Program, stem: string, text: string): string | undefined =>
  modulesNamed(program, stem).find((module) => draft.text(resolveProgramPath(program, `${module}.py`)) === text)

/** Writes a new module beside the entry file, under a name that the program does not use yet. Returns that name. */
export function addModule(draft: Draft, program: Program, wanted: string, text: string): string {
  const code = maskStringsAndComments(program.sources)
  const module = freeName(
    wanted,
    (name) =>
      draft.has(resolveProgramPath(program, name)) ||
      draft.has(resolveProgramPath(program, `${name}.py`)) ||
      new RegExp(`(?<![\\w.])${name}\\b`).test(code),
  )
  draft.files[resolveProgramPath(program, `${module}.py`)] = text
  copyIntoImage(draft, program, `${module}.py`)
  return module
}

/** A Dockerfile that copies the entry file by name has to copy the new file, too. */
function copyIntoImage(draft: Draft, { service, entry }: Program, file: string): void {
  const dockerfile = service.installs?.[0]?.file ?? resolvePath(service.context, 'Dockerfile')!
  const text = getFileText(draft.files, dockerfile)
  if (entry === null || text === undefined || !/dockerfile/i.test(dockerfile)) return
  const name = entry.split('/').at(-1)!
  const isEntry = (word: string): boolean => word.split('/').at(-1) === name
  const renamed = (word: string): string => (isEntry(word) ? word.slice(0, -name.length) + file : word)
  for (const { 1: line, index } of text.matchAll(/^[ \t]*(?:COPY|ADD)[ \t]+(.*[^\\\s])[ \t]*$/gim)) {
    const words = line!.split(/\s+/)
    const source = words.slice(0, -1).find(isEntry)
    if (source === undefined) continue
    const copy = ['COPY', ...words.filter((word) => word.startsWith('--')), renamed(source), renamed(words.at(-1)!)]
    draft.files[dockerfile] = insertLines(text, nextLine(text, index), copy.join(' '))
    return
  }
}

/** Imports one of the program's modules in one of its files, unless the file does so already. */
export function importInto(draft: Draft, program: Program, path: string, module: string): void {
  const line = formatImportLine(program, module)
  const isOwn = (name: string): boolean =>
    name === program.pkg.split('.')[0] || draft.has(resolveProgramPath(program, `${name}.py`))
  if (!draft.text(path).split(/\r?\n/).includes(line)) draft.edit(path, (text) => addImport(text, line, isOwn))
}

/** Imports a module in the entry file, and adds one line that sets it up. If it cannot, it notes the lines instead. */
export function setUpInEntry(
  draft: Draft,
  program: Program,
  module: string,
  lineFor: (app: string) => string,
): boolean {
  const { entry, served, service } = program
  const changed = entry === null ? null : addBelowApp(draft.text(entry), served, lineFor)
  if (entry === null || changed === null) {
    draft.note(
      `The code that creates the app of \`${service.name}\` was not found. Add these lines there:`,
      `${formatImportLine(program, module)}\n\n${lineFor(served)}`,
    )
    return false
  }
  draft.files[entry] = changed
  importInto(draft, program, entry, module)
  return true
}

/** The services that start the same file. What that file needs, they all need. */
export const listServicesSharingEntry = (draft: Draft, { service, entry }: Program): string[] =>
  draft.services
    .filter(runsOwnCode)
    .map(({ name }) => name)
    .filter((name) => name === service.name || (entry !== null && locateProgram(draft, name).entry === entry))
