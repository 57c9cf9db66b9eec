import type { Libraries } from './libraries.ts'
import type { ImportRoot } from './settings.ts'

/** The groups into which imports are sorted. */
export const ORIGINS = ['standard', 'package', 'project'] as const
type Origin = (typeof ORIGINS)[number]

/** `from module import name`, or `import name` if `module` is null. */
export interface Importable {
  name: string
  module: string | null
  origin: Origin
}

/**
 * The modules whose members are usually imported by name, the likeliest first. Pyright's own search knows only the
 * modules that it has already read, so it has nothing for an empty file, and it offers private places of a name.
 */
const BY_NAME = `
  collections.abc typing contextlib datetime decimal enum uuid pathlib collections functools itertools
  contextvars urllib.parse concurrent.futures http abc unittest.mock
  fastapi fastapi.responses fastapi.security fastapi.exceptions fastapi.encoders fastapi.testclient fastapi.sse
  fastapi.middleware.cors pydantic pydantic_settings sqlmodel sqlalchemy sqlalchemy.exc sqlalchemy.orm
  sqlalchemy.ext.asyncio sqlmodel.ext.asyncio.session alembic aiokafka aiokafka.errors redis.asyncio redis.exceptions
  prometheus_client tenacity pwdlib mangum botocore.config botocore.exceptions flask dataclasses`

const FOLDERS = [
  ['/typeshed/stdlib', 'standard'],
  ['/site-packages', 'package'],
] as const

const isPublic = (name: string): boolean => /^[a-zA-Z]\w*$/.test(name)
const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!)

/** [U54] Lists every top-level module of the lab, and the members of the common ones. */
export function libraryNames(libraries: Libraries): Importable[] {
  const find = (module: string) =>
    FOLDERS.flatMap(([folder, origin]) =>
      ['.pyi', '.py', '/__init__.pyi', '/__init__.py'].map((end) => ({
        path: `${folder}/${module.replaceAll('.', '/')}${end}`,
        origin,
      })),
    ).find(({ path }) => libraries.statSync(path).size > 0)
  const membersOf = (module: string): string[] => {
    const text = new TextDecoder().decode(libraries.readFileSync(find(module)?.path ?? ''))
    const listed = all(text, /^[ \t]*__all__\b[^=\n]*=\s*[[(]([^\])]*)/gm).flatMap((list) =>
      all(list, /["'](\w+)["']/g),
    )
    if (listed.length > 0) return listed
    const stars = all(text, /^from (\w[\w.]*) import \*/gm).flatMap(membersOf)
    return [...definedIn(text), ...all(text, /\b(\w+) as \1\b/g), ...all(text, /^from \. import (\w+)$/gm), ...stars]
  }
  const members = BY_NAME.trim()
    .split(/\s+/)
    .flatMap((module) => {
      const origin = find(module)?.origin
      return origin === undefined ? [] : [...new Set(membersOf(module))].map((name) => ({ name, module, origin }))
    })
  const modules = FOLDERS.flatMap(([folder, origin]) =>
    libraries.readdirSync(folder).map((file) => ({ name: file.replace(/\.pyi?$/, ''), module: null, origin })),
  )
  return [...modules, ...members].filter(({ name }) => isPublic(name))
}

/** Lists what the file at `path` can import from the other Python files of its service. */
export function projectNames(path: string, texts: Record<string, string>, roots: readonly ImportRoot[]): Importable[] {
  const own = roots.find(({ root }) => root === '' || path.startsWith(`${root}/`))
  const folders = own ? [own.root, ...own.extraPaths] : [path.slice(0, Math.max(0, path.lastIndexOf('/')))]
  return folders.flatMap((folder) => {
    const prefix = folder === '' ? '' : `${folder}/`
    return Object.entries(texts).flatMap(([other, text]): Importable[] => {
      const steps = other
        .slice(prefix.length)
        .replace(/(\/__init__)?\.pyi?$/, '')
        .split('/')
      if (other === path || !other.startsWith(prefix) || !steps.every(isPublic)) return []
      return [
        { name: steps.at(-1)!, module: steps.slice(0, -1).join('.') || null, origin: 'project' },
        ...[...new Set(definedIn(text))]
          .filter(isPublic)
          .map((name): Importable => ({ name, module: steps.join('.'), origin: 'project' })),
      ]
    })
  })
}

/** The classes, functions and variables at the top level of a module. Text in triple quotes is no code. */
function definedIn(text: string): string[] {
  const code = text.replaceAll(/("""|''')[^]*?\1/g, '""')
  return [...all(code, /^(?:class|def|async def|type) (\w+)/gm), ...all(code, /^(\w+) *(?:: *\w[^=\n]*)?=(?!=)/gm)]
}
