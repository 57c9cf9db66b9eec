import { Backend, type IdleState, type Image, type BackendHost } from './backend.ts'
import { isFolder, type Disk, type DiskImage, type Folder, type Node } from './disk.ts'
import { ServerMemory, type MemoryImage, type ProcessMemory } from './memory.ts'
import { hasRoom } from './quota.ts'
import { SEGMENT, SIGNAL, type Program } from './program.ts'
import { Exit, type Machine } from './system-calls.ts'
import { PGVECTOR_CONTROL } from './image.ts'

/** Where the image's files have the data directory. */
export const DATA = '/pglite/data'

export interface ServerMachine {
  /** Milliseconds that have passed, and milliseconds since 1970. */
  now(): number
  wall(): number
  random(into: Uint8Array): void
  print(text: string): void
  /** Called when a write is refused because the server has reached the size that a lab allows. */
  onFull?(): void
}

/** Settings that this server needs: it has no processes of its own besides those of connections. */
const OWN_SETTINGS = {
  max_worker_processes: '0',
  max_parallel_workers: '0',
  max_parallel_workers_per_gather: '0',
  max_parallel_maintenance_workers: '0',
  io_method: 'sync',
  // Segments that are made later must be in the memory that is shared from the start.
  min_dynamic_shared_memory: '4',
  autovacuum: 'off',
}
/**
 * The default values of a small machine. A statement that needs a deeper stack than that gets an error; the engine's
 * own limit would end the process.
 */
const SMALL = {
  max_stack_depth: '200kB',
  shared_buffers: '1MB',
  max_wal_size: '16MB',
  min_wal_size: '2MB',
  wal_buffers: '64kB',
  max_connections: '100',
  wal_level: 'minimal',
  max_wal_senders: '0',
}

/** A PostgreSQL server: a process for each connection, and their shared memory, locks and files. */
export class PostgresServer implements BackendHost {
  readonly disk: Disk
  readonly memory = new ServerMemory()
  readonly #program: Program
  #machine: ServerMachine
  readonly #backends = new Map<number, Backend>()
  /** The state from which processes are forked. */
  #postmaster: Image | null = null
  #nextPid = 1
  /** Whether the configuration was read again (pg_reload_conf). Later processes begin with the old one. */
  #hasNewSettings = false
  /** The server's own session. */
  #first: Backend | null = null

  constructor(program: Program, disk: Disk, machine: ServerMachine) {
    this.#program = program
    this.disk = disk
    this.#machine = machine
  }

  /** Starts the server: makes the shared memory, and recovers the data directory. */
  async start(settings: Record<string, string>): Promise<void> {
    this.#postmaster = this.#makePostmaster(settings)
    this.#first = this.#fork()
    await this.#first.recover('postgres', 'postgres')
  }

  /**
   * Starts the server on a new data directory, and sets up its user and database. That is the same work for each run of
   * a lab, so its result is kept: later servers begin with a copy. `rules`: the text of pg_hba.conf.
   */
  async startNew(settings: Record<string, string>, rules: string, statements: string[] = []): Promise<void> {
    this.disk.put(`${DATA}/pg_hba.conf`, new TextEncoder().encode(rules))
    // The copy includes the disk, on which only some images have pgvector.
    const key = JSON.stringify([settings, rules, statements, Boolean(this.disk.find(PGVECTOR_CONTROL))]),
      kept = startedWith(this.#program),
      known = kept.get(key)
    if (!known) {
      const machine = this.#machine
      // The result may depend on neither this server's time nor its randomness.
      this.#machine = {
        ...machine,
        now: () => 0,
        wall: () => FIRST_START,
        random: (into) => {
          into.fill(7)
        },
      }
      await this.start(settings)
        .then(() => this.run(statements))
        .finally(() => {
          this.#machine = machine
        })
      if (kept.size >= MAX_CACHED_SERVERS) kept.clear()
      const first = this.#first!,
        share = this.memory.shareOf(first)
      kept.set(key, {
        postmaster: this.#postmaster!,
        first: first.image(share.own),
        firstPid: first.pid,
        nextPid: this.#nextPid,
        whole: { memory: this.memory.image(), share },
        files: this.disk.list('/'),
      })
      this.memory.clear()
    }
    // The first server, too, goes on with the copy: it must not differ from later ones.
    const { postmaster, first, firstPid, nextPid, whole, files } = kept.get(key)!
    this.disk.clear('/')
    for (const [path, bytes] of files) this.disk.put(path, bytes)
    this.disk.logged = 0
    this.#postmaster = postmaster
    this.#backends.clear()
    this.#nextPid = firstPid
    this.memory.growTo(whole.memory)
    this.#first = this.#fork(first, whole)
    this.#nextPid = nextPid
  }

  /** Runs statements in the server's own session. Throws the first error. */
  async run(statements: string[]): Promise<void> {
    for (const text of statements) await this.#first!.query(text)
  }

  /** Runs a query in the server's own session. Returns the first column. */
  ask(text: string): Promise<string[]> {
    return this.#first!.query(text)
  }

  /** Ends the server in good order: its connections, then a last checkpoint. */
  async stop(): Promise<void> {
    for (const backend of this.#backends.values()) if (backend !== this.#first) backend.signals.push(SIGNAL.SIGTERM)
    await this.settle()
    await this.#first!.exit()
  }

  /** [J11] Ends all processes at once, without running them, so that none keeps the server's memory alive. */
  abandon(): void {
    for (const backend of this.#backends.values()) backend.abandon()
    this.#backends.clear()
  }

  /**
   * PGlite's program can only start as a server's single process. It is stopped where it has made the shared memory,
   * and is about to enter itself in the list of processes: that is the state of PostgreSQL's postmaster, from which it
   * forks all others.
   */
  #makePostmaster(settings: Record<string, string>): Image {
    const made = new Backend(this.#program, this, this.#nextPid++, {
      __syscall_dup: () => {
        throw new Started()
      },
    })
    const { exports } = made
    this.memory.begin(made)
    exports.__wasm_call_ctors()
    exports.pgl_setPGliteActive(1)
    const stack = exports.emscripten_stack_get_current()
    const given = { ...SMALL, ...settings }
    // One more, for the server's own session.
    const options = Object.entries({
      ...given,
      max_connections: String(Number(given.max_connections) + 1),
      ...OWN_SETTINGS,
    }).flatMap(([name, value]) => ['-c', `${name}=${value}`])
    const args = ['/pglite/bin/postgres', '--single', '-F', ...options, '-D', DATA, 'postgres'].map((each) =>
      made.text(each),
    )
    const list = exports.malloc(4 * args.length + 4)
    for (const [i, at] of [...args, 0].entries()) made.setVariable(list + 4 * i, at)
    try {
      exports.__main_argc_argv(args.length, list)
    } catch (error) {
      if (error instanceof Exit) throw new ServerFailure(error.status)
      if (!(error instanceof Started)) throw error
    }
    exports._emscripten_stack_restore(stack)
    exports.load_hba()
    exports.load_ident()
    return made.image(this.memory.finish(made, sharedMemory(made)))
  }

  #fork(image = this.#postmaster!, whole?: NewServer['whole']): Backend {
    const made = Backend.fork(this.#program, this, this.#nextPid++, image, whole)
    this.#backends.set(made.pid, made)
    return made
  }

  /** A process for a new connection. */
  async connect(peer: { host: string; port: number }, onOutput: (bytes: Uint8Array) => void): Promise<Backend> {
    const made = this.#fork()
    made.onOutput = onOutput
    if (this.#hasNewSettings) made.setVariable(made.exports.ConfigReloadPending.value as number, 1)
    await made.accept(this.#backends.size, peer)
    return made
  }

  /** Lets each process go on that can, until nobody has anything left to do at this instant. */
  async settle(): Promise<void> {
    for (let moved = true; moved;) {
      // PGlite's program does not ask for a checkpoint when the log has grown.
      moved = this.#checkpoints.asked > this.#checkpoints.written || this.disk.logged > MAX_WAL_BYTES
      if (moved) {
        this.#checkpoints.written = this.#checkpoints.asked
        this.disk.logged = 0
        await this.#first!.checkpoint()
      }
      for (const backend of this.#backends.values()) {
        if (await backend.proceed()) moved = true
        if (backend.ended === null) continue
        this.#backends.delete(backend.pid)
        this.memory.end(backend)
      }
    }
  }

  // -- checkpoints of the lab
  // --------------------------------------------------------------------------------------------

  get isIdle(): boolean {
    return [...this.#backends.values()].every(({ busy }) => !busy)
  }

  /** The whole state; null while a statement runs or waits, because its stack cannot be copied. `isView`: see ServerMemory.image. */
  image(isView = false): ServerImage | null {
    return this.isIdle ? this.#imageWith([...this.#backends.values()], isView) : null
  }

  /**
   * The shared memory and the files, with no process but the server's own session. This is possible while statements
   * wait. In a server that is restored from it, the open transactions of the others never end, and keep their locks.
   * It refers to the live memory, so it is valid only until a process runs.
   */
  sharedImage(): ServerImage {
    return this.#imageWith([this.#first!], true)
  }

  #imageWith(idle: readonly Backend[], isView: boolean): ServerImage {
    const copied = new Map<Node, Node>(),
      disk = this.disk.image(copied),
      backends = idle.map((backend) => backend.idleState(copied))
    return {
      program: this.#program,
      postmaster: this.#postmaster!,
      disk,
      backends,
      memory: this.memory.image(isView),
      nextPid: this.#nextPid,
      first: this.#first!.pid,
      hasNewSettings: this.#hasNewSettings,
      checkpoints: { ...this.#checkpoints },
    }
  }

  /** Goes back to a state, which may be that of another server. Returns the processes by their numbers. */
  restore(image: ServerImage): ReadonlyMap<number, Backend> {
    const copied = new Map<Node, Node>(),
      before = new Map(this.#backends)
    this.disk.restore(image.disk, copied)
    this.#postmaster = image.postmaster
    this.abandon()
    this.memory.run(null)
    this.memory.growTo(image.memory)
    for (const state of image.backends) {
      const known = before.get(state.pid)
      this.#backends.set(state.pid, known?.canBe(state) ? known : Backend.like(this.#program, this, state))
    }
    this.memory.restore(image.memory)
    for (const state of image.backends) this.#backends.get(state.pid)!.become(state, copied)
    this.#nextPid = image.nextPid
    this.#first = this.#backends.get(image.first)!
    this.#hasNewSettings = image.hasNewSettings
    Object.assign(this.#checkpoints, image.checkpoints)
    return this.#backends
  }

  /**
   * Gives the next table a number above those of PostgreSQL's own, as its first normal start does. Row security and
   * others do not look at tables below. struct TransamVariablesData: the next number, and how many are reserved.
   */
  leaveOwnNumbers(): void {
    const first = this.#first!,
      counter = first.variable((first.exports['TransamVariables'] as WebAssembly.Global).value as number)
    first.setVariable(counter, FIRST_USER_NUMBER)
    first.setVariable(counter + 4, 0)
  }

  get due(): number {
    return Math.min(Infinity, ...[...this.#backends.values()].map(({ due }) => due))
  }

  // -- what its processes need
  // -------------------------------------------------------------------------------------------

  machine(backend: Backend): Machine {
    return {
      disk: this.disk,
      admits: (path, file, size) => {
        const fits = hasRoom(this.disk, DATA, path, file, size)
        if (!fits) this.#machine.onFull?.()
        return fits
      },
      wall: () => this.#machine.wall(),
      passed: () => this.#machine.now() * 1e6,
      random: (into) => this.#machine.random(into),
      print: (text) => this.#machine.print(text),
      env: {
        HOME: '/home/postgres',
        USER: 'postgres',
        LOGNAME: 'postgres',
        PGDATA: DATA,
        LANG: 'en_US.UTF-8',
        TZ: 'UTC',
        PGTZ: 'UTC',
        ICU_DATA: '/pglite/icu',
      },
      // Late by a little, as a real timer is: PostgreSQL compares the time again, to the microsecond.
      setTimer: (which, ms) => {
        if (ms) backend.timers.set(which, this.#machine.now() + ms + 0.01)
        else backend.timers.delete(which)
      },
    }
  }

  kill(_from: Backend, pid: number, signal: number): boolean {
    if (pid === POSTMASTER) {
      // It passes on that the configuration has changed. It has no other process to wake.
      if (signal === SIGNAL.SIGHUP) for (const backend of this.#backends.values()) backend.signals.push(signal)
      this.#hasNewSettings ||= signal === SIGNAL.SIGHUP
      return true
    }
    const target = this.#backends.get(pid)
    if (!target || target.ended !== null) return false
    if (signal !== 0) target.signals.push(signal)
    return true
  }

  requestCheckpoint(): () => boolean {
    const number = ++this.#checkpoints.asked
    return () => this.#checkpoints.written >= number
  }
  readonly #checkpoints = { asked: 0, written: 0 }

  now(): number {
    return this.#machine.now()
  }
}

/** The state of a server of which no process does anything. */
export interface ServerImage {
  program: Program
  postmaster: Image
  disk: DiskImage
  backends: IdleState[]
  memory: MemoryImage
  nextPid: number
  first: number
  hasNewSettings: boolean
  checkpoints: { asked: number; written: number }
}

/** A server that has just started on a new data directory. */
interface NewServer {
  postmaster: Image
  first: Image
  firstPid: number
  nextPid: number
  whole: { memory: MemoryImage; share: ProcessMemory }
  files: Map<string, Uint8Array | null>
}
/** The parts of a state that take room. Several states share the files that did not change between them. */
export function* listImageBuffers({ memory, backends, disk }: ServerImage): Iterable<Uint8Array> {
  for (const { bytes } of memory.parts) yield bytes
  for (const { share } of backends) yield* [...share.own.parts, share.own.stack]
  yield* bytesIn(disk.root)
}
function* bytesIn(folder: Folder): Iterable<Uint8Array> {
  for (const node of folder.children.values()) {
    if (isFolder(node)) yield* bytesIn(node)
    // Others are views of the sandbox's own file, which is there in any case.
    else if (node.bytes.length === node.bytes.buffer.byteLength) yield node.bytes
  }
}

const started = new WeakMap<Program, Map<string, NewServer>>()
/** Labs with other settings than these take their place. */
const MAX_CACHED_SERVERS = 3
/** The time at which new data directories were first used. */
const FIRST_START = Date.UTC(2026, 0, 1)

function startedWith(program: Program): Map<string, NewServer> {
  const known = started.get(program) ?? new Map<string, NewServer>()
  started.set(program, known)
  return known
}

const MAX_WAL_BYTES = 16 * 1024 * 1024

/** The number that the processes have for their postmaster, which is none of them. */
const POSTMASTER = 0

/** FirstNormalObjectId */
const FIRST_USER_NUMBER = 16384

class Started extends Error {}

/** The server could not start: its output says why. */
export class ServerFailure extends Error {
  readonly status: number
  constructor(status: number) {
    super(`PostgreSQL ended with status ${status}`)
    this.status = status
  }
}

/** The segment itself, the header of the one that guards the data directory, and the table of dynamic segments. */
function sharedMemory({ system }: Backend): [number, number][] {
  const words = new Int32Array(system.memory.buffer),
    found: number[] = []
  for (let at = words.indexOf(SEGMENT.magic); at >= 0; at = words.indexOf(SEGMENT.magic, at + 1)) found.push(at * 4)
  const [main, guard] = found as [number, number]
  return [[main, main + words[(main + SEGMENT.size) / 4]!], [guard, guard + 40], ...system.mapped]
}
