import { tryDecodeUtf8 } from '../../contract/files.ts'
import type { Call, Utility } from '../system/call.ts'
import { Exit, Failure, Unsupported } from '../system/errors.ts'
import type { Run } from '../system/task.ts'
import { echo, printf } from '../utilities/printing.ts'
import { locate } from '../utilities/search-path.ts'
import { test } from './conditions.ts'
import { jobs, kill, trap, wait } from './job-builtins.ts'
import type { ShellState } from './state.ts'
import { declare, read, set, shift, shopt, unset } from './variable-builtins.ts'

/** What a builtin may ask of its shell. */
export interface Evaluator {
  shell: ShellState
  evaluate(text: string, file?: string): Run
  run(argv: readonly string[]): Run
  /** Turns the shell's process into a command. */
  replace(call: Call): Run<never>
}

/** Leaves a function or some loops. */
export class Jump extends Error {
  readonly kind: 'return' | 'break' | 'continue'
  readonly status: number
  levels: number
  constructor(kind: Jump['kind'], status: number, levels = 0) {
    super(kind)
    this.kind = kind
    this.status = status
    this.levels = levels
  }
}

type Builtin = (call: Call, evaluator: Evaluator) => ReturnType<Utility>

function numberIn({ args: [text] }: Call, otherwise: number): number {
  if (text !== undefined && !/^-?\d+$/.test(text)) throw new Failure(`Illegal number: ${text}`, 2)
  return text === undefined ? otherwise : Number(text)
}

const leaveLoop: Builtin = (call, { shell }) => {
  if (shell.loops > 0) throw new Jump(call.name as 'break' | 'continue', 0, Math.min(numberIn(call, 1), shell.loops))
}

function* source(call: Call, evaluator: Evaluator): Run {
  const { shell } = evaluator
  const [file = '', ...args] = call.args
  if (call.status(file)?.kind !== 'file') {
    // A lab has one environment for Python, and makes no other.
    if (file.endsWith('/bin/activate')) return 0
    call.err(`${shell.name}: ${file}: No such file or directory\n`)
    if (shell.dialect === 'bash' || call.name === 'source') return 1
    throw new Exit(2)
  }
  const before = shell.args
  if (args.length > 0) shell.args = args
  try {
    return yield* evaluator.evaluate(
      tryDecodeUtf8(call.machine.disk((disk) => disk.read(call.path(file)))) ?? '',
      call.path(file),
    )
  } catch (error) {
    if (error instanceof Jump && error.kind === 'return') return error.status
    throw error
  } finally {
    if (args.length > 0) shell.args = before
  }
}

const cd: Builtin = (call, { shell }) => {
  const [folder = shell.text('HOME') ?? '/'] = call.args.filter((arg) => !/^-[-LP]$/.test(arg))
  const path = call.path(folder === '-' ? (shell.text('OLDPWD') ?? '.') : folder)
  if (call.status(path)?.kind !== 'folder') throw new Failure(`can't cd to ${folder}`, shell.dialect === 'bash' ? 1 : 2)
  shell.set('OLDPWD', shell.cwd)
  shell.set('PWD', (shell.cwd = path))
  if (folder === '-') call.out(`${path}\n`)
}

/** `command -v`, `type` and `hash`. */
function describe(call: Call, { shell }: Evaluator, names: string[]): number {
  const found = names.map((name) => (BUILTINS.has(name) || shell.functions.has(name) ? name : locate(call, name)))
  for (const [i, place] of found.entries())
    if (place !== null && call.name !== 'hash')
      call.out(call.name === 'type' ? `${names[i]} is ${place}\n` : `${place}\n`)
  return !found.includes(null) ? 0 : shell.dialect === 'bash' ? 1 : 127
}

const lacking: Builtin = ({ name }) => {
  throw new Unsupported(`a lab's shell has no \`${name}\``)
}

/** Builtins of real shells that this one does not have. */
export const UNSUPPORTED_BUILTINS = 'alias getopts mapfile readarray pushd popd let typeset time fg bg disown'.split(
  ' ',
)

export const BUILTINS = new Map<string, Builtin>(
  Object.entries<Builtin>({
    ...Object.fromEntries(UNSUPPORTED_BUILTINS.map((name) => [name, lacking])),
    ':': () => 0,
    true: () => 0,
    false: () => 1,
    // A lab has no other users, and no service in it reaches a limit on files or threads.
    umask: () => 0,
    ulimit: () => 0,
    '[': test,
    test,
    echo: (call, { shell }) => echo(call, shell.dialect === 'dash'),
    printf,
    cd,
    pwd: (call) => call.out(`${call.context.cwd}\n`),
    '.': source,
    source,
    eval: (call, evaluator) => evaluator.evaluate(call.args.join(' ')),
    exec: (call, evaluator) => {
      const argv = call.args.slice(call.args[0] === '--' ? 1 : 0)
      return argv.length === 0 ? 0 : evaluator.replace(evaluator.shell.call(argv))
    },
    command: (call, evaluator) => {
      if (/^-[vV]$/.test(call.args[0] ?? '')) return describe(call, evaluator, call.args.slice(1))
      return call.args.length === 0 ? 0 : evaluator.run(call.args)
    },
    type: (call, evaluator) =>
      describe(
        call,
        evaluator,
        call.args.filter((arg) => !arg.startsWith('-')),
      ),
    hash: (call, evaluator) =>
      describe(
        call,
        evaluator,
        call.args.filter((arg) => !arg.startsWith('-')),
      ),
    exit: (call, { shell }) => {
      throw new Exit(numberIn(call, shell.status) & 0xff)
    },
    return: (call, { shell }) => {
      throw new Jump('return', numberIn(call, shell.status) & 0xff)
    },
    break: leaveLoop,
    continue: leaveLoop,
    ...Object.fromEntries(
      Object.entries({
        export: declare,
        local: declare,
        readonly: declare,
        declare,
        unset,
        set,
        shopt,
        shift,
        read,
        trap,
        wait,
        kill,
        jobs,
      }).map(([name, builtin]): [string, Builtin] => [name, (call, { shell }) => builtin(call, shell)]),
    ),
  }),
)
