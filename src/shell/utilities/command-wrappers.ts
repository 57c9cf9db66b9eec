import { SIGNALS, type Signal } from '../../contract/signals.ts'
import { splitWords } from '../../lib/shell-split.ts'
import { signalNamed } from '../interpreter/job-builtins.ts'
import { Call, type Context } from '../system/call.ts'
import { Failure } from '../system/errors.ts'
import { Stream } from '../system/stream.ts'
import { until, type Run, type Task } from '../system/task.ts'
import { readOptions, parseSeconds } from './options.ts'
import { PRINTING } from './printing.ts'

/** A command that starts another. `execute` turns a process into a command. */
export type Starter = (call: Call, execute: (call: Call) => Run) => Run

/** The call with which a process goes on as another command. */
export function createExecCall(call: Call, argv: readonly string[], changes: Partial<Context> = {}): Call {
  if (argv.length === 0) throw new Failure('a command is needed')
  return new Call(argv, { ...call.context, ...changes, depth: call.context.depth + 1 })
}

/** Starts a command as a child, and passes on every signal: with `toGroup`, to all other processes. */
export function supervise(call: Call, execute: (call: Call) => Run, argv: readonly string[], toGroup = false): Task {
  const { machine, task: own } = call.context
  const next = createExecCall(call, argv)
  const child = machine.spawn(own, (task) => execute(new Call(argv, { ...next.context, task })))
  for (const signal of Object.keys(SIGNALS) as Signal[])
    own.handlers.set(signal, () => {
      for (const task of toGroup ? [...machine.tasks.values()] : [child])
        if (task !== own && task.status === null) machine.signal(task, signal)
    })
  return child
}

export function* waitForExit(task: Task): Run {
  yield* until(() => task.status !== null)
  return task.status!
}

/** Sources: https://github.com/krallin/tini and https://github.com/Yelp/dumb-init */
const tini: Starter = function* (call, execute) {
  const { has, values, operands } = readOptions(call, 's g v w e=', true)
  const status = yield* waitForExit(
    supervise(call, execute, operands, has('g') || 'TINI_KILL_PROCESS_GROUP' in call.context.env),
  )
  return values('e').includes(String(status)) ? 0 : status
}

const dumbInit: Starter = function* (call, execute) {
  const { has, values, operands } = readOptions(call, 'c|single-child v|verbose r|rewrite=', true)
  const child = supervise(call, execute, operands, !has('c') && call.context.env['DUMB_INIT_SETSID'] !== '0')
  const { handlers } = call.context.task
  const forwards = new Map(handlers)
  for (const [from = '', to = ''] of values('r').map((pair) => pair.split(':')))
    handlers.set(signalNamed(from), to === '0' ? () => {} : forwards.get(signalNamed(to))!)
  return yield* waitForExit(child)
}

const asUser: Starter = (call, execute) => {
  const [user = '', ...argv] = call.args
  call.context.task.user = user.split(':')[0]!.replace(/^0$/, 'root')
  return execute(createExecCall(call, argv))
}

const env: Starter = (call, execute) => {
  const { has, values, operands } = readOptions(call, 'i|ignore-environment u|unset=', true)
  const variables = new Map(has('i') ? [] : Object.entries(call.context.env))
  for (const name of values('u')) variables.delete(name)
  for (let match; (match = /^([^=]+)=([^]*)$/.exec(operands[0] ?? '')); operands.shift())
    variables.set(match[1]!, match[2]!)
  const changes = { env: Object.fromEntries(variables) }
  return operands.length > 0
    ? execute(createExecCall(call, operands, changes))
    : createExecCall(call, ['env'], changes).run(PRINTING['printenv']!)
}

const timeout: Starter = function* (call, execute) {
  const { has, value, operands } = readOptions(call, 's|signal= k|kill-after= preserve-status foreground', true)
  const deadline = call.deadline(parseSeconds(operands.shift() ?? ''))
  const child = supervise(call, execute, operands)
  yield* until(() => child.status !== null, deadline)
  if (child.status !== null) return child.status
  const signal = signalNamed(value('s') ?? 'TERM')
  const isBelow = ({ parent }: Task): boolean => parent !== null && (parent === call.context.task || isBelow(parent))
  for (const task of [...call.machine.tasks.values()].filter(isBelow)) call.machine.signal(task, signal)
  yield* until(() => child.status !== null, call.deadline(parseSeconds(value('k') ?? '0')))
  if (child.status === null) call.machine.signal(child, 'SIGKILL')
  const status = yield* waitForExit(child)
  return has('preserve-status') || status === 137 ? status : 124
}

const xargs: Starter = function* (call, execute) {
  const { has, value, operands } = readOptions(call, 'r|no-run-if-empty n|max-args= d|delimiter= 0|null', true)
  const text = yield* call.text()
  const delimiter = has('0') ? '\0' : value('d')?.replace('\\n', '\n')
  // Quotes and backslashes work as in a shell, but its operators are ordinary characters.
  const quoted = text.replace(/"[^"]*"|'[^']*'|\\[^]|([&|;<>$`])/g, (all, operator?: string) =>
    operator ? `\\${all}` : all,
  )
  const { words, error } = delimiter ? { words: text.split(delimiter).filter(Boolean), error: '' } : splitWords(quoted)
  if (error) throw new Failure(error)
  const fds = new Map(call.context.fds).set(0, Stream.empty())
  let status = 0
  for (let isFirst = !has('r'); isFirst || words.length > 0; isFirst = false) {
    const argv = [
      ...(operands.length > 0 ? operands : ['echo']),
      ...words.splice(0, Number(value('n')) || words.length),
    ]
    if ((yield* waitForExit(supervise(createExecCall(call, argv, { fds }), execute, argv))) !== 0) status = 123
  }
  return status
}

export const STARTERS: Record<string, Starter> = {
  tini,
  'tini-static': tini,
  'docker-init': tini,
  'dumb-init': dumbInit,
  gosu: asUser,
  'su-exec': asUser,
  env,
  timeout,
  xargs,
  nohup(call, execute) {
    call.context.task.handlers.set('SIGHUP', () => {})
    return execute(createExecCall(call, call.args))
  },
  nice: (call, execute) => execute(createExecCall(call, readOptions(call, 'n|adjustment=', true).operands)),
}
