import { tryDecodeUtf8 } from '../contract/files.ts'
import { test } from './interpreter/conditions.ts'
import { SHELLS, startShell } from './interpreter/start-shell.ts'
import { Call, type Utility, type Context } from './system/call.ts'
import { baseName } from './system/disk.ts'
import { Failure, RecursionLimit, Unsupported } from './system/errors.ts'
import { SHELL_LIMITS } from './system/limits.ts'
import { Machine } from './system/machine.ts'
import type { Boot, UseDisk } from './system/messages.ts'
import { Stream } from './system/stream.ts'
import { until, type Run, type Task } from './system/task.ts'
import { CLIENTS } from './utilities/server-clients.ts'
import { FILES } from './utilities/files.ts'
import { curl } from './utilities/curl.ts'
import { IMAGE_SCRIPTS } from './utilities/image-scripts.ts'
import { getMissingCommandAdvice } from './utilities/missing-commands.ts'
import { LISTING } from './utilities/listing.ts'
import { readOptions, parseSeconds } from './utilities/options.ts'
import { PRINTING } from './utilities/printing.ts'
import { PYTHON_CLIENTS } from './utilities/python-clients.ts'
import { findScript, locate, missingFileError, type ScriptFile } from './utilities/search-path.ts'
import { sed } from './utilities/sed.ts'
import { createExecCall, STARTERS, type Starter } from './utilities/command-wrappers.ts'
import { TEXT } from './utilities/text.ts'
import { WAITERS } from './utilities/wait-for-server.ts'
import { wget } from './utilities/wget.ts'

const UTILITIES = new Map<string, Starter | Utility>(
  Object.entries({
    ...Object.fromEntries(SHELLS.map((name) => [name, startShell])),
    ...PRINTING,
    ...FILES,
    ...LISTING,
    ...TEXT,
    curl: (call: Call) => curl(call),
    wget,
    ...CLIENTS,
    ...STARTERS,
    ...WAITERS,
    sed,
    test,
    '[': test,
    sleep: (call: Call) => call.sleep(call.args.reduce((sum, arg) => sum + parseSeconds(arg), 0)),
    which(call: Call) {
      const found = readOptions(call, '').operands.map((name) => locate(call, name))
      for (const path of found) if (path !== null) call.out(`${path}\n`)
      return Number(found.includes(null))
    },
    ...Object.fromEntries(
      Object.entries(PYTHON_CLIENTS).map(([name, first]) => [
        name,
        (call: Call) => runPython(call, ['python', ...first, ...call.args]),
      ]),
    ),
  }),
)

/** A machine that runs one command. */
export const newMachine = (boot: Boot, disk: UseDisk): Machine =>
  new Machine(boot, disk, (machine, task) => execute(new Call(boot.argv, firstContext(machine, task))))

/** What a machine's first process starts with. */
export function firstContext(
  machine: Machine,
  task: Task,
  hostCommand: Context['hostCommand'] = () => undefined,
): Context {
  const fds = new Map([Stream.empty(), machine.terminal('stdout'), machine.terminal('stderr')].entries())
  const { env, cwd } = machine.boot
  return { machine, task, env, cwd, fds, place: { file: null, line: 1 }, depth: 0, hostCommand }
}

/** `poetry run ./start.sh` runs the script, because a lab has only one environment for Python. */
const withoutRunner = (argv: readonly string[]): readonly string[] =>
  /(^|\/)(poetry|uv|pipenv|pdm|hatch|rye)$/.test(argv[0] ?? '') && argv[1] === 'run' && !argv[2]?.startsWith('-')
    ? argv.slice(2)
    : argv

/** Whether a command may be more than one Python program. `paths`: the files of its container. */
export function needsShell(argv: readonly string[], paths: readonly string[]): boolean {
  const [program = ''] = withoutRunner(argv)
  const name = baseName(program)
  if (name.endsWith('.py')) return false
  if (UTILITIES.has(name) || getMissingCommandAdvice(name) !== null || name.endsWith('.sh')) return true
  return (program.includes('/') && !program.includes('bin/')) || paths.some((path) => path.endsWith(`bin/${name}`))
}

/** Turns a process into a command: a script of the project, a utility, or else a Python program. */
export function* execute(call: Call): Run {
  if (call.context.depth > SHELL_LIMITS.depth)
    throw new RecursionLimit(
      `nests more than ${SHELL_LIMITS.depth} functions and scripts. Do they call each other without end?`,
    )
  call.context.task.name = call.name
  return yield* call.run(() => {
    const hosted = call.context.hostCommand(call.name)
    if (hosted) return hosted(call)
    const meant = withoutRunner(call.argv)
    if (meant !== call.argv && needsShell(meant, [])) return execute(createExecCall(call, meant))
    const program = call.argv[0]!
    // A lab has one Python, whatever is in a project's virtual environment.
    const script = /^python[\d.]*$/.test(call.name) ? null : findScript(call, program)
    const utility = UTILITIES.get(call.name)
    if (script && !(utility && isPublished(script))) return runFile(call, script)
    if (utility) return utility(call, execute)
    if (IMAGE_SCRIPTS.has(program))
      return execute(createExecCall(call, ['sh', '-c', IMAGE_SCRIPTS.get(program)!, program]))
    if (call.machine.boot.hasEveryProgram) return runPython(call, call.argv)
    const advice = getMissingCommandAdvice(call.name)
    if (advice !== null) throw new Unsupported(`a lab has no \`${call.name}\``, advice, 127)
    if (program.endsWith('.sh') || (program.includes('/') && !program.includes('bin/') && !/^python/.test(call.name)))
      throw missingFileError(program, 127)
    return runPython(call, call.argv)
  })
}

/** Whether a file is the project's copy of a well-known tool, and not a script of its own with the same name. */
function isPublished({ bytes }: ScriptFile): boolean {
  const text = tryDecodeUtf8(bytes)
  return text === null || (/host:port/.test(text) && /--timeout/.test(text))
}

function runFile(call: Call, { path, bytes, mode }: ScriptFile): Run {
  if ((mode & 0o111) === 0) throw new Failure('Permission denied', 126)
  const text = tryDecodeUtf8(bytes)
  if (text === null) throw new Unsupported(`a lab cannot run the compiled program ${path}`, undefined, 126)
  const [, program, ...options] = /^\uFEFF?#![ \t]*(?:\S*\/env +(?:-S +)?)?(\S+)[ \t]*([^\r\n]*)/.exec(text) ?? []
  const interpreter = program === undefined ? (path.endsWith('.py') ? 'python' : 'sh') : baseName(program)
  const file = call.argv[0]!.includes('/') ? call.argv[0]! : path
  return execute(
    createExecCall(call, [interpreter, ...options.flatMap((option) => option.match(/\S+/g) ?? []), file, ...call.args]),
  )
}

/** A program gets all of its input at its start. It leaves the input in place, because most never read it. */
function* runPython(call: Call, argv: readonly string[]): Run {
  const { machine, task, env, cwd, place } = call.context
  const input = call.stream(0)
  yield* until(() => input.isOver || input.isFull)
  if (!input.isOver && !/^(y|yes)\n/.test(input.buffer))
    throw new Unsupported(`a program in a lab reads at most 64 KB from a pipe`, 'Write the input to a file first.')
  const isInteractive = /^python[\d.]*$/.test(baseName(argv[0]!))
  const at = argv.findIndex((arg, i) => i > 0 && !/^-[bBdEIOqsSuv]+$/.test(arg))
  // `python << END` and `python -` take their code from the input.
  const takesCode = isInteractive && input.buffer !== '' && (at < 0 || argv[at] === '-')
  const own = takesCode
    ? [...(at < 0 ? argv : argv.slice(0, at)), '-c', input.take(), ...(at < 0 ? [] : argv.slice(at + 1))]
    : [...argv]
  return yield* machine.launch(
    task,
    { argv: own, env, cwd, stdin: input.buffer, place },
    call.stream(1),
    call.stream(2),
  )
}
