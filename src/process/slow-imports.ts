import type { ProcessSpec } from '../contract/process.ts'
import { toPythonCommand } from './command-line.ts'
import type { LazyArchive } from './image.ts'
import { getTopLevelName, listOwnNames, listSources, type Source } from './program-sources.ts'

interface Library {
  /** What has to be fetched before it can be imported. */
  archive?: LazyArchive
  pack?: string
  /** Its import draws a key that nothing outside the library sees, so all processes may have the same. */
  drawsPrivateKey?: true
}

/**
 * Libraries that take long to import and are in no shipped image. aiohttp, gRPC and NumPy are missing because their
 * imports draw random numbers.
 */
export const SLOW_LIBRARIES: Readonly<Record<string, Library>> = {
  aio_pika: {},
  aiokafka: {},
  alembic: { archive: 'rare.zip' },
  boto3: { archive: 'cloud.zip' },
  botocore: { archive: 'cloud.zip' },
  faststream: {},
  flask: { archive: 'rare.zip' },
  httpx: { archive: 'rare.zip' },
  nats: {},
  openai: { archive: 'rare.zip', pack: 'jiter', drawsPrivateKey: true },
  opentelemetry: {},
  redis: {},
  requests: {},
}

/** Modules that import further slow ones, even if only at their first use. */
const BRINGS: readonly (readonly [prefix: string, module: string])[] = [
  ['openai', 'openai.resources.chat'],
  ['opentelemetry.exporter.otlp.proto.http', 'requests'],
  ['opentelemetry.instrumentation.httpx', 'httpx'],
]

/** What a command imports without naming it. */
const IMPLIED: Readonly<Record<string, string[]>> = {
  alembic: ['alembic.config', 'env'],
  fastapi: ['main'],
  'functions-framework': ['main'],
}

/** Commands that set variables for the libraries before they run the program, so nothing may be imported earlier. */
const LAUNCHERS = ['opentelemetry-instrument']

/** The program's own modules, which hide libraries of the same name. A folder called alembic holds only migrations. */
export const listShadowingNames = (sources: readonly Source[]): Set<string> =>
  new Set([...listOwnNames(sources)].filter((name) => name !== 'alembic'))

/**
 * The modules of slow libraries that a program is certain to import when it starts: those named by unindented imports,
 * in the files that its command reaches. The result depends only on the spec, so a run is the same everywhere.
 */
export function findSlowImports(spec: Pick<ProcessSpec, 'argv' | 'env' | 'files' | 'left' | 'mountedCode'>): string[] {
  if (spec.argv.some((word) => LAUNCHERS.some((launcher) => word.endsWith(launcher)))) return []
  const sources = listSources(spec)
  const own = listShadowingNames(sources)
  const imported = new Set(listEntryNames(spec))
  const read = new Set<Source>()
  // A set's iterator also visits what is added meanwhile.
  for (const name of imported) {
    for (const source of findModuleFiles(name, sources)) {
      if (!read.has(source)) for (const module of listTopLevelImports(source[1])) imported.add(module)
      read.add(source)
    }
    for (const [prefix, module] of BRINGS) if (name.startsWith(prefix)) imported.add(module)
  }
  const isSlow = (name: string): boolean => Object.hasOwn(SLOW_LIBRARIES, name) && !own.has(name)
  return [...imported].filter((module) => isSlow(getTopLevelName(module))).sort()
}

/** The dotted names that a command may import or run, such as `app.main` for `uvicorn app.main:app`. */
function listEntryNames({ argv, env }: Pick<ProcessSpec, 'argv' | 'env'>): string[] {
  const [program = '', ...args] = toPythonCommand(argv)
  const command = program.split('/').at(-1)!
  if (command.startsWith('python') && args.includes('-c'))
    return listTopLevelImports(args[args.indexOf('-c') + 1] ?? '')
  const named = [...args, env['_HANDLER'] ?? ''].map((word) =>
    word
      .split(':')[0]!
      .replace(/\.py$/, '')
      .replace(/^[./]+/, '')
      .replaceAll('/', '.'),
  )
  return [
    ...(Object.hasOwn(IMPLIED, command) ? IMPLIED[command]! : []),
    ...named.filter((name) => /^\w[\w.]*$/.test(name)),
  ]
}

/** The program's files that an import of this name runs: the module, and the packages above it. */
function findModuleFiles(name: string, sources: readonly Source[]): Source[] {
  const parts = name.replace(/^\.+/, '').split('.')
  const endings = parts.flatMap((_part, i) => {
    const path = parts.slice(0, i + 1).join('/')
    return [`/${path}.py`, `/${path}/__init__.py`]
  })
  return sources.filter(([path]) => endings.some((ending) => path.endsWith(ending)))
}

/** For `from a import b`, also `a.b` if `b` could be a module. A relative name keeps its dots. */
function listTopLevelImports(text: string): string[] {
  const statements = text.replaceAll(/#.*/g, '').matchAll(/^(?:from +([\w.]+) +)?import\b *(\([^()]*\)|[^\n;]*)/gm)
  return [...statements].flatMap(([, from, list]) => {
    const names = list!.split(',').flatMap((item) => /[\w.]+/.exec(item)?.[0] ?? [])
    if (from === undefined) return names
    return [from, ...names.filter((name) => name === name.toLowerCase()).map((name) => `${from}.${name}`)]
  })
}
