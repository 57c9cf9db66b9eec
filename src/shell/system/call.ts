import { tryDecodeUtf8 } from '../../contract/files.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { toAbsolutePath, type Status } from './disk.ts'
import { Exit, Failure, Unsupported } from './errors.ts'
import { checkLength } from './limits.ts'
import type { Machine } from './machine.ts'
import type { ScriptLocation } from './messages.ts'
import { Stream } from './stream.ts'
import { until, type Run, type Task } from './task.ts'

export type Descriptors = ReadonlyMap<number, Stream>

/** What a command inherits. `depth`: how many functions and scripts are around it. */
export interface Context {
  machine: Machine
  task: Task
  env: Record<string, string>
  cwd: string
  fds: Descriptors
  place: ScriptLocation
  depth: number
  /** Returns the command of that name that the shell's host provides. It hides a builtin or a utility. */
  hostCommand(name: string): Utility | undefined
}

/** A command. It returns its exit status; nothing means 0. */
export type Utility = (call: Call) => Run<number | void> | number | void

const DEVICES: Record<string, number> = { '/dev/stdin': 0, '/dev/stdout': 1, '/dev/stderr': 2 }
const encoder = new TextEncoder()

/** One call of a command, with its ways to the machine. */
export class Call {
  readonly argv: readonly string[]
  readonly context: Context

  constructor(argv: readonly string[], context: Context) {
    this.argv = argv
    this.context = context
  }

  get name(): string {
    return this.argv[0]!.slice(this.argv[0]!.lastIndexOf('/') + 1)
  }
  get args(): string[] {
    return this.argv.slice(1)
  }
  get machine(): Machine {
    return this.context.machine
  }

  /** Runs a utility, and prints its failure. */
  *run(utility: Utility): Run {
    try {
      const result = utility(this)
      return (typeof result === 'object' ? yield* result : result) ?? 0
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      if (error instanceof Unsupported) this.machine.report(error.limitation, this.context.place)
      this.err(`${this.name}: ${error.message}\n`)
      return error.status
    }
  }

  /** Does something for each operand. A failure is printed, and the others still have their turn. */
  forEach(operands: readonly string[], act: (operand: string) => void): number {
    let status = 0
    for (const operand of operands) {
      try {
        act(operand)
      } catch (error) {
        if (!(error instanceof Failure) || error instanceof Unsupported) throw error
        this.err(`${this.name}: ${error.message}\n`)
        status = error.status
      }
    }
    return status
  }

  stream(fd: number): Stream {
    return this.context.fds.get(fd) ?? Stream.empty()
  }

  out(text: string): void {
    // SIGPIPE
    if (this.stream(1).isBroken) throw new Exit(141)
    this.machine.charge(0, text.length)
    this.stream(1).write(text)
  }

  err(text: string): void {
    this.stream(2).write(text)
  }

  path(path: string): string {
    return toAbsolutePath(this.context.cwd, path)
  }

  status(path: string, follows = true): Status | null {
    return path === '' ? null : this.machine.disk((disk) => disk.status(this.path(path), follows))
  }

  /** The time after some seconds; never for 0. */
  deadline(seconds: number): Ns {
    return seconds > 0 ? this.machine.now + Math.round(seconds * SECOND) : Infinity
  }

  *sleep(seconds: number): Run<void> {
    if (seconds > 0) yield* until(() => false, this.deadline(seconds))
  }

  /** Opens a file or a device to read it. */
  reader(file: string): Stream {
    const device = file === '-' ? this.stream(0) : this.#device(this.path(file))
    if (device) return device
    const text = tryDecodeUtf8(this.machine.disk((disk) => disk.read(this.path(file))))
    if (text === null) throw new Unsupported(`a lab's commands read only text, which ${file} is not`)
    this.machine.charge(0, text.length)
    return Stream.of(text)
  }

  /** Opens a file or a device to write to it. */
  writer(file: string, appends: boolean): Stream {
    const path = this.machine.disk((disk) => disk.real(this.path(file)))
    const device = this.#device(path)
    if (device) return device
    this.machine.disk((disk) => disk.write(path, new Uint8Array(), appends))
    return new Stream((text) => this.machine.disk((disk) => disk.write(path, encoder.encode(text), true)))
  }

  #device(path: string): Stream | null {
    if (path === '/dev/null') return Stream.empty()
    if (/^\/proc\/1\/fd\/[12]$/.test(path)) return this.machine.terminal(path.endsWith('1') ? 'stdout' : 'stderr')
    const fd = DEVICES[path] ?? /^\/(?:dev|proc\/self)\/fd\/(\d)$/.exec(path)?.[1]
    if (fd !== undefined) return this.stream(Number(fd))
    if (/^\/(dev|proc|sys)\//.test(path)) throw new Unsupported(`a lab's shell has no ${path}`)
    return null
  }

  /** The next line with its line feed, if it has one; '' at the end. */
  *line(stream: Stream, deadline: Ns = Infinity): Run<string> {
    yield* until(() => stream.isOver || stream.isFull || stream.buffer.includes('\n'), deadline)
    return stream.take(stream.buffer.indexOf('\n') + 1 || undefined)
  }

  /** Passes the lines of files, or of the standard input, to `act` as they arrive, until it returns false. */
  *lines(files: readonly string[], act: (line: string, file: string) => boolean | void): Run<void> {
    for (const file of files.length > 0 ? files : ['-']) {
      const stream = this.reader(file)
      for (let line; (line = yield* this.line(stream)) !== '';) {
        this.machine.charge(0.05)
        if (act(line, file) === false) return
      }
    }
  }

  /** The whole text of files, or of the standard input. */
  *text(files: readonly string[] = []): Run<string> {
    let text = ''
    yield* this.lines(files, (line) => checkLength((text += line).length))
    return text
  }
}
