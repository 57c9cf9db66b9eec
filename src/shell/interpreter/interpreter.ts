import { shellQuote } from '../../lib/shell-quote.ts'
import { parseScript } from '../syntax/parser.ts'
import { wildcard } from '../syntax/patterns.ts'
import {
  getUnquotedText,
  ShellProblem,
  type Assignment,
  type Chain,
  type Command,
  type List,
  type Pipeline,
} from '../syntax/tree.ts'
import { Call, type Descriptors } from '../system/call.ts'
import { Exit, Failure, RecursionLimit, Unsupported } from '../system/errors.ts'
import { SHELL_LIMITS } from '../system/limits.ts'
import type { Socket } from '../system/network.ts'
import { Stream } from '../system/stream.ts'
import { until, type Run, type Task } from '../system/task.ts'
import { BUILTINS, Jump, type Evaluator } from './builtins.ts'
import { conditional } from './conditions.ts'
import { Expander } from './expansion.ts'
import { redirect } from './redirection.ts'
import { Fatal, type ShellState, type Variable } from './state.ts'

type Simple = Extract<Command, { kind: 'simple' }>

const DECLARATIONS = ['export', 'local', 'readonly', 'declare']

/**
 * Runs the commands of one shell or subshell. Where a method takes `isLast`, nothing follows the command, so the
 * process may become that command instead of starting another. That decides who gets its signals.
 */
export class Interpreter implements Evaluator {
  readonly shell: ShellState
  readonly #expander: Expander

  constructor(shell: ShellState) {
    this.shell = shell
    this.#expander = new Expander(shell, (body) => this.#substitute(body))
  }

  /** Runs everything that the process does, and then its EXIT trap. */
  *main(run: () => Run): Run {
    const status = yield* this.#toEnd(run)
    const trap = this.shell.traps.get('EXIT')
    if (trap === undefined) return status
    this.shell.traps.delete('EXIT')
    this.shell.status = status
    const evaluated = this.evaluate(trap)
    return yield* this.#toEnd(function* () {
      yield* evaluated
      return status
    })
  }

  *#toEnd(run: () => Run): Run {
    try {
      return yield* run()
    } catch (error) {
      if (error instanceof Exit || error instanceof Jump) return error.status
      if (!(error instanceof Fatal || error instanceof Failure)) throw error
      this.shell.complain(error)
      return this.shell.dialect === 'bash' ? 1 : 2
    }
  }

  /** Runs a text: a script in `file`, with null the argument of -c, or else that of eval or trap. */
  *evaluate(text: string, file?: string | null, isLast = false): Run {
    const { shell } = this
    const before = shell.place
    if (file !== undefined) shell.machine.onScript?.({ file, text, dialect: shell.dialect })
    let body: List
    try {
      shell.machine.charge(0, text.length * 10)
      body = parseScript(text).body
    } catch (error) {
      if (!(error instanceof ShellProblem)) throw error
      shell.place = file === undefined ? before : { file, line: error.line }
      shell.machine.report({ message: error.message, help: error.help }, shell.place)
      shell.complain(error)
      throw new Exit(2)
    }
    if (file !== undefined) shell.place = { file, line: 1 }
    try {
      return yield* this.#deeper(this.#list(body, isLast))
    } finally {
      shell.place = before
    }
  }

  *#deeper(run: Run): Run {
    if (++this.shell.depth > SHELL_LIMITS.depth)
      throw new RecursionLimit(
        `nests more than ${SHELL_LIMITS.depth} functions and scripts. Do they call each other without end?`,
      )
    try {
      return yield* run
    } finally {
      this.shell.depth--
    }
  }

  *#list(list: List, isLast = false): Run {
    const { shell } = this
    for (const chain of list) {
      if (chain.background) this.#background(chain)
      else yield* this.#chain(chain, isLast && chain === list.at(-1) && this.#mayReplace(chain))
    }
    return list.length === 0 ? 0 : shell.status
  }

  /** Bash replaces itself only by a plain command at the top of the text. Before 5.1, not by one after a semicolon. */
  #mayReplace({ pipelines, sharesLine }: Chain): boolean {
    if (this.shell.dialect !== 'bash' || this.shell.task.pid !== this.shell.pid) return true
    const [{ kind, redirects }] = pipelines.at(-1)!.commands as [Command]
    const isOld = this.shell.machine.boot.image === 'old-debian'
    return kind === 'simple' && redirects.length === 0 && !(sharesLine && (isOld || pipelines.length > 1))
  }

  #background(chain: Chain): void {
    const { shell } = this
    const job = this.#spawn(new Map(shell.fds).set(0, Stream.empty()), (child) => child.#chain(chain, true))
    job.handlers.set('SIGINT', () => {})
    shell.jobs.set(job.pid, job)
    shell.lastJob = job.pid
    shell.status = 0
  }

  #spawn(fds: Descriptors, run: (child: Interpreter) => Run): Task {
    const fork = this.shell.fork(fds)
    return this.shell.machine.spawn(this.shell.task, (task) => {
      const child = new Interpreter(fork(task))
      return child.main(() => run(child))
    })
  }

  *#chain({ pipelines }: Chain, isLast: boolean): Run {
    const { shell } = this
    for (const pipeline of pipelines) {
      if (pipeline.after !== null && (shell.status === 0) !== (pipeline.after === '&&')) continue
      const isTested = pipeline.negated || pipeline !== pipelines.at(-1)
      const status = yield* isTested ? this.#tested(this.#pipeline(pipeline, false)) : this.#pipeline(pipeline, isLast)
      shell.status = pipeline.negated ? Number(status === 0) : status
      yield* this.#runTraps()
      // The commands within a compound command have had their own turn to fail.
      const isCompound =
        pipeline.commands.length === 1 && !/^(simple|subshell|conditional|arithmetic)$/.test(pipeline.commands[0]!.kind)
      if (status !== 0 && !isTested && !isCompound) yield* this.#fail(status)
    }
    return shell.status
  }

  *#fail(status: number): Run<void> {
    const { shell } = this
    if (shell.conditions > 0) return
    const trap = shell.traps.get('ERR')
    if (trap !== undefined && (shell.scopes.length === 0 || shell.options.has('E')))
      yield* this.#tested(this.evaluate(trap))
    shell.status = status
    if (shell.options.has('e')) throw new Exit(status)
  }

  *#runTraps(): Run<void> {
    const { shell } = this
    const { status } = shell
    for (const signal of shell.pending.splice(0)) yield* this.evaluate(shell.traps.get(signal) ?? '')
    shell.status = status
  }

  *#tested(run: Run): Run {
    this.shell.conditions++
    try {
      return yield* run
    } finally {
      this.shell.conditions--
    }
  }

  *#pipeline({ commands }: Pipeline, isLast: boolean): Run {
    if (commands.length === 1) return yield* this.#command(commands[0]!, isLast)
    const pipes = commands.slice(1).map(() => Object.assign(new Stream(), { isPipe: true }))
    const tasks = commands.map((command, i) => {
      const [input, output, fds] = [pipes[i - 1], pipes[i], new Map(this.shell.fds)]
      if (input) fds.set(0, input)
      if (output) fds.set(1, output)
      const task = this.#spawn(fds, (child) => child.#command(command, true))
      task.atEnd.push(() => {
        if (input) input.isBroken = true
        if (output) output.isOver = true
      })
      return task
    })
    yield* until(() => tasks.every(({ status }) => status !== null))
    const counted = this.shell.options.has('pipefail') ? tasks.findLast(({ status }) => status !== 0) : tasks.at(-1)
    return counted?.status ?? 0
  }

  *#substitute(body: List): Run<string> {
    const output = new Stream()
    this.shell.substituted = yield* this.#wait(
      this.#spawn(new Map(this.shell.fds).set(1, output), (child) => {
        const { dialect, options } = child.shell
        if (dialect === 'bash' && !options.has('inherit_errexit')) options.delete('e')
        return child.#list(body, true)
      }),
    )
    let end = output.buffer.length
    while (output.buffer[end - 1] === '\n') end--
    return output.take(end)
  }

  *#wait(task: Task): Run {
    yield* until(() => task.status !== null)
    return task.status!
  }

  *#command(command: Command, isLast: boolean): Run {
    const { shell } = this
    shell.machine.charge(1)
    shell.place = { file: shell.place.file, line: command.line }
    shell.substituted = 0
    const argv = command.kind === 'simple' ? yield* this.#arguments(command) : []
    const [before, sockets] = [shell.fds, [] as Socket[]]
    // `exec` without a command keeps its redirections.
    let keeps = false
    try {
      if (command.redirects.length > 0) shell.fds = yield* redirect(shell, this.#expander, command.redirects, sockets)
      keeps = argv.length === 1 && argv[0] === 'exec'
      return yield* command.kind === 'simple'
        ? this.#simple(command, argv, isLast, before)
        : this.#compound(command, isLast)
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      if (error instanceof Unsupported) shell.machine.report(error.limitation, shell.place)
      shell.complain(error)
      return shell.dialect === 'dash' ? 2 : 1
    } finally {
      if (!keeps && command.redirects.length > 0) {
        shell.fds = before
        for (const socket of sockets) socket.close()
      }
    }
  }

  /** The assignments after `export` and the like are not split into fields. */
  *#arguments({ words }: Simple): Run<string[]> {
    if (!DECLARATIONS.includes(getUnquotedText(words[0] ?? []) ?? '')) return yield* this.#expander.fields(words)
    const argv: string[] = []
    for (const word of words) {
      const isAssignment = word[0]?.kind === 'text' && !word[0].quoted && /^\w+=/.test(word[0].text)
      for (const arg of isAssignment ? [yield* this.#expander.text(word)] : yield* this.#expander.fields([word]))
        argv.push(arg)
    }
    return argv
  }

  /** `outer`: the descriptors without the command's redirections, which do not apply to its trace. */
  *#simple({ assignments }: Simple, argv: string[], isLast: boolean, outer: Descriptors): Run {
    const { shell } = this
    const trace = (words: string[]): void => {
      if (shell.options.has('x') && words.length > 0) outer.get(2)?.write(`+ ${words.join(' ')}\n`)
    }
    const shown = shell.dialect === 'dash' ? argv : argv.map(shellQuote)
    if (argv.length === 0 || DECLARATIONS.includes(argv[0]!)) {
      trace(shown)
      const status = argv.length > 0 ? yield* this.run(argv) : null
      for (const assignment of assignments) trace([yield* this.#assign(assignment)])
      return status ?? shell.substituted
    }
    const hidden = new Map<string, Variable | undefined>(
      assignments.map(({ name }) => [name, shell.variables.get(name)]),
    )
    try {
      const assigned: string[] = []
      for (const assignment of assignments) {
        assigned.push(yield* this.#assign(assignment))
        shell.variables.set(assignment.name, { value: shell.value(assignment.name), isExported: true })
      }
      trace([...assigned, ...shown])
      const known = shell.functions.get(argv[0]!)
      return yield* known ? this.#deeper(this.#function(known, argv.slice(1))) : this.run(argv, isLast)
    } finally {
      shell.restore(hidden)
    }
  }

  /** Returns the assignment as a trace shows it. */
  *#assign({ name, appends, value }: Assignment): Run<string> {
    const { shell } = this
    if ('items' in value) {
      const items = yield* this.#expander.fields(value.items)
      shell.set(name, appends ? [shell.value(name) ?? [], items].flat() : items)
      return `${name}=(${items.join(' ')})`
    }
    const text = yield* this.#expander.text(value)
    shell.set(name, (appends ? (shell.text(name) ?? '') : '') + text)
    return `${name}=${text}`
  }

  /** Runs a builtin or another command, but no function. */
  *run(argv: readonly string[], isLast = false): Run {
    const { shell } = this
    const call = shell.call(argv)
    const builtin = shell.hostCommand(argv[0]!) ? undefined : BUILTINS.get(argv[0]!)
    if (builtin) {
      const status = yield* call.run(() => builtin(call, this))
      yield* until(() => !call.stream(1).isFull)
      return status
    }
    if (isLast && [...shell.traps.values()].every((trap) => trap === '')) return yield* this.replace(call)
    return yield* this.#wait(
      shell.machine.spawn(shell.task, (task) => shell.execute(new Call(argv, { ...call.context, task }))),
    )
  }

  *replace(call: Call): Run<never> {
    const { traps, task } = this.shell
    for (const signal of task.handlers.keys()) if (traps.get(signal) !== '') task.handlers.delete(signal)
    traps.clear()
    throw new Exit(yield* this.shell.execute(call))
  }

  *#function({ body, file }: { body: Command; file: string | null }, args: string[]): Run {
    const { shell } = this
    const before = { args: shell.args, place: shell.place, loops: shell.loops }
    Object.assign(shell, { args, place: { file, line: body.line }, loops: 0 })
    shell.scopes.push(new Map())
    try {
      return yield* this.#command(body, false)
    } catch (error) {
      if (error instanceof Jump && error.kind === 'return') return error.status
      throw error
    } finally {
      shell.restore(shell.scopes.pop()!)
      Object.assign(shell, before)
    }
  }

  *#compound(command: Exclude<Command, Simple>, isLast: boolean): Run {
    const [shell, expander] = [this.shell, this.#expander]
    switch (command.kind) {
      case 'group':
        return yield* this.#list(command.body, isLast)
      case 'subshell':
        if (isLast && shell.traps.size === 0) return yield* this.#list(command.body, true)
        return yield* this.#wait(this.#spawn(shell.fds, (child) => child.#list(command.body, true)))
      case 'function':
        shell.functions.set(command.name, { body: command.body, file: shell.place.file })
        return 0
      case 'arithmetic':
        return Number((yield* expander.number(command.expression)) === 0n)
      case 'conditional':
        return yield* shell.call(['[[']).run((call) => conditional(call, command.words, shell, expander))
      case 'if':
        for (const { condition, body } of command.branches)
          if ((yield* this.#tested(this.#list(condition))) === 0) return yield* this.#list(body, isLast)
        return yield* this.#list(command.otherwise, isLast)
      case 'case': {
        const text = yield* expander.text(command.word)
        for (const { patterns, body } of command.branches)
          for (const pattern of patterns)
            if (wildcard(yield* expander.pattern(pattern)).test(text)) return yield* this.#list(body, isLast)
        return 0
      }
      default:
        return yield* this.#loop(command)
    }
  }

  *#loop(loop: Extract<Command, { kind: 'while' | 'until' | 'for' | 'count' }>): Run {
    const [shell, expander] = [this.shell, this.#expander]
    const items = loop.kind !== 'for' ? [] : loop.words ? yield* expander.fields(loop.words) : shell.args
    let status = 0
    shell.loops++
    try {
      for (let round = 0; ; round++) {
        try {
          if (loop.kind === 'for') {
            if (round >= items.length) return status
            shell.set(loop.name, items[round])
          } else if (loop.kind === 'count') {
            yield* expander.number(round === 0 ? loop.first : loop.next)
            if (loop.condition.length > 0 && (yield* expander.number(loop.condition)) === 0n) return status
          } else if (((yield* this.#tested(this.#list(loop.condition))) === 0) !== (loop.kind === 'while'))
            return status
          status = yield* this.#list(loop.body)
        } catch (error) {
          if (!(error instanceof Jump) || error.kind === 'return' || --error.levels > 0) throw error
          status = shell.status = 0
          if (error.kind === 'break') return 0
        }
      }
    } finally {
      shell.loops--
    }
  }
}
