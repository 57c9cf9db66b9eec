import { containerPath } from '../../contract/container.ts'
import type { Files } from '../../contract/files.ts'
import type { CopyRule } from '../../contract/lab.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import type { DeclaredPackages } from '../packages/declared-packages.ts'
import { listProjectScripts } from '../packages/own-project.ts'
import { getParentFolder, joinContainerPath } from '../paths.ts'
import { stripStringsAndComments } from '../python-source.ts'
import { getProgramOption, SERVERS, type Program } from './programs.ts'

/** `module` is a dotted name, which may begin with dots. `names`: what `from` takes from it. */
export interface Import {
  module: string
  names: string[]
  line: number
}

/** What a service surely imports before it works. */
export interface StartImports {
  /** Its own files: the workspace file by its path in the container. */
  own: Map<string, string>
  /** The imports of other modules, each with its workspace file. */
  foreign: (Import & { file: string })[]
}

/**
 * The imports that run whenever a module is loaded. Indented ones may be optional, only for type checkers, or in a
 * function that is never called. `isMain`: the module runs as a program.
 */
function importsAtTop(source: string, isMain = false): Import[] {
  const lines = stripStringsAndComments(withoutBom(source)).split(/\r?\n/)
  let indent: string | null = ''
  return lines.flatMap((text, i): Import[] => {
    if (text.trim() === '') return []
    const own = /^\s*/.exec(text)![0]
    if (own === '') indent = isMain && /^if __name__ *== *:/.test(text) ? null : ''
    else indent ??= own
    if (own !== indent) return []
    const [, module, rest] = /^\s*(?:from\s+([\w.]+)\s+)?import\b([^;]*)/.exec(text) ?? []
    if (rest === undefined) return []
    let list = rest
    for (
      let at = i + 1;
      at < lines.length && (/\\\s*$/.test(list) || (list.includes('(') && !list.includes(')')));
      at++
    )
      list = `${list.replace(/\\\s*$/, '')} ${lines[at]}`
    const names = list.split(',').flatMap((item) => /[\w.]+/.exec(item) ?? [])
    return module === undefined
      ? names.map((name) => ({ module: name, names: [], line: i + 1 }))
      : [{ module, names, line: i + 1 }]
  })
}

/** Where these rules put the Python files of a workspace. */
export function mapCopiedPythonFiles(copies: readonly CopyRule[], names: readonly string[]): Map<string, string> {
  const code = names.filter((name) => name.endsWith('.py'))
  return new Map(
    copies.flatMap((copied) =>
      code.flatMap((name) => {
        const path = containerPath(copied, name)
        return path === null ? [] : [[path, name] as const]
      }),
    ),
  )
}

const APPLICATION = /^([A-Za-z_][\w.]*):[A-Za-z_]/

/** The modules and files with which a program begins, and the folder in which it looks for them. */
function entryOf(program: Program, own: DeclaredPackages['own']): { folder: string; modules: string[]; file?: string } {
  const { name, args, cwd, environment } = program
  const folder = joinContainerPath(cwd, getProgramOption(program, '--app-dir', '--chdir', '--workdir') ?? '.')
  const file = /^(python|fastapi)$/.test(name) ? args.find((arg) => arg.endsWith('.py')) : undefined
  if (file !== undefined)
    return {
      folder: name === 'python' ? joinContainerPath(cwd, `${file}/..`) : cwd,
      modules: [],
      file: joinContainerPath(cwd, file),
    }
  const script = own.map(({ project }) => listProjectScripts(project).get(name)).find(Boolean)
  const named =
    name === 'flask'
      ? [getProgramOption(program, '--app', '-A') ?? environment['FLASK_APP'] ?? 'app']
      : name === 'celery'
        ? [getProgramOption(program, '--app', '-A') ?? '']
        : name === 'fastapi'
          ? ['main', 'app.main']
          : [...SERVERS, 'faststream'].includes(name)
            ? args.filter((arg) => APPLICATION.test(arg) || /^[\w.]+\.[aw]sgi$/.test(arg))
            : [script ?? `${name}.__main__`]
  return { folder, modules: named.map((one) => one.replace(/(\.py)?(:.*)?$/, '').replaceAll('/', '.')) }
}

/** [P35] Follows the imports from a service's programs through its own code. `placed`: see `mapCopiedPythonFiles`. */
export function startImports(
  programs: readonly Program[],
  placed: ReadonlyMap<string, string>,
  own: DeclaredPackages['own'],
  files: Files,
): StartImports {
  const found: StartImports = { own: new Map(), foreign: [] }
  for (const program of programs) {
    const { folder, modules, file } = entryOf(program, own)
    const paths = (program.environment['PYTHONPATH'] ?? '').split(':').filter(Boolean)
    const roots = [
      folder,
      ...paths.map((path) => joinContainerPath(program.cwd, path)),
      ...own.flatMap(({ path }) => path ?? []),
    ]
    /** The files that importing a module runs: those of its packages, and its own. */
    const filesOf = (module: string, within = roots): string[] => {
      const steps = module.split('.').filter(Boolean)
      const below = (root: string): string[] =>
        steps.flatMap((_, i) => {
          const path = joinContainerPath(root, steps.slice(0, i + 1).join('/'))
          return [`${path}/__init__.py`, `${path}.py`].find((one) => placed.has(one)) ?? []
        })
      return within.map(below).find((list) => list.length > 0) ?? []
    }
    const first = modules.map((module) => filesOf(module)).find((list) => list.length > 0) ?? []
    const queue = new Set(file !== undefined && placed.has(file) ? [file] : first)
    const main = program.name === 'python' ? file : first.findLast((path) => path.endsWith('/__main__.py'))
    // The loop also visits what it adds.
    for (const path of queue) {
      const source = files[placed.get(path)!]
      if (found.own.has(path) || typeof source !== 'string') continue
      found.own.set(path, placed.get(path)!)
      for (const one of importsAtTop(source, path === main)) {
        const dots = /^\.*/.exec(one.module)![0].length
        const within = dots === 0 ? roots : [joinContainerPath(getParentFolder(path) || '/', '../'.repeat(dots - 1))]
        const loaded = ['', ...one.names].flatMap((name) => filesOf(`${one.module}.${name}`, within))
        for (const next of loaded) queue.add(next)
        if (loaded.length === 0 && dots === 0) found.foreign.push({ ...one, file: placed.get(path)! })
      }
    }
  }
  return found
}
