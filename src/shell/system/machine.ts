import { SIGNALS, type Signal } from '../../contract/signals.ts'
import { nextUint32, type RngState } from '../../lib/random.ts'
import { nsToMs, type Ns } from '../../lib/time.ts'
import { Exit, Failure, OverLimit, RecursionLimit, type Limitation } from './errors.ts'
import { SHELL_LIMITS } from './limits.ts'
import type { Boot, Event, Launch, ScriptLocation, Request, ScriptText, UseDisk } from './messages.ts'
import { Network } from './network.ts'
import { explainStop } from './stop-advice.ts'
import { Stream } from './stream.ts'
import { Task, until, type Run } from './task.ts'

interface Program {
  stdout: Stream
  stderr: Stream
  code: number | null
}

/**
 * The processes of one command in a container: shells, utilities and the Python programs that they wait for. Like a
 * process of the kernel it only reacts, and it depends on nothing but its events and what the disk returns.
 */
export class Machine {
  readonly boot: Boot
  readonly disk: UseDisk
  readonly network: Network
  /** The running processes, by their ids. */
  readonly tasks = new Map<number, Task>()
  readonly first: Task
  now: Ns
  /** For a rehearsal: hears of each script that a shell begins to read. */
  onScript?: (script: ScriptText) => void
  readonly #entropy: RngState
  readonly #programs = new Map<number, Program>()
  readonly #reported = new Set<string>()
  #requests: Request[] = []
  #lastPid: number
  /** What has been used at this instant. */
  #used = { work: 0, starts: 0 }

  constructor(boot: Boot, disk: UseDisk, main: (machine: Machine, task: Task) => Run) {
    this.boot = boot
    this.disk = disk
    this.now = boot.startedAt
    this.#entropy = [...boot.entropy]
    this.#lastPid = boot.isInit ? 0 : 6
    this.network = new Network((request) => this.#requests.push(request), boot.rehearses === true)
    this.first = this.spawn(null, (task) => main(this, task))
  }

  /** When it wants to go on even without an event. */
  get deadline(): Ns {
    return Math.min(...[...this.tasks.values()].map(({ wait }) => wait?.deadline ?? Infinity))
  }

  /** Milliseconds since 1970. */
  get wallTime(): number {
    return this.boot.epoch + nsToMs(this.now)
  }

  random(): number {
    return nextUint32(this.#entropy)
  }

  /** Runs until every process waits, and returns what they ask of the container. */
  advance(now: Ns, events: readonly Event[]): Request[] {
    if (this.first.status !== null) return []
    if (now > this.now && !this.boot.rehearses) this.#used = { work: 0, starts: 0 }
    this.now = now
    try {
      this.#settle()
      for (const event of events) {
        if (this.first.status === null) this.#deliver(event)
        this.#settle()
      }
      if (this.first.status !== null) this.#requests.push({ kind: 'exit', code: this.first.status })
    } catch (error) {
      if (!(error instanceof OverLimit || error instanceof RangeError)) throw error
      const reason = error instanceof OverLimit ? error.message : `is too large or too deeply nested (${error.message})`
      this.first.status = 137
      this.#requests.push({
        kind: 'exit',
        code: 137,
        limit: `its script ${reason}`,
        ...(error instanceof RecursionLimit && { isRecursion: true }),
      })
    }
    return this.#requests.splice(0)
  }

  #deliver(event: Event): void {
    if (event.kind === 'signal') {
      this.signal(this.first, event.signal)
      this.#settle()
      const advice = explainStop(this.first, [...this.tasks.values()], event.signal)
      if (advice !== null)
        this.#requests.push({ kind: 'problem', code: 'signal', message: advice, help: '', place: null })
    } else if (event.kind === 'output') this.#print(event)
    else if (event.kind !== 'ended') this.network.deliver(event)
    else if (this.#programs.has(event.pid)) this.#programs.get(event.pid)!.code = event.code
  }

  #print({ pid, stream, text }: Extract<Event, { kind: 'output' }>): void {
    try {
      this.#programs.get(pid)?.[stream].write(text)
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      this.report({ message: `the output of ${this.tasks.get(pid)!.name} is lost: ${error.message}`, help: '' }, null)
    }
  }

  #settle(): void {
    for (let ran = true; ran;) {
      ran = false
      for (const task of this.tasks.values()) {
        if (this.first.status !== null) return
        if (task.wait && task.wait.deadline > this.now && !task.wait.isOver()) continue
        ran = true
        this.#resume(task)
      }
    }
  }

  #resume(task: Task): void {
    try {
      const next = task.run!.next()
      if (next.done) this.#end(task, next.value)
      else task.wait = next.value
    } catch (error) {
      if (!(error instanceof Exit)) throw error
      this.#end(task, error.status)
    }
  }

  #end(task: Task, status: number): void {
    if (task.status !== null) return
    task.status = status & 0xff
    this.tasks.delete(task.pid)
    for (const close of task.atEnd) close()
  }

  spawn(parent: Task | null, main: (task: Task) => Run): Task {
    if (this.tasks.size >= SHELL_LIMITS.processes)
      throw new RecursionLimit(`has more than ${SHELL_LIMITS.processes} processes. Does it call itself without end?`)
    const task = new Task(++this.#lastPid, parent)
    task.run = main(task)
    this.tasks.set(task.pid, task)
    return task
  }

  /** Linux drops a signal for process 1 unless that has a handler for it. */
  signal(task: Task, signal: Signal): void {
    task.wasSignalled = true
    const handler = signal === 'SIGKILL' ? undefined : task.handlers.get(signal)
    if (task.pid === 1 && !handler && (signal === 'SIGKILL' || !task.isProgram)) return
    if (task.isProgram) this.#requests.push({ kind: 'signal', pid: task.pid, signal })
    else if (handler) handler()
    else this.#end(task, 128 + SIGNALS[signal])
  }

  /** Counts work, so that a loop in which no time passes comes to an end. */
  charge(commands: number, characters = 0): void {
    // A rehearsal that only looks ahead gets a tenth as much, because the reading of a lab waits for it.
    this.#used.work += (commands + characters / 1024) * (this.boot.rehearses && !this.boot.hasEveryProgram ? 10 : 1)
    if (this.#used.work > SHELL_LIMITS.work)
      throw new OverLimit(`ran ${SHELL_LIMITS.work} commands without letting time pass. ${ADD_SLEEP}`)
  }

  /** Turns a process into a Python program, and returns its exit code. */
  *launch(task: Task, launch: Omit<Launch, 'routes'>, stdout: Stream, stderr: Stream): Run {
    if (this.#programs.size >= SHELL_LIMITS.programs)
      throw new OverLimit(`runs more than ${SHELL_LIMITS.programs} programs at once. Give some a service of their own`)
    if (++this.#used.starts > SHELL_LIMITS.starts && !this.boot.rehearses)
      throw new OverLimit(`started ${SHELL_LIMITS.starts} programs without letting time pass. ${ADD_SLEEP}`)
    const program: Program = { stdout, stderr, code: null }
    this.#programs.set(task.pid, program)
    task.isProgram = true
    const routes = { stdout: stdout.route, stderr: stderr.route }
    this.#requests.push({ kind: 'launch', pid: task.pid, launch: { ...launch, routes } })
    yield* until(() => program.code !== null)
    this.#programs.delete(task.pid)
    return program.code!
  }

  /** The container's standard output or standard error. */
  terminal(kind: 'stdout' | 'stderr'): Stream {
    return new Stream((text) => this.#requests.push({ kind, text }), kind)
  }

  /** Reports a difference from a real container, once. A script cannot hide it, as it can its standard error. */
  report(limitation: Limitation, place: ScriptLocation | null): void {
    if (this.#reported.has(limitation.message)) return
    this.#reported.add(limitation.message)
    this.#requests.push({
      kind: 'problem',
      code: limitation.isMissingFile ? 'missing-file' : 'shell',
      ...limitation,
      place,
    })
  }
}

const ADD_SLEEP = 'Does a loop never end? If it waits for something, add `sleep 1` to it'
