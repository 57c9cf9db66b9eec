import { getServerSystem, speaksHttp } from '../../../shared/stores/contract.ts'
import { clockText } from '../../../../views/reducers/index.ts'
import { formatColumns } from './columns.ts'
import { CURL_HELP, CURL_USAGE } from './curl.ts'
import { docker, DOCKER_USAGE } from './docker.ts'
import { buildReadFileScript, buildListDirScript } from './process-files.ts'
import { kubectl, completeKubectl } from './kubectl.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import { readOptions } from '../../../../shell/utilities/options.ts'
import { listProjectFolder, readProjectFile } from './project-files.ts'
import { NOT_RUNNING, type LabAccess } from './lab-access.ts'
import { PYTEST_HELP } from './pytest.ts'
import { evaluate } from './python.ts'

export interface TerminalCommand {
  name: string
  usage: string
  /** The command's line in the help. */
  help: string
  /** Possible arguments after those that have been typed, for completion. */
  words(lab: LabAccess, before: readonly string[]): string[]
  /** What `help COMMAND` adds. */
  details?: string
  /** Missing for curl, which is the shell's own. Without an exit status, the command fails if it has said an error. */
  run?(
    lab: LabAccess,
    args: readonly string[],
    session: Session,
    env: Record<string, string>,
  ): void | Promise<number | void>
}

/** What a command can do to the terminal itself. */
export interface Session {
  clear(): void
  history(): readonly string[]
  /** Input goes to this process's console until the console is closed. */
  enterConsole(process: string): void
}

/** The shell's own utilities that the terminal offers. */
export const FILTERS = [
  'grep',
  'head',
  'tail',
  'cut',
  'tr',
  'sort',
  'wc',
  'sed',
  'awk',
  'xargs',
  'seq',
  'sleep',
  'echo',
  'printf',
]

const noWords = () => []
const processes = (lab: LabAccess) => lab.names()

export const COMMANDS: readonly TerminalCommand[] = [
  {
    name: 'help',
    usage: 'help [COMMAND]',
    help: 'lists the commands, or explains one',
    words: () => COMMANDS.map(({ name }) => name),
    run: (lab, args) => help(lab, args),
  },
  { name: 'ps', usage: 'ps', help: 'lists the processes and their state', words: noWords, run: (lab) => ps(lab) },
  {
    name: 'logs',
    usage: 'logs [-f] [-n LINES] [PROCESS]',
    help: 'shows the last 40 lines (or LINES) that the processes printed; -f follows new lines until Ctrl+C',
    words: processes,
    run: logs,
  },
  { name: 'curl', usage: CURL_USAGE, help: 'sends a request', details: CURL_HELP, words: urls },
  {
    name: 'python',
    usage: 'python PROCESS [-c CODE]',
    help: 'opens a Python console inside a running process (exit() leaves it); -c runs CODE there instead',
    words: processes,
    run: python,
  },
  {
    name: 'pytest',
    usage: 'pytest [-k WORDS] [-x] [-q] [-v] [PATH]',
    help: 'runs your own tests; -k selects them by name, -x stops at the first failure, -q prints less, -v more',
    details: PYTEST_HELP,
    words: (lab) => Object.keys(lab.project()).filter((path) => /(^|\/)test_[^/]*\.py$/.test(path)),
    run: (lab, args, _session, env) => pytest(lab, args, env),
  },
  {
    name: 'ls',
    usage: 'ls [PROCESS] [FOLDER]',
    help: 'lists your files, or those that a process sees',
    words: processes,
    run: ls,
  },
  {
    name: 'cat',
    usage: 'cat [PROCESS] FILE',
    help: 'shows one of your files, or one that a process sees',
    words: (lab) => [...processes(lab), ...Object.keys(lab.project())],
    run: cat,
  },
  {
    name: 'kill',
    usage: 'kill [-TERM | -KILL] PROCESS',
    help: 'asks a process to stop (-TERM, the default), or crashes it at once (-KILL)',
    words: processes,
    run: kill,
  },
  {
    name: 'restart',
    usage: 'restart PROCESS',
    help: 'restarts a process',
    words: processes,
    run: (lab, args) => restart(lab, args),
  },
  {
    name: 'docker',
    usage: DOCKER_USAGE,
    help: 'build shows the steps of the Dockerfile in FOLDER; history lists the layers of an image that you built',
    words: (lab) => ['build', 'history', ...processes(lab)],
    run: docker,
  },
  {
    name: 'kubectl',
    usage: 'kubectl COMMAND',
    help: 'works with the Kubernetes cluster; kubectl help lists its commands',
    words: completeKubectl,
    run: kubectl,
  },
  {
    name: 'promtool',
    usage: 'promtool test rules FILE',
    help: 'runs the unit tests in FILE, which test Prometheus alerting rules',
    words: (lab) => ['test', 'rules', ...Object.keys(lab.project()).filter((path) => /\.ya?ml$/.test(path))],
    run: promtool,
  },
  {
    name: 'up',
    usage: 'up',
    help: 'starts the lab, or restarts it from the beginning if it is running',
    words: noWords,
    run: (lab) => lab.start(),
  },
  { name: 'down', usage: 'down', help: 'stops the lab', words: noWords, run: (lab) => lab.stop() },
  {
    name: 'history',
    usage: 'history',
    help: 'lists your earlier commands',
    words: noWords,
    run: (lab, _args, session) => history(lab, session),
  },
  {
    name: 'clear',
    usage: 'clear',
    help: 'clears the terminal',
    words: noWords,
    run: (_lab, _args, session) => session.clear(),
  },
]

export function commandNamed(name: string): TerminalCommand {
  const found = COMMANDS.find((command) => command.name === name)
  if (!found)
    throw new Failure(`${name}: command not found. Commands: ${COMMANDS.map((command) => command.name).join(', ')}`)
  return found
}

function help(lab: LabAccess, [name]: readonly string[]): void {
  if (name !== undefined) {
    const { usage, help: text, details } = commandNamed(name)
    return lab.say('out', `${usage}\n    ${text}${details === undefined ? '' : `\n${details}`}`)
  }
  // Two columns would usually be wider than the panel.
  lab.say('out', COMMANDS.map(({ usage, help: text }) => `${usage}\n    ${text}`).join('\n'))
  lab.say('note', 'Up and Down: history. Tab: completion. Ctrl+C: stop waiting.')
  lab.say('note', `Pipes, variables and loops work as in bash. Also available: ${FILTERS.join(', ')}.`)
}

function ps(lab: LabAccess): void {
  const known = lab.processes()
  const rows = lab.names().map((name) => {
    const process = known.get(name)
    const state =
      process === undefined
        ? 'not started'
        : lab.runs(name)
          ? isStopping(lab, name)
            ? 'stopping'
            : process.state
          : !lab.isLive() && process.exitCode === null
            ? 'not running'
            : process.exitCode !== null && ['stopped', 'crashed'].includes(process.state)
              ? `${process.state} (${process.exitCode})`
              : process.state
    return [
      name,
      state,
      process?.port != null ? String(process.port) : '-',
      process === undefined ? '-' : String(process.generation),
      process === undefined ? '-' : clockText(process.since),
    ]
  })
  if (rows.length === 0 && lab.hasCluster()) lab.say('note', 'The cluster has no pods.')
  else if (rows.length === 0)
    lab.say('note', 'There is no lab: compose.yaml (or template.yaml) cannot be read, or has no services.')
  else
    lab.say(lab.hasCluster() ? 'table' : 'out', formatColumns([['NAME', 'STATE', 'PORT', 'STARTS', 'SINCE'], ...rows]))
  if ((rows.length > 0 || lab.hasCluster()) && !lab.isLive()) lab.say('note', NOT_RUNNING)
}

/** The process has received SIGTERM, and finishes its requests first. */
function isStopping(lab: LabAccess, name: string): boolean {
  const last = lab
    .events()
    .findLast((event) =>
      event.kind === 'command'
        ? event.command.type === 'stop' && event.command.process === name
        : event.process === name && (event.kind === 'process.start' || event.kind === 'process.exit'),
    )
  return last?.kind === 'command'
}

async function logs(lab: LabAccess, args: readonly string[]): Promise<void> {
  const { has, value, operands: words } = readOptions({ name: 'logs', args: [...args] }, 'f|follow n|tail=')
  const only = words[0] === undefined ? null : processNamed(lab, words[0])
  const lines = Number(value('n') ?? 40)
  if (!Number.isInteger(lines) || lines < 0) throw new Failure(`-n takes a number of lines: ${value('n')}`)
  const wanted = () => lab.written().filter((entry) => only === null || entry.process === only)
  let shown = Math.max(0, wanted().length - lines)
  const show = () => {
    const list = wanted()
    const text = list
      .slice(shown)
      .map((entry) => `${only === null ? `${entry.process} | ` : ''}${entry.text}`)
      .join('\n')
    shown = list.length
    if (text !== '') lab.say('out', text)
  }
  if (wanted().length === 0 && !has('f'))
    lab.say('note', only === null ? 'Nothing has been printed yet.' : `${only} has printed nothing yet.`)
  show()
  if (has('f')) {
    await lab.wait(() => {
      if (wanted().length > shown) show()
      return null
    })
  }
}

function pytest(lab: LabAccess, args: readonly string[], env: Record<string, string>): Promise<number> {
  return lab.pytest({
    args: [...args],
    env,
    print: (stream, lines) => lab.say(stream === 'stdout' ? 'out' : 'error', lines),
  })
}

async function python(
  lab: LabAccess,
  args: readonly string[],
  session: Session,
  env: Record<string, string>,
): Promise<number | void> {
  const [name, flag, code, ...more] = args
  if (name === '-m' && flag === 'pytest') return pytest(lab, args.slice(2), env)
  if (
    name === undefined ||
    name.startsWith('-') ||
    (flag !== undefined && (flag !== '-c' || code === undefined || more.length > 0))
  ) {
    throw new Failure(
      `python PROCESS opens a console inside a running process; python PROCESS -c CODE runs one line in it. Processes: ${lab.names().join(', ')}`,
    )
  }
  const process = running(lab, name)
  if (code !== undefined) {
    // In a console, an empty line ends a block; python -c needs none.
    if ((await evaluate(lab, process, code)) && (await evaluate(lab, process, `${code}\n`)))
      lab.say('error', 'the code is incomplete')
    return
  }
  session.enterConsole(process)
  lab.say('note', `Python in ${process}, inside its main module. You can use await. exit() or Ctrl+D quits.`)
}

async function ls(lab: LabAccess, args: readonly string[]): Promise<void> {
  const [name, folder = '.'] = args
  if (args.length > 2) throw new Failure(`ls [PROCESS] [FOLDER]. Processes: ${lab.names().join(', ')}`)
  if (name === undefined || (args.length === 1 && /^\.|\//.test(name)))
    return lab.say('out', listProjectFolder(lab.project(), name ?? '').join('\n'))
  await evaluate(lab, running(lab, name), buildListDirScript(folder))
}

async function cat(lab: LabAccess, args: readonly string[]): Promise<void> {
  const [name, file] = args
  if (name === undefined || args.length > 2 || (file === undefined && lab.names().includes(name))) {
    throw new Failure(
      `cat [PROCESS] FILE; ls lists your files, and ls PROCESS those that a process sees. Processes: ${lab.names().join(', ')}`,
    )
  }
  if (file === undefined) return lab.say('out', readProjectFile(lab.project(), name).replace(/\n$/, ''))
  await evaluate(lab, running(lab, name), buildReadFileScript(file))
}

function kill(lab: LabAccess, args: readonly string[]): void {
  const words = args.filter((arg) => !arg.startsWith('-'))
  const signals = args.filter((arg) => arg.startsWith('-')).map((arg) => arg.slice(1).toUpperCase().replace(/^SIG/, ''))
  const signal = signals.at(-1) ?? 'TERM'
  if (!['TERM', '15', 'KILL', '9'].includes(signal))
    throw new Failure(`kill supports -TERM (15) and -KILL (9), not -${signal}`)
  if (words.length === 0) throw new Failure(`kill [-TERM | -KILL] PROCESS. Processes: ${lab.names().join(', ')}`)
  for (const word of words)
    lab.send({ type: signal === 'KILL' || signal === '9' ? 'crash' : 'stop', process: processNamed(lab, word) })
}

function restart(lab: LabAccess, args: readonly string[]): void {
  if (args.length === 0) throw new Failure(`restart PROCESS. Processes: ${lab.names().join(', ')}`)
  for (const word of args) lab.send({ type: 'restart', process: processNamed(lab, word) })
}

async function promtool(lab: LabAccess, [test, rules, ...files]: readonly string[]): Promise<void> {
  if (test !== 'test' || rules !== 'rules' || files.length === 0)
    throw new Failure('promtool test rules FILE runs the unit tests in one of your files')
  for (const file of files) {
    lab.say('out', `Processing test file: ${file}`)
    const failures = await lab.testRules(file.replace(/^\.\//, ''))
    if (failures.length === 0) lab.say('out', '  SUCCESS')
    else lab.say('error', `  FAILED:\n${failures.join('\n')}`)
  }
}

function history(lab: LabAccess, session: Session): void {
  lab.say(
    'out',
    session
      .history()
      .map((line, i) => `${String(i + 1).padStart(4)}  ${line}`)
      .join('\n'),
  )
}

/** Returns a process that can run code. */
function running(lab: LabAccess, name: string): string {
  const process = processNamed(lab, name)
  if (!lab.isLive()) throw new Failure(NOT_RUNNING)
  if (!lab.runs(process))
    throw new Failure(`${process} is not running, so there is nothing to inspect. Type restart ${process}`)
  return process
}

/** Finds a process by its name. The name of a service with several processes means its first. */
function processNamed(lab: LabAccess, name: string): string {
  const found =
    lab.names().find((process) => process === name) ??
    lab.names().find((process) => process.replace(/-\d+$/, '') === name) ??
    lab.names().find((process) => lab.processes().get(process)?.service === name)
  if (found === undefined)
    throw new Failure(`there is no process ${name}. Processes: ${lab.names().join(', ') || 'none'}`)
  return found
}

function urls(lab: LabAccess): string[] {
  return lab
    .addresses()
    .flatMap((service) =>
      !speaksHttp(getServerSystem(service)) ? [] : service.ports.map((port) => `http://${service.name}:${port}/`),
    )
}
