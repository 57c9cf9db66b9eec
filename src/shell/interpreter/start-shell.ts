import { tryDecodeUtf8 } from '../../contract/files.ts'
import type { Call } from '../system/call.ts'
import type { Run } from '../system/task.ts'
import { findScript, missingFileError } from '../utilities/search-path.ts'
import { Interpreter } from './interpreter.ts'
import { ShellState, type Dialect } from './state.ts'
import { applyOptions } from './variable-builtins.ts'

export const SHELLS = ['sh', 'dash', 'ash', 'bash', 'zsh', 'ksh']

/** /bin/sh is dash on Debian, and BusyBox's ash on Alpine. */
const dialectOf = (name: string, isAlpine: boolean): Dialect =>
  name === 'dash' || name === 'ash' ? name : name !== 'sh' ? 'bash' : isAlpine ? 'ash' : 'dash'

/** The command `sh`, with a text after -c, a file, or its standard input. */
export function* startShell(call: Call, execute: (call: Call) => Run): Run {
  const shell = new ShellState(call.context, dialectOf(call.name, call.machine.boot.image === 'alpine'), execute)
  const interpreter = new Interpreter(shell)
  const rest = applyOptions(
    call.args.filter((arg, i) => i > 0 || !/^--(login|noprofile|norc)$/.test(arg)),
    shell,
    'c',
  )
  const [first, ...args] = rest.slice(rest[0] === '--' ? 1 : 0)
  shell.name = call.argv[0]!
  if (first === undefined) {
    const text = yield* call.text()
    return yield* interpreter.main(() => interpreter.evaluate(text))
  }
  if (shell.options.has('c')) {
    Object.assign(shell, { name: args[0] ?? shell.name, args: args.slice(1) })
    // Debian's dash never replaces itself by the last command. Ash does, unless a line feed follows it.
    const replaces = shell.dialect === 'bash' || (shell.dialect === 'ash' && !first.endsWith('\n'))
    return yield* interpreter.main(() => interpreter.evaluate(first, null, replaces))
  }
  const script = findScript(call, first, true)
  if (script === null) throw missingFileError(first, shell.dialect === 'bash' ? 127 : 2)
  Object.assign(shell, { name: first, args })
  return yield* interpreter.main(() => interpreter.evaluate(tryDecodeUtf8(script.bytes) ?? '', script.path))
}
