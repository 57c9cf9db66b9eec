import { containerPath, getCopyRules, HOME, listMountRules } from '../../../contract/container.ts'
import type { Files } from '../../../contract/files.ts'
import { hasProgram, type LabService } from '../../../contract/lab.ts'

/** Where a program may begin: the end of a file's path in the container, and the application or handler in it. */
interface Entry {
  file: string
  name?: string | undefined
}

/** The files that frameworks look for if the command names none. */
const USUAL = ['main.py', 'app.py', 'wsgi.py', 'manage.py']

/** Returns the workspace file in which a service's program begins, and the line of its application or handler. */
export function findEntryFile(service: LabService, files: Readonly<Files>): { path: string; line: number } | null {
  if (!hasProgram(service)) return null
  const inside = pythonFilesOf(service, files)
  const cwd = service.programs?.at(-1)?.cwd ?? service.cwd ?? HOME
  for (const { file, name } of [...entriesOf(service), ...USUAL.map((file): Entry => ({ file }))]) {
    // PYTHONPATH or an option such as --app-dir may put the file in another folder than the working directory.
    const found =
      inside.find(({ at }) => at === file || at === `${cwd}/${file}`) ??
      inside.find(({ at }) => at.endsWith(`/${file}`))
    if (found) return { path: found.path, line: lineOf(files[found.path], name) }
  }
  return inside[0] ? { path: inside[0].path, line: 1 } : null
}

/** Returns the service's Python files with their paths in its container, those nearest to the root first. */
function pythonFilesOf(service: LabService, files: Readonly<Files>): { path: string; at: string }[] {
  const mounted = listMountRules(service.volumes)
  const paths = Object.keys(files).filter((path) => path.endsWith('.py'))
  return [...mounted, ...getCopyRules(service).toReversed()]
    .flatMap((copied) => paths.map((path) => ({ path, at: containerPath(copied, path) ?? '' })))
    .filter(({ at }) => at !== '')
    .sort((a, b) => a.at.split('/').length - b.at.split('/').length)
}

function entriesOf({ function: settings, programs, command, environment }: LabService): Entry[] {
  if (settings?.cloud === 'azure') return [{ file: 'function_app.py' }]
  if (settings?.cloud === 'aws') return modulesOf(settings.handler.replace(/\.(\w+)$/, ':$1'))
  // Migrations and other preparations come before the program that stays.
  const words = (programs?.toReversed().flatMap(({ argv }) => argv) ?? command).flatMap((word) => word.split('='))
  if (settings?.cloud === 'google') {
    const option = (flag: string) => (words.includes(flag) ? words[words.indexOf(flag) + 1] : undefined)
    const file = option('--source') ?? environment['FUNCTION_SOURCE'] ?? 'main.py'
    return [{ file: file.replace(/^\.\//, ''), name: option('--target') ?? environment['FUNCTION_TARGET'] }]
  }
  return words.flatMap((word, i) => {
    if (/^(-c|--config)$/.test(words[i - 1] ?? '')) return []
    if (word.endsWith('.py')) return [{ file: word.replace(/^\.\//, '') }]
    const isModule = /^(-m|-A|--app)$/.test(words[i - 1] ?? '') || /^[\w.]+(:[a-z_]|\.[aw]sgi$)/i.test(word)
    return isModule ? modulesOf(word) : []
  })
}

/** The files that `shop.api:app` may mean. */
function modulesOf(target: string): Entry[] {
  const [module = '', name] = target.split(':')
  const path = module.replaceAll('.', '/')
  return ['.py', '/__main__.py', '/celery.py', '/__init__.py'].map((end) => ({ file: path + end, name }))
}

function lineOf(content: Files[string] | undefined, name = ''): number {
  const word = /^\w+/.exec(name)?.[0]
  if (typeof content !== 'string' || word === undefined) return 1
  const definition = new RegExp(`^((async )?def ${word}\\(|${word} *[:=])`)
  return Math.max(1, content.split('\n').findIndex((line) => definition.test(line)) + 1)
}
