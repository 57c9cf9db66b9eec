import type { Call } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import type { Run } from '../system/task.ts'
import { readOptions } from '../utilities/options.ts'
import { Fatal, type ShellState } from './state.ts'

/** export, local, readonly and declare */
export function declare(call: Call, shell: ShellState): void {
  const { has, operands } = readOptions(call, 'x r a g p n')
  if (has('n') && call.name !== 'export') throw new Unsupported(`a lab's \`${call.name}\` has no option -n`)
  if (operands.length === 0)
    for (const [name, value] of Object.entries(call.context.env))
      call.out(`export ${name}='${value.replaceAll("'", `'"'"'`)}'\n`)
  const scope = /^(local|declare)$/.test(call.name) && !has('g') ? shell.scopes.at(-1) : undefined
  for (const operand of operands) {
    const [, name = '', value] = /^([^=]*)(?:=([^]*))?$/.exec(operand)!
    if (!/^[A-Za-z_]\w*$/.test(name)) {
      if (shell.dialect === 'bash') throw new Failure(`\`${operand}': not a valid identifier`)
      throw new Fatal(`${call.name}: ${name}: bad variable name`)
    }
    if (scope && !scope.has(name)) {
      scope.set(name, shell.variables.get(name))
      if (shell.dialect !== 'dash') shell.set(name, undefined)
    }
    if (value !== undefined) shell.set(name, value)
    shell.variables.set(name, {
      value: undefined,
      ...shell.variables.get(name),
      ...(call.name === 'export' || has('x') ? { isExported: !has('n') } : {}),
      // An array gets its items after the declaration.
      ...((call.name === 'readonly' || has('r')) && shell.value(name) !== undefined ? { isReadOnly: true } : {}),
    })
  }
}

export function unset(call: Call, shell: ShellState): void {
  const { has, operands } = readOptions(call, 'f v')
  for (const name of operands) {
    if (!has('f') && shell.variables.get(name)?.isReadOnly) throw new Fatal(`unset: ${name}: is read only`)
    ;(has('f') ? shell.functions : shell.variables).delete(name)
  }
}

const OPTIONS = new Map(
  Object.entries({
    errexit: 'e',
    nounset: 'u',
    xtrace: 'x',
    allexport: 'a',
    noglob: 'f',
    noclobber: 'C',
    errtrace: 'E',
    pipefail: 'pipefail',
  }),
)
/** These concern terminals, job control and profiles, which a container's script does not have. */
const WITHOUT_EFFECT = /^([mlih]|monitor|hashall|history)$/

/** Applies options such as -eu and -o pipefail, and returns the arguments after them. `own`: further letters. */
export function applyOptions(args: readonly string[], shell: ShellState, own = ''): string[] {
  let at = 0
  while (/^[-+]\w+$/.test(args[at] ?? '')) {
    const [sign, ...letters] = args[at++]!
    for (const letter of letters) {
      const name = letter === 'o' ? (args[at++] ?? '') : letter
      const option = OPTIONS.get(name) ?? (name.length === 1 && `euxafCE${own}`.includes(name) ? name : null)
      if (option === null && !WITHOUT_EFFECT.test(name))
        shell.machine.report(
          {
            message: `a lab's shell has no option ${letter === 'o' ? '-o ' : '-'}${name}, and goes on without it`,
            help: 'Leave it out.',
          },
          shell.place,
        )
      if (option !== null) shell.options[sign === '-' ? 'add' : 'delete'](option)
    }
  }
  return args.slice(at)
}

export function set(call: Call, shell: ShellState): void {
  const rest = applyOptions(call.args, shell)
  if (rest.length > 0) shell.args = rest[0] === '--' ? rest.slice(1) : rest
  if (call.args.length === 0)
    for (const name of [...shell.variables.keys()].sort()) call.out(`${name}='${shell.text(name) ?? ''}'\n`)
}

export function shopt(call: Call, shell: ShellState): void {
  const { has, operands } = readOptions(call, 's u')
  for (const name of operands) {
    if (name !== 'nullglob' && name !== 'inherit_errexit')
      throw new Unsupported(`a lab's shell has no option ${name}`, 'Leave it out.')
    shell.options[has('u') ? 'delete' : 'add'](name)
  }
}

export function shift({ args: [count = '1'] }: Call, shell: ShellState): number {
  if (Number(count) <= shell.args.length) shell.args = shell.args.slice(Number(count))
  else if (shell.dialect === 'dash') throw new Fatal("shift: can't shift that many")
  else return 1
  return 0
}

export function* read(call: Call, shell: ShellState): Run {
  const { has, value, operands } = readOptions(call, 'r s p= a= t=')
  const deadline = call.deadline(Number(value('t') ?? 0))
  let line = yield* call.line(call.stream(0), deadline)
  while (!has('r') && /(^|[^\\])(\\\\)*\\\n$/.test(line))
    line = line.slice(0, -2) + (yield* call.line(call.stream(0), deadline))
  const separators = shell.text('IFS') ?? ' \t\n'
  const [blanks, others] = [separators.replace(/\S/g, ''), separators.replace(/\s/g, '').replace(/[\\\]^-]/g, '\\$&')]
  const separator = new RegExp(`[${blanks}]*[${others}][${blanks}]*|[${blanks}]+`)
  const plain = (text: string): string => (has('r') ? text : text.replace(/\\([^])/g, '$1'))
  let rest = line.replace(/\n$/, '').replace(new RegExp(`^[${blanks}]+|(?<![${blanks}])[${blanks}]+$`, 'g'), '')
  if (has('a')) shell.set(value('a')!, rest === '' ? [] : rest.split(separator).map(plain))
  else
    for (const [i, name] of (operands.length > 0 ? operands : ['REPLY']).entries()) {
      const match = i + 1 < operands.length ? separator.exec(rest) : null
      shell.set(name, plain(rest.slice(0, match?.index)))
      rest = match ? rest.slice(match.index + match[0].length) : ''
    }
  return line.endsWith('\n') ? 0 : 1
}
