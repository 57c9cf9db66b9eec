import { fromDaphne, fromGunicorn, fromHypercorn, type Container } from './asgi-servers.ts'
import { splitWords } from '../lib/shell-split.ts'

/**
 * Translates a command line to the Python command that runs here. `poetry run uvicorn main:app` runs uvicorn, because
 * there is only one environment. gunicorn with uvicorn's workers runs uvicorn, and so does hypercorn, because the
 * answers are the same. There is no debugger that could connect to debugpy, so its program starts at once. So does that
 * of a file watcher, because an edit restarts a service anyway.
 */
export function toPythonCommand(argv: readonly string[], container: Container = {}): string[] {
  const [program = '', ...args] = argv
  const name = program.slice(program.lastIndexOf('/') + 1)
  if (RUNNERS.has(name) && args[0] === 'run') return toPythonCommand(afterOptions(args.slice(1)), container)
  if (name === 'uvx') return toPythonCommand(afterOptions(args))
  if (name === 'env' && args.length > 0 && !args[0]!.startsWith('-') && !args[0]!.includes('='))
    return toPythonCommand(args)
  if (name === 'gunicorn') return fromGunicorn(args, container) ?? [...argv]
  if (name === 'daphne') return fromDaphne(args) ?? [...argv]
  if (name === 'watchmedo' && args[0] === 'auto-restart')
    return toPythonCommand(afterOptions(args.slice(1), WATCHMEDO), container)
  if (name === 'watchfiles' && args.length > 0) return toPythonCommand(watchedBy(args), container)
  if (name === 'opentelemetry-instrument') {
    // Each of its options has a value.
    const inner = afterOptions(args, { has: (option) => !option.includes('=') })
    if (inner.length > 0 && args.includes(inner[0]!))
      return [...argv.slice(0, -inner.length), ...toPythonCommand(inner, container)]
  }
  if (name === 'hypercorn') return fromHypercorn(args) ?? [...argv]
  const debugged = /^python[\d.]*$/.test(name)
    ? args.findIndex(
        (arg, i) => arg === 'debugpy' && args[i - 1] === '-m' && args.slice(0, i).every((one) => one.startsWith('-')),
      )
    : -1
  if (debugged > 0)
    return toPythonCommand([program, ...args.slice(0, debugged - 1), ...withoutDebugger(args.slice(debugged + 1))])
  if (/^python[\d.]*$/.test(name) && args[0] === '-m' && args[1] === 'hypercorn')
    return fromHypercorn(args.slice(2)) ?? [...argv]
  return [...argv]
}

/** Whether the program is the child of a runner that passes signals on to it. Poetry and the others replace themselves. */
export const hasRunner = ([program = '']: readonly string[]): boolean => /(^|\/)uvx?$/.test(program)

/** Commands whose server is driven from outside, so that the process can be checkpointed. All others run as scripts. */
export function isServed([command = '', ...args]: readonly string[]): boolean {
  const name = command.split('/').at(-1)!
  const module = args.indexOf('-m')
  return (
    SERVERS.has(name) ||
    (/^python[\d.]*$/.test(name) &&
      module >= 0 &&
      args.slice(0, module).every((arg) => /^-[a-zA-Z]+$/.test(arg)) &&
      SERVERS.has(args[module + 1] ?? ''))
  )
}

const SERVERS = new Set([
  'uvicorn',
  'fastapi',
  'functions-framework',
  'functions-framework-python',
  'functions_framework',
  'functions_framework_python',
  'ff',
  'func',
  'azure-functions-host',
])
const RUNNERS = new Set(['poetry', 'uv', 'pipenv', 'pdm', 'hatch', 'rye'])
/** Options of `uv run` that take a value. */
const WITH_VALUE = new Set([
  '--with',
  '--with-requirements',
  '--env-file',
  '--python',
  '-p',
  '--package',
  '--extra',
  '--group',
  '--directory',
  '--project',
  '--index-url',
])

const WATCHMEDO = new Set(
  `-d --directory -p --pattern --patterns -i --ignore-pattern --ignore-patterns --interval --timeout --signal --kill-after
  --debounce-interval`.split(/\s+/),
)
const WATCHFILES = new Set(
  `--ignore-paths --target-type --filter --args --verbosity --sigint-timeout --grace-period --sigkill-timeout`.split(
    ' ',
  ),
)

/** The target of `watchfiles`: a command in one word, or the dotted path of a function. */
function watchedBy(args: readonly string[]): string[] {
  const target = args.find((arg, i) => !arg.startsWith('-') && !WATCHFILES.has(args[i - 1] ?? '')) ?? ''
  const [, module, callable] = /^([\w.]+)\.(?!py$|sh$)(\w+)$/.exec(target) ?? []
  const given = args.includes('--args') ? splitWords(args[args.indexOf('--args') + 1] ?? '').words : []
  return module ? ['python', '-c', `import ${module}; ${module}.${callable}()`, ...given] : splitWords(target).words
}

/** `withValue`: the options whose value is the next word. */
function afterOptions(args: readonly string[], withValue: Pick<Set<string>, 'has'> = WITH_VALUE): string[] {
  let at = 0
  while (args[at]?.startsWith('-')) {
    if (args[at] === '--') return args.slice(at + 1)
    if (args[at] === '-m' || args[at] === '--module') return ['python', '-m', ...args.slice(at + 1)]
    at += withValue.has(args[at]!) ? 2 : 1
  }
  const rest = args.slice(at)
  return rest[0]?.endsWith('.py') ? ['python', ...rest] : rest
}

/** The program after debugpy's own options. */
function withoutDebugger(args: readonly string[]): string[] {
  let at = 0
  while (args[at]?.startsWith('--')) at += /^--(wait-for-client|log-to-stderr)$/.test(args[at]!) ? 1 : 2
  return args.slice(at)
}
