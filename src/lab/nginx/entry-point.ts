import { compile, patternProblem } from '../../protocols/re2/regexp.ts'
import { parseScript } from '../../shell/syntax/parser.ts'
import { ShellProblem, type Script, type Word } from '../../shell/syntax/tree.ts'
import { joinContainerPath } from '../paths.ts'
import { ENTRY_POINT, MAIN_CONFIG } from './image.ts'

/**
 * What happens in the container before nginx starts. A simulated server has no shell, so a start script is only searched
 * for the commands that make the configuration.
 */
export interface Start {
  texts: Map<string, string>
  /** For each file that was made from another, that file. */
  sources: Map<string, string>
  main: string
  /** The commands that were not run, or not as written. */
  skipped: string[]
}

interface Running extends Start {
  environment: Map<string, string>
  cwd: string
  /** How many more scripts may start, since they can call each other. */
  left: number
}

export function runEntryPoint(
  texts: ReadonlyMap<string, string>,
  argv: readonly string[],
  environment: Readonly<Record<string, string>>,
  cwd: string,
): Start {
  const start: Running = {
    texts: new Map(texts),
    sources: new Map(),
    main: MAIN_CONFIG,
    skipped: [],
    environment: new Map(Object.entries(environment)),
    cwd,
    left: 20,
  }
  run(start, argv)
  return start
}

const HARMLESS = /^(set|echo|printf|env|printenv|cat|cut|awk|sleep|wait|true|:|test|\[|exit|mkdir|chown|chmod|trap|)$/

function run(start: Running, [program = '', ...args]: readonly string[], input?: string, output?: string): void {
  const { texts, cwd } = start
  const name = program.slice(program.lastIndexOf('/') + 1)
  const script = texts.get(joinContainerPath(cwd, program)) ?? texts.get(`/usr/local/bin/${program}`)
  const paths = args.filter((arg) => !arg.startsWith('-')).map((arg) => joinContainerPath(cwd, arg))
  if (script !== undefined) runScript(start, script, args)
  else if (program === ENTRY_POINT) {
    if (/^nginx(-debug)?$/.test(args[0] ?? '')) prepare(start)
    run(start, args)
  } else if (name === 'exec') run(start, args, input, output)
  else if (/^(ba|da|a)?sh$/.test(name)) {
    if (/^-\w*c$/.test(args[0] ?? '')) runScript(start, args[1] ?? '', args.slice(3))
    else run(start, args)
  } else if (/^nginx(-debug)?$/.test(name)) {
    if (args.includes('-c')) start.main = joinContainerPath('/etc/nginx', args[args.indexOf('-c') + 1] ?? '')
  } else if (name === 'export') {
    for (const [, key, value] of args.map((arg) => /^(\w+)=([^]*)/.exec(arg) ?? []))
      if (key !== undefined) start.environment.set(key, value!)
  } else if (name === 'envsubst' && texts.has(input ?? '') && output !== undefined) {
    const named = args[0]?.match(/\w+/g)
    substitute(start, input!, output, (key) => named?.includes(key) ?? true)
  } else if ((name === 'cp' || name === 'mv') && paths.length === 2 && texts.has(paths[0]!)) {
    substitute(start, paths[0]!, paths[1]!, () => false)
    if (name === 'mv') texts.delete(paths[0]!)
  } else if (name === 'rm') for (const path of paths) texts.delete(path)
  else if (!HARMLESS.test(name) || (output !== undefined && !output.startsWith('/dev/'))) start.skipped.push(name)
}

function runScript(start: Running, text: string, args: readonly string[]): void {
  let script: Script
  try {
    script = parseScript(text)
  } catch (error) {
    if (!(error instanceof ShellProblem)) throw error
    start.skipped.push(error.message)
    return
  }
  if (start.left-- <= 0) return
  const { environment } = start
  const textOf = (word: Word): string =>
    word
      .map((part) => {
        if (part.kind === 'text') return part.text
        // A substitution in such a script lists the variables for envsubst.
        if (part.kind !== 'parameter') return [...environment.keys()].map((key) => `$${key}`).join(' ')
        return (
          environment.get(part.name) || (/^:?[-=]$/.test(part.operator ?? '') ? textOf(part.operands[0] ?? []) : '')
        )
      })
      .join('')
  const isAll = (word: Word): boolean => word.some((part) => part.kind === 'parameter' && part.name === '@')
  const pipelines = script.body.flatMap((chain) => chain.pipelines)
  for (const { commands } of pipelines) {
    let piped: string | undefined
    for (const command of commands) {
      if (command.kind !== 'simple') {
        start.skipped.push(command.kind === 'group' || command.kind === 'subshell' ? '( ... )' : command.kind)
        continue
      }
      for (const { name, value } of command.assignments) if (Array.isArray(value)) environment.set(name, textOf(value))
      const words = command.words.flatMap((word) => (isAll(word) ? args : [textOf(word)]))
      const [input = piped, output] = ['<', '>'].map((sign) => {
        const redirect = command.redirects.find(({ operator }) => operator === sign)
        return redirect && joinContainerPath(start.cwd, textOf(redirect.target))
      })
      piped = words[0] === 'cat' ? joinContainerPath(start.cwd, words[1] ?? '') : undefined
      run(start, words, input, output)
    }
  }
}

/** The image's entry point fills in the templates, and runs the scripts of its folder, in the order of their names. */
function prepare(start: Running): void {
  const own = [...start.texts.keys()].filter((path) => /^\/docker-entrypoint\.d\/.*\.(env)?sh$/.test(path))
  const templates = '/docker-entrypoint.d/20-envsubst-on-templates.sh'
  for (const path of [...new Set([templates, ...own])].sort()) {
    if (own.includes(path)) run(start, [path])
    else fillTemplates(start)
  }
}

function fillTemplates(start: Running): void {
  const { environment } = start
  const setting = (name: string, otherwise: string): string => environment.get(`NGINX_ENVSUBST_${name}`) || otherwise
  const folder = `${joinContainerPath('/', setting('TEMPLATE_DIR', '/etc/nginx/templates'))}/`
  const suffix = setting('TEMPLATE_SUFFIX', '.template')
  const filter = setting('FILTER', '')
  const isChosen = (key: string): boolean =>
    environment.has(key) && patternProblem(filter) === null && compile(filter).occursIn(key)
  for (const path of [...start.texts.keys()].filter((one) => one.startsWith(folder) && one.endsWith(suffix))) {
    const target = joinContainerPath(
      setting('OUTPUT_DIR', '/etc/nginx/conf.d'),
      path.slice(folder.length, -suffix.length),
    )
    substitute(start, path, target, isChosen)
  }
}

function substitute(start: Running, from: string, to: string, isChosen: (key: string) => boolean): void {
  const { texts, sources, environment } = start
  const text = texts
    .get(from)!
    .replace(/\$(?:\{([a-z_]\w*)\}|([a-z_]\w*))/gi, (whole, braced?: string, bare?: string) => {
      const key = braced ?? bare!
      return isChosen(key) ? (environment.get(key) ?? '') : whole
    })
  texts.set(to, text)
  sources.set(to, sources.get(from) ?? from)
}
