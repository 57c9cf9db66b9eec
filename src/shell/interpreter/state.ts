import type { Signal } from '../../contract/signals.ts'
import { SECOND } from '../../lib/time.ts'
import type { Command } from '../syntax/tree.ts'
import { Call, type Context, type Descriptors } from '../system/call.ts'
import type { Failure } from '../system/errors.ts'
import { checkLength } from '../system/limits.ts'
import type { Machine } from '../system/machine.ts'
import type { ScriptLocation } from '../system/messages.ts'
import type { Run, Task } from '../system/task.ts'

export type Dialect = 'dash' | 'ash' | 'bash'

/** Never changed, so that a subshell can share it. */
export interface Variable {
  readonly value: string | readonly string[] | undefined
  readonly isExported?: boolean
  readonly isReadOnly?: boolean
}

/** A mistake that ends a script, such as a variable that must be set and is not. */
export class Fatal extends Error {}

const PATH = '/usr/local/bin:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin'
export const searchPath = (env: Record<string, string>): string[] => `${env['PATH'] ?? ''}:${PATH}`.split(':')

/** Everything that one shell or subshell remembers. */
export class ShellState {
  readonly machine: Machine
  readonly task: Task
  readonly dialect: Dialect
  /** Turns a process into a command. */
  readonly execute: (call: Call) => Run
  readonly hostCommand: Context['hostCommand']
  variables = new Map<string, Variable>()
  functions = new Map<string, { body: Command; file: string | null }>()
  /** For each function that runs: what its local variables hide. */
  scopes: Map<string, Variable | undefined>[] = []
  options = new Set<string>()
  readonly traps = new Map<Signal | 'EXIT' | 'ERR', string>()
  /** Signals whose traps have yet to run. */
  readonly pending: Signal[] = []
  readonly jobs = new Map<number, Task>()
  /** $0, $1 and so on, $?, $$ and $! */
  name: string
  args: readonly string[] = []
  status = 0
  pid: number
  lastJob: number | undefined
  /** The status of the last command substitution in the current command. */
  substituted = 0
  /** How many conditions are being tested. A failure within one does not end the script. */
  conditions = 0
  loops = 0
  depth: number
  cwd: string
  fds: Descriptors
  place: ScriptLocation
  startedAt: number

  constructor(
    { machine, task, env, cwd, fds, place, depth, hostCommand }: Context,
    dialect: Dialect,
    execute: (call: Call) => Run,
  ) {
    this.machine = machine
    this.task = task
    this.dialect = this.name = dialect
    this.execute = execute
    this.hostCommand = hostCommand
    this.pid = task.pid
    this.cwd = cwd
    this.fds = fds
    this.place = place
    this.depth = depth
    this.startedAt = machine.now
    this.variables.set('PATH', { value: PATH, isExported: true })
    for (const [name, value] of Object.entries({ ...env, PWD: cwd }))
      this.variables.set(name, { value, isExported: true })
    this.variables.set('IFS', { value: ' \t\n' })
  }

  /** Returns a function that makes a subshell with the present state, in the process that it is given. */
  fork(fds: Descriptors = this.fds): (task: Task) => ShellState {
    const context = { ...this.call([]).context, fds }
    const { name, args, status, pid, lastJob, conditions, startedAt } = this
    const copies = {
      variables: new Map(this.variables),
      functions: new Map(this.functions),
      options: new Set(this.options),
      scopes: this.scopes.map(() => new Map()),
    }
    return (task) =>
      Object.assign(new ShellState({ ...context, task, env: {} }, this.dialect, this.execute), copies, {
        name,
        args,
        status,
        pid,
        lastJob,
        conditions,
        startedAt,
      })
  }

  call(argv: readonly string[]): Call {
    const { machine, task, cwd, fds, place, depth, hostCommand } = this
    const env = Object.fromEntries(
      [...this.variables].flatMap(([name, { value, isExported }]) =>
        isExported && typeof value === 'string' ? [[name, value]] : [],
      ),
    )
    return new Call(argv, { machine, task, env, cwd, fds, place, depth, hostCommand })
  }

  /** The value of a variable or a special parameter. */
  value(name: string): Variable['value'] {
    if (/^\d/.test(name)) return name === '0' ? this.name : this.args[Number(name) - 1]
    if (name === '@' || name === '*') return this.args
    const special = this.#special(name)
    return special === undefined ? this.variables.get(name)?.value : String(special)
  }

  #special(name: string): string | number | undefined {
    if (name === '#') return this.args.length
    if (name === '?') return this.status
    if (name === '$') return this.pid
    if (name === '!') return this.lastJob
    if (name === '-') return [...this.options].filter((option) => option.length === 1).join('')
    if (this.dialect !== 'bash' || this.variables.has(name)) return undefined
    if (name === 'SECONDS') return Math.floor((this.machine.now - this.startedAt) / SECOND)
    if (name === 'RANDOM') return this.machine.random() % 32_768
    if (name === 'LINENO') return this.place.line
    if (name === 'BASH_SOURCE') return this.place.file ?? undefined
    return name === 'UID' || name === 'EUID' ? 0 : undefined
  }

  /** The same as one text: an array stands for its first item. */
  text(name: string): string | undefined {
    const value = this.value(name)
    return typeof value === 'object' ? value[0] : value
  }

  set(name: string, value: Variable['value']): void {
    if (!/^[A-Za-z_]\w*$/.test(name)) throw new Fatal(`${name}: bad variable name`)
    const before = this.variables.get(name)
    if (before?.isReadOnly) throw new Fatal(`${name}: is read only`)
    checkLength(value?.length ?? 0)
    if (name === 'SECONDS' && this.dialect === 'bash') this.startedAt = this.machine.now - Number(value) * SECOND
    else this.variables.set(name, { value, isExported: before?.isExported === true || this.options.has('a') })
  }

  /** Gives variables the values that they had before. */
  restore(hidden: ReadonlyMap<string, Variable | undefined>): void {
    for (const [name, variable] of hidden) {
      if (variable) this.variables.set(name, variable)
      else this.variables.delete(name)
    }
  }

  /** Prints a message as the shell does, with the script's name and the line. */
  complain({ message }: Failure | Fatal): void {
    const line = `${this.dialect === 'dash' ? '' : 'line '}${this.place.line}`
    this.fds.get(2)?.write(`${this.name}: ${line}: ${message}\n`)
  }
}
