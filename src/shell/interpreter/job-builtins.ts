import { parseSignal, SIGNALS, type Signal } from '../../contract/signals.ts'
import type { Call } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { until, type Run, type Task } from '../system/task.ts'
import { readOptions } from '../utilities/options.ts'
import type { ShellState } from './state.ts'

/** Signals that nothing in a lab sends, so that their traps never run. */
const NEVER_SENT = /^((SIG)?(ABRT|ALRM|PIPE|WINCH|TSTP|CONT|STOP|SEGV)|6|13|14)$/

export function trap(call: Call, shell: ShellState): void {
  const [action = '-', ...names] = call.args.slice(call.args[0] === '--' ? 1 : 0)
  for (const name of names.map((one) => one.toUpperCase()).filter((one) => !NEVER_SENT.test(one))) {
    const event = name === 'EXIT' || name === '0' ? 'EXIT' : name === 'ERR' ? name : parseSignal(name)
    if (event === undefined) throw new Unsupported(`a lab's shell has no trap for ${name}`, 'Leave it out.')
    if (action === '-') shell.traps.delete(event)
    else shell.traps.set(event, action)
    if (event === 'EXIT' || event === 'ERR') continue
    if (action === '-') shell.task.handlers.delete(event)
    else shell.task.handlers.set(event, () => action === '' || shell.pending.push(event))
  }
}

export function signalNamed(name: string): Signal {
  const signal = parseSignal(name)
  if (signal === undefined) throw new Unsupported(`a lab cannot send the signal ${name}`, 'Use TERM, INT, HUP or KILL.')
  return signal
}

const jobNamed = (name: string, shell: ShellState): Task | undefined =>
  name.startsWith('%') ? [...shell.jobs.values()].at((Number(name.slice(1)) || 0) - 1) : shell.jobs.get(Number(name))

export function kill(call: Call, shell: ShellState): number {
  const { args, machine } = call
  const option = /^-[^-]/.test(args[0] ?? '') ? args.shift()!.slice(1) : 'TERM'
  const name = option === 's' ? (args.shift() ?? '') : option
  const signal = name === '0' ? null : signalNamed(name)
  return call.forEach(
    args.filter((arg) => arg !== '--'),
    (target) => {
      // Without job control, all processes are in one group.
      const isGroup = target === '0' || target.startsWith('-')
      const tasks = isGroup
        ? [...machine.tasks.values()]
        : [jobNamed(target, shell) ?? machine.tasks.get(Number(target))]
      for (const task of tasks) {
        if (task?.status !== null) throw new Failure(`(${target}) - No such process`)
        if (signal) machine.signal(task, signal)
      }
    },
  )
}

/** A signal with a trap interrupts the wait. */
export function* wait(call: Call, shell: ShellState): Run {
  const { has, operands } = readOptions(call, 'n')
  const named = operands.map((name) => jobNamed(name, shell))
  const tasks = operands.length > 0 ? named.filter((task) => task !== undefined) : [...shell.jobs.values()]
  const hasEnded = ({ status }: Task): boolean => status !== null
  if (has('n') && tasks.length === 0) return 127
  yield* until(() => shell.pending.length > 0 || (has('n') ? tasks.some(hasEnded) : tasks.every(hasEnded)))
  if (shell.pending.length > 0) return 128 + SIGNALS[shell.pending[0]!]
  if (has('n')) {
    const first = tasks.find(hasEnded)!
    shell.jobs.delete(first.pid)
    return first.status!
  }
  if (operands.length > 0) return named.at(-1)?.status ?? 127
  shell.jobs.clear()
  return 0
}

export function jobs(call: Call, shell: ShellState): void {
  if (!readOptions(call, 'p r').has('p')) throw new Unsupported("a lab's shell has only `jobs -p`")
  // In $(jobs -p) this is a subshell, which lists the jobs of the shell around it.
  const own = [...call.machine.tasks.values()].filter((task) => task.parent?.pid === shell.pid && task !== shell.task)
  for (const { pid } of own) call.out(`${pid}\n`)
}
