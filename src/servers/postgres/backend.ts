import { findFirstError, parseDataRows, Frames, queryMessage, firstColumn, type FramesState } from './frames.ts'
import type { Node } from './disk.ts'
import { Libraries, type LoadedLibraries } from './libraries.ts'
import type { MemoryImage, PrivateMemory, ServerMemory, ProcessMemory } from './memory.ts'
import { BACKEND, LATCH_OWNER, STATUS, VARIABLE, type Program, type ProgramExports } from './program.ts'
import { toWasmFunction, makeInvokers } from './setjmp.ts'
import { promising, suspending } from './suspend.ts'
import { Exit, SystemCalls, type Machine, type FileDescription } from './system-calls.ts'

/** The state of a process that is not running: what a fork copies. */
export interface Image {
  own: PrivateMemory
  stack: number
  folder: string
  /** The files that it has open, by their numbers. */
  open: { fd: number; path: string; at: number; flags: number }[]
  libraries: LoadedLibraries
}

/** The whole state of a process that waits for its client's next command. */
export interface IdleState {
  pid: number
  share: ProcessMemory
  stack: number
  folder: string
  open: (FileDescription | undefined)[]
  libraries: LoadedLibraries
  timers: [number, number][]
  signals: number[]
  frames: FramesState
  inputOver: boolean
  writable: boolean
  isConnected: boolean
}

/** What a process needs of the server to which it belongs. */
export interface BackendHost {
  readonly memory: ServerMemory
  machine(backend: Backend): Machine
  /** Returns false if there is no such process. */
  kill(from: Backend, pid: number, signal: number): boolean
  /** Asks for a checkpoint. Returns a function that tells whether it is written. */
  requestCheckpoint(): () => boolean
  /** Milliseconds that have passed. */
  now(): number
}

/** A statement in the server's own session has failed. */
class StatementError extends Error {}

/** The events of WaitLatch and its relatives; the last four are ours (postgres-program.ts). */
const EVENT = { latch: 1, readable: 2, writable: 4, timeout: 8, sleep: 16, socket: 32, checkpoint: 64 }
/** The flags of a checkpoint: at once, and wait until it is done. */
const CHECKPOINT = { fast: 4, wait: 32 }
/** The class of wait events for heavyweight locks (PG_WAIT_LOCK), and their types, as pg_locks names them. */
const LOCK = 3
const LOCKS = [
  'relation',
  'extend',
  'frozenid',
  'page',
  'tuple',
  'transactionid',
  'virtualxid',
  'spectoken',
  'object',
  'userlock',
  'advisory',
  'applytransaction',
]
/** The wait event of a session whose client has yet to send its next command. */
const CLIENT_READ = 0x06000000
const TERMINATE = 'X'.charCodeAt(0)
const EAGAIN = 6,
  ESRCH = 71

/** What a process waits for: its latch, a time, or its connection. */
interface Wait {
  latch: number
  until: number
  socket: boolean
  /** The kind of lock, if it waits for one. */
  lock: string | null
  /** Whether the checkpoint is written for which it waits. */
  isDone?: () => boolean
  resolve(events: number): void
  reject(error: Error): void
}

/** A process of the server. It has an instance of the program. While it waits, its stack is suspended (JSPI). */
export class Backend {
  readonly pid: number
  readonly system: SystemCalls
  readonly exports: ProgramExports
  readonly libraries: Libraries
  readonly timers = new Map<number, number>()
  signals: number[] = []
  waits: Wait | null = null
  /** Whether a command is being handled. An idle process has no stack: its memory is its whole state. */
  busy = false
  /** The status with which it has ended. */
  ended: number | null = null
  /** What the client has sent, and whether it will send more. */
  #input: Uint8Array[] = []
  #inputOver = false
  #frames = new Frames()
  /** Whether the connection takes more output. */
  writable = true
  onOutput: (bytes: Uint8Array) => void = () => {}
  readonly #surroundings: BackendHost
  #pause: { resolve(): void; reject(error: unknown): void } = { resolve() {}, reject() {} }

  constructor(
    program: Program,
    surroundings: BackendHost,
    pid: number,
    hook: Record<string, WebAssembly.ImportValue> = {},
  ) {
    this.pid = pid
    this.#surroundings = surroundings
    this.system = new SystemCalls(surroundings.machine(this), surroundings.memory.memory)
    const tag = new WebAssembly.Tag({ parameters: [] }),
      invokers = makeInvokers(program.invokers, tag)
    const { exports } = new WebAssembly.Instance(
      program.module,
      this.system.imports(program.needed, {
        ...invokers.functions,
        _emscripten_throw_longjmp: invokers.functions['longjmp']!,
        __syscall_poll: suspending((what, asked, time) => this.#waitVisibly(what!, asked!, time!)),
        __syscall_fchmod: (process: number, signal: number) => this.#kill(process, signal),
        emscripten_resize_heap: (size: number) => surroundings.memory.extend(this, size),
        _dlopen_js: (handle: number) => this.libraries.imports['_dlopen_js']!(handle as never),
        _dlsym_js: (...args: number[]) => this.libraries.imports['_dlsym_js']!(...(args as never[])),
        ...hook,
      }),
    )
    this.exports = exports as ProgramExports
    this.system.exports = {
      memory: this.system.memory,
      emscripten_builtin_memalign: this.exports.emscripten_builtin_memalign,
      __indirect_function_table: this.exports.__indirect_function_table,
    }
    invokers.bind(this.exports)
    this.libraries = new Libraries(this.system, this.exports, tag)
    const table = this.exports.__indirect_function_table
    const place = table.grow(2)
    table.set(
      place,
      toWasmFunction((at, room) => this.#read(at, room)),
    )
    table.set(
      place + 1,
      toWasmFunction((at, length) => this.#write(at, length)),
    )
    this.#callbacks = place
  }
  readonly #callbacks: number

  /**
   * A copy of another process, as after a fork. `whole`: the memory of an earlier server, to which the process
   * belonged.
   */
  static fork(
    program: Program,
    surroundings: BackendHost,
    pid: number,
    image: Image,
    whole?: { memory: MemoryImage; share: ProcessMemory },
  ): Backend {
    const { memory } = surroundings
    // New instances write the first values of their variables.
    memory.run(null)
    const made = new Backend(program, surroundings, pid),
      { system, exports } = made
    made.libraries.follow(image.libraries)
    if (whole) memory.restore(whole.memory)
    memory.add(made, whole?.share ?? image)
    memory.run(made)
    system.folder = image.folder
    for (const { fd, ...file } of image.open) system.reopen(fd, file)
    exports._emscripten_stack_restore(image.stack)
    made.setVariable(exports.MyProcPid.value as number, pid)
    made.setVariable(made.variable(exports.MyLatch.value as number) + LATCH_OWNER, pid)
    exports.pgl_set_rw_cbs(made.#callbacks, made.#callbacks + 1)
    exports.InitProcessGlobals()
    return made
  }

  /** A process that can `become` this state. */
  static like(program: Program, surroundings: BackendHost, { pid, libraries }: IdleState): Backend {
    const made = new Backend(program, surroundings, pid)
    made.libraries.follow(libraries)
    return made
  }

  image(own: PrivateMemory): Image {
    return {
      own,
      stack: this.stackPointer(),
      folder: this.system.folder,
      open: this.system.openFiles(),
      libraries: this.libraries.loaded,
    }
  }

  /** `copied`: the copies of the disk's files. */
  idleState(copied: Map<Node, Node>): IdleState {
    const { system } = this
    return {
      pid: this.pid,
      share: this.#surroundings.memory.shareOf(this),
      stack: this.stackPointer(),
      folder: system.folder,
      open: system.openOn(copied),
      libraries: this.libraries.loaded,
      timers: [...this.timers],
      signals: [...this.signals],
      frames: this.#frames.state,
      inputOver: this.#inputOver,
      writable: this.writable,
      isConnected: this.#isConnected,
    }
  }

  /**
   * Whether it can go back to a state, instead of a new process in its place: its stack is free, and it has loaded
   * nothing since.
   */
  canBe({ libraries }: IdleState): boolean {
    return !this.busy && this.ended === null && libraries.steps.length === this.libraries.loaded.steps.length
  }

  /** Goes back to a state. The memory has been restored before. */
  become(state: IdleState, copied: Map<Node, Node>): void {
    this.#surroundings.memory.add(this, state.share)
    this.exports._emscripten_stack_restore(state.stack)
    this.system.folder = state.folder
    this.system.openAgain(state.open, copied)
    this.timers.clear()
    for (const [which, at] of state.timers) this.timers.set(which, at)
    this.signals = [...state.signals]
    this.#input = []
    this.#frames = Frames.from(state.frames)
    this.#inputOver = state.inputOver
    this.writable = state.writable
    this.#isConnected = state.isConnected
    this.#holdsNotifications = false
  }

  stackPointer(): number {
    return this.exports.emscripten_stack_get_current()
  }
  variable(at: number): number {
    return this.#surroundings.memory.read(this, at)
  }
  /** Only in its own turn. */
  setVariable(at: number, value: number): void {
    this.system.view.setInt32(at, value, true)
  }
  text(text: string): number {
    const at = this.exports.malloc(4 * text.length + 1)
    this.system.putText(at, text)
    return at
  }

  // -- running
  // -----------------------------------------------------------------------------------------------------------

  /** Continues the process, until it waits for something or is idle. */
  #enter(begin: () => void): Promise<void> {
    this.#surroundings.memory.run(this)
    return new Promise((resolve, reject) => {
      this.#pause = { resolve, reject }
      begin()
    })
  }

  /** Runs functions of the program one after the other. */
  #work(task: () => Promise<void>): Promise<void> {
    this.busy = true
    return this.#enter(() => {
      task()
        .catch((error: unknown) => {
          if (!(error instanceof Exit)) throw error
          this.ended = error.status
        })
        .then(
          () => {
            this.busy = false
            this.#pause.resolve()
          },
          (error: unknown) => this.#pause.reject(error),
        )
    })
  }

  /**
   * Calls a function that may wait. An error of the program's own is cleaned up where PostgreSQL does so: at the start
   * of its main loop.
   */
  async #call(name: string, ...args: number[]): Promise<void> {
    const stack = this.exports.emscripten_stack_get_current()
    try {
      await promising(this.exports[name] as unknown as (...args: number[]) => void)(...args)
    } catch (thrown) {
      const error = isOverflow(thrown) ? this.#tooDeep(stack) : thrown
      if (!(error instanceof Exit) || (error.status !== STATUS.ready && error.status !== STATUS.error)) throw error
      this.exports._emscripten_stack_restore(stack)
      if (error.status === STATUS.error) await this.#call('PostgresMainLongJmp')
      this.system.bytes[VARIABLE.shmem_exit_inprogress] = 0
    }
  }

  /**
   * The engine's stack has ended before PostgreSQL's limit, as functions in SQL that call themselves make it do. Lets
   * PostgreSQL report it as if it had noticed at the start of its main loop. Returns what it throws. The handlers of
   * the functions that were running are gone, so portals are still active: as at the end of a process, PostgreSQL then
   * drops them too.
   */
  #tooDeep(stack: number): unknown {
    const { exports } = this,
      limit = this.variable(VARIABLE.max_stack_depth_bytes)
    exports._emscripten_stack_restore(stack)
    this.setVariable(exports.PG_exception_stack.value as number, VARIABLE.postgresmain_sigjmp_buf)
    this.setVariable(exports.error_context_stack.value as number, 0)
    this.system.bytes[VARIABLE.shmem_exit_inprogress] = 1
    this.setVariable(VARIABLE.max_stack_depth_bytes, -1)
    try {
      return exports.check_stack_depth()
    } catch (error) {
      return error
    } finally {
      this.setVariable(VARIABLE.max_stack_depth_bytes, limit)
    }
  }

  /** The first process of a server: recovers the data directory, and remains as the server's own session. */
  recover(database: string, user: string): Promise<void> {
    return this.#work(async () => {
      await this.#call('InitProcess', 0, 0)
      await this.#call('PostgresMain', this.text(database), this.text(user))
    })
  }

  /**
   * Runs a statement in the server's own session. Returns the first column of its rows. Throws the statement's error.
   */
  async query(text: string): Promise<string[]> {
    const { exports, system } = this,
      { bytes } = system
    this.#surroundings.memory.run(this)
    // Afterwards it is a single process again, which writes its checkpoints itself.
    if (!this.#isConnected) exports.pgl_startPGlite()
    this.#isConnected = true
    bytes[VARIABLE.IsPostmasterEnvironment] = bytes[VARIABLE.IsUnderPostmaster] = 0
    const output: Uint8Array[] = []
    this.onOutput = (part) => output.push(part)
    this.#input.push(queryMessage(text))
    await this.#work(() => this.#commands())
    const error = findFirstError(output)
    if (error !== null) throw new StatementError(error)
    return firstColumn(parseDataRows(output))
  }
  /** Whether it has somebody to whom it can write. */
  #isConnected = false

  /**
   * A process for a connection. It reads the startup packet, and asks for the password. `refuse`: CAC_state, 0 to
   * accept.
   */
  accept(slot: number, peer: { host: string; port: number }, refuse = 0): Promise<void> {
    const { exports, system } = this
    system.bytes[VARIABLE.IsPostmasterEnvironment] = 1
    system.bytes[VARIABLE.IsUnderPostmaster] = 1
    this.setVariable(exports.MyBackendType.value as number, BACKEND)
    this.setVariable(VARIABLE.MyPMChildSlot, slot)
    for (const list of ['on_proc_exit_index', 'before_shmem_exit_index', 'on_shmem_exit_index'] as const)
      this.setVariable(VARIABLE[list], 0)
    // struct ClientSocket: the socket, its address (struct sockaddr_in), and the address's length.
    const socket = exports.malloc(256),
      data = socket + 160
    system.bytes.fill(0, socket, socket + 256)
    this.setVariable(socket, 1000)
    system.view.setUint16(socket + 4, 2, true)
    system.view.setUint16(socket + 6, peer.port)
    system.bytes.set(peer.host.split('.').map(Number), socket + 8)
    this.setVariable(socket + 132, 16)
    this.setVariable(VARIABLE.MyClientSocket, socket)
    // struct BackendStartupData
    this.setVariable(data, refuse)
    this.#isConnected = true
    return this.#work(async () => {
      await this.#call('BackendMain', data, 32)
      system.bytes[VARIABLE.sendReadyForQuery] = 1
      await this.#commands()
    })
  }

  /** Handles what the client has sent. */
  async #commands(): Promise<void> {
    this.#showWait(0)
    this.#holdsNotifications = false
    for (;;) {
      await this.#call('PostgresSendReadyForQueryIfNecessary')
      await this.#call('pgl_pq_flush')
      if (this.#input.length === 0 && !this.#inputOver && this.exports.pq_buffer_remaining_data() <= 0)
        return this.#showWait(CLIENT_READ)
      // PGlite's main loop goes on where PostgreSQL's ends the process: after Terminate, and when the client has gone.
      const isLast = this.#input.length === 0 ? this.#inputOver : this.#input[0]![0] === TERMINATE
      await this.#call('PostgresMainLoopOnce')
      if (isLast) await this.#call('proc_exit', 0)
    }
  }

  /** Takes what the client has sent; null: it will send no more. */
  take(bytes: Uint8Array | null): void {
    if (bytes === null) this.#inputOver = true
    else this.#input.push(...this.#frames.take(bytes))
  }

  /** When the process wants to run again though nothing comes, in milliseconds. */
  get due(): number {
    return this.ended !== null ? Infinity : Math.min(this.waits?.until ?? Infinity, ...this.timers.values())
  }

  /** Lets the process continue if it can. Returns whether it did. */
  async proceed(): Promise<boolean> {
    if (this.ended !== null) return false
    const now = this.#surroundings.now()
    for (const [which, at] of this.timers) {
      if (at > now) continue
      this.timers.delete(which)
      this.#surroundings.memory.run(this)
      this.exports._emscripten_timeout(which, now)
    }
    for (const signal of this.signals.splice(0)) {
      this.#surroundings.memory.run(this)
      this.exports.raise(signal)
    }
    const { waits } = this
    if (waits) {
      const events = waits.isDone?.()
        ? EVENT.checkpoint
        : waits.latch !== 0 && this.variable(waits.latch)
          ? EVENT.latch
          : waits.socket && this.#isSocketReady
            ? EVENT.readable
            : waits.until <= now
              ? EVENT.timeout
              : 0
      if (events === 0) return false
      this.waits = null
      await this.#enter(() => waits.resolve(events))
      return true
    }
    if (this.busy) return false
    if (this.#input.length > 0 || this.#inputOver) {
      await this.#work(() => this.#commands())
      return true
    }
    const { exports } = this
    if (
      !this.variable(exports.InterruptPending.value as number) &&
      !this.variable(VARIABLE.catchupInterruptPending) &&
      (this.#holdsNotifications || !this.variable(VARIABLE.notifyInterruptPending))
    )
      return false
    await this.#work(async () => {
      // As while it reads the next command (ProcessClientReadInterrupt).
      this.system.bytes[VARIABLE.DoingCommandRead] = 1
      await this.#call('ProcessInterrupts')
      if (this.variable(VARIABLE.catchupInterruptPending)) await this.#call('ProcessCatchupInterrupt')
      if (this.variable(VARIABLE.notifyInterruptPending)) await this.#call('ProcessNotifyInterrupt', 1)
      this.#holdsNotifications = this.variable(VARIABLE.notifyInterruptPending) !== 0
      this.system.bytes[VARIABLE.DoingCommandRead] = 0
      if (this.#isConnected) await this.#call('pgl_pq_flush')
      this.#showWait(CLIENT_READ)
    })
    return true
  }

  /** Whether notifications wait for the end of its transaction, so that there is no point in waking it for them. */
  #holdsNotifications = false

  /** Writes a checkpoint, as the server's own session. */
  checkpoint(): Promise<void> {
    return this.#work(() => this.#call('CreateCheckPoint', CHECKPOINT.fast))
  }

  /** Ends the process in good order. The server's own session writes a checkpoint on its way. */
  exit(): Promise<void> {
    return this.#work(() => this.#call('proc_exit', 0))
  }

  /**
   * Ends the stack of a waiting process, which never runs again. V8 does not collect a suspended stack, and the stack
   * keeps the whole server alive. The program catches nothing but its own longjmp, so the memory stays as it is.
   */
  abandon(): void {
    this.waits?.reject(new Error('the process has been abandoned'))
    this.waits = null
  }

  // -- what the program calls
  // --------------------------------------------------------------------------------------------

  #read(at: number, room: number): number {
    const next = this.#input[0]
    if (!next && !this.#inputOver && this.system.bytes[VARIABLE.DoingCommandRead]) this.#leaveMainLoop()
    if (!next) return this.#inputOver ? 0 : this.#fail(EAGAIN)
    const part = next.subarray(0, room)
    this.system.bytes.set(part, at)
    if (part.length === next.length) this.#input.shift()
    else this.#input[0] = next.subarray(part.length)
    return part.length
  }

  /**
   * Gives up the stack of a process that waits for its client's next command: `#commands` enters the main loop again
   * when there is one. The input consists of whole messages, so nothing has been read of the next one.
   */
  #leaveMainLoop(): never {
    this.setVariable(VARIABLE.QueryCancelHoldoffCount, 0)
    this.exports.pq_endmsgread()
    throw new Exit(STATUS.ready)
  }

  #write(at: number, length: number): number {
    this.#isWriting = !this.writable
    if (!this.writable) return this.#fail(EAGAIN)
    this.onOutput(this.system.bytes.slice(at, at + length))
    return length
  }

  #fail(errno: number): number {
    this.setVariable(this.exports.__errno_location(), errno)
    return -1
  }

  /** Whether it waits until the connection takes more output. */
  #isWriting = false
  get #isSocketReady(): boolean {
    return this.#isWriting ? this.writable : this.#input.length > 0 || this.#inputOver
  }

  #kill(pid: number, signal: number): number {
    if (Math.abs(pid) === this.pid) return signal === 0 ? 0 : this.exports.raise(signal)
    return this.#surroundings.kill(this, Math.abs(pid), signal) ? 0 : this.#fail(ESRCH)
  }

  /** Only in its own turn. The server's own session has no client to wait for. */
  #showWait(reason: number): void {
    if (this.system.bytes[VARIABLE.IsUnderPostmaster])
      this.setVariable(this.variable(VARIABLE.my_wait_event_info), reason)
  }

  /** `asked`: the events in its low byte, and above them the reason, if the caller does not show that itself (postgres-program.ts). */
  #waitVisibly(what: number, asked: number, time: number): number | Promise<number> {
    const reason = ((asked & 0xff00) << 16) | (asked >>> 16),
      result = this.#wait(what, asked & 0xff, time, reason)
    if (reason === 0 || typeof result === 'number') return result
    this.#showWait(reason)
    return result.then((events) => {
      this.#showWait(0)
      return events
    })
  }

  #wait(what: number, events: number, time: number, reason: number): number | Promise<number> {
    const now = this.#surroundings.now()
    if (events === EVENT.sleep) return this.#suspend(0, now + time / 1000, false)
    if (events === EVENT.checkpoint) return this.#requestCheckpoint(time)
    const latch = this.variable(this.exports.MyLatch.value as number)
    if (events === EVENT.socket) {
      // `what` is a struct WaitEvent: position, events.
      const tell = (event: number): number => {
        this.setVariable(what, 0)
        this.setVariable(what + 4, event === EVENT.readable ? EVENT.readable | EVENT.writable : event)
        return event === EVENT.timeout ? 0 : 1
      }
      if (this.variable(latch)) return tell(EVENT.latch)
      return this.#suspend(latch, time >= 0 ? now + time : Infinity, true).then(tell)
    }
    if (events & EVENT.latch && this.variable(what)) return EVENT.latch
    const lock = reason >>> 24 === LOCK ? (LOCKS[reason & 0xff] ?? 'lock') : null
    return this.#suspend(events & EVENT.latch ? what : 0, events & EVENT.timeout ? now + time : Infinity, false, lock)
  }

  /** Only the server's own session knows which files are to be written. */
  #requestCheckpoint(flags: number): number | Promise<number> {
    if (!this.system.bytes[VARIABLE.IsUnderPostmaster]) return this.exports.CreateCheckPoint(flags | CHECKPOINT.fast)
    const isDone = this.#surroundings.requestCheckpoint()
    return flags & CHECKPOINT.wait ? this.#suspend(0, Infinity, false, null, isDone) : 0
  }

  #suspend(
    latch: number,
    until: number,
    socket: boolean,
    lock: string | null = null,
    isDone?: () => boolean,
  ): Promise<number> {
    return new Promise((resolve, reject) => {
      this.waits = { latch, until, socket, lock, resolve, reject, ...(isDone ? { isDone } : {}) }
      this.#pause.resolve()
    })
  }
}

const isOverflow = (error: unknown): boolean => error instanceof RangeError && error.message.includes('call stack')
