import { HAS_PGVECTOR, STATEMENT_LENGTH, type DatabaseFact } from '../../contract/database-events.ts'
import { toFileBytes } from '../../contract/files.ts'
import type { DatabaseContents, TableChoice } from '../../contract/table-inspection.ts'
import type {
  Address,
  Clock,
  Process,
  ProcessFactory,
  ProcessInput,
  ProcessOutput,
  ProcessSpec,
  StepResult,
  MeasurableCheckpoint,
} from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'
import { fillEntropy } from '../../process/entropy.ts'
import { unpack } from './archive.ts'
import type { Backend } from './backend.ts'
import { runInitScripts } from './init-scripts.ts'
import { Conversation, type ConversationState } from './statement-events.ts'
import { Disk } from './disk.ts'
import {
  checkNew,
  EntryPointError,
  hostRules,
  readSetup,
  parseCommandSettings,
  buildSetupStatements,
  type Setup,
} from './entry-point.ts'
import { FILES, PGVECTOR_CONTROL, PROGRAM } from './image.ts'
import { compileProgram, type Program } from './program.ts'
import { FULL } from './quota.ts'
import { readTables } from './read-tables.ts'
import { ServerCopy } from './server-copy.ts'
import { loadServer, saveServer, type SavedServer } from './saved-server.ts'
import {
  DATA,
  PostgresServer,
  ServerFailure,
  listImageBuffers,
  type ServerImage,
  type ServerMachine,
} from './server.ts'
import { canSuspend } from './suspend.ts'
import { outOfMemory } from '../../contract/machine-failure.ts'

const PORT = 5432
const NO_SUSPENDING =
  'PostgreSQL needs a browser with promise integration for WebAssembly (JSPI), such as Chrome 137 or later. Or run this lab on your computer: npx faultline host DIR'
/** How many bytes a connection takes before it has to send some of them. */
const BUFFER = 256 * 1024

/** Reads an optional file of the sandbox. */
export type ReadFile = (name: string) => Promise<Uint8Array<ArrayBuffer>>

interface Parts {
  program: Program
  files: Uint8Array
}
/** Read and compiled for the first server. All others use the same. */
const parts = new WeakMap<ReadFile, Promise<Parts>>()

async function readParts(read: ReadFile): Promise<Parts> {
  const [program, files] = await Promise.all([read(PROGRAM), read(FILES)])
  return { program: compileProgram(await WebAssembly.compile(program)), files }
}

/**
 * Makes PostgreSQL servers; the given factory creates all other processes. `onWork` is called between the parts of a
 * start, which can take seconds.
 */
export const withPostgres = (
  factory: ProcessFactory,
  read: ReadFile,
  onWork: () => void = () => {},
): ProcessFactory => ({
  ...factory,
  create: (spec) => (spec.server === 'postgres' ? new PostgresProcess(spec, read, onWork) : factory.create(spec)),
})

interface Client {
  peer: Address
  name: string
  backend: Backend | null
  conversation: Conversation | null
  sent: number
  waited: unknown
}

type Checkpoint = MeasurableCheckpoint & OwnState & { server: ServerImage | null }
type Saved = OwnState & { server: SavedServer | null }

/** The state of the process outside its server, as plain data. */
interface OwnState {
  clients: (Pick<Client, 'peer' | 'name' | 'sent'> & {
    fd: number
    pid: number | undefined
    conversation: ConversationState | null
  })[]
  files: Map<string, Uint8Array>
  entropy: ProcessSpec['entropy']
  room: number | null
  wasFull?: boolean
}

/** A PostgreSQL server behind the process port. Its steps are promises, for which virtual time stands still. */
class PostgresProcess implements Process {
  readonly #spec: ProcessSpec
  readonly #read: ReadFile
  readonly #onWork: () => void
  #entropy: ProcessSpec['entropy']
  readonly #clients = new Map<number, Client>()
  #files = new Map<string, Uint8Array>()
  #server: PostgresServer | null = null
  /** The sandbox's archive of the server's files, once it has been read. */
  #archive: Uint8Array | null = null
  #now: Ns = 0
  #wall = 0
  #outputs: ProcessOutput[] = []
  #log = ''
  /** Whether the log says why the disk is full. Once is enough. */
  #wasFull = false
  #isStepping = false

  constructor(spec: ProcessSpec, read: ReadFile, onWork: () => void) {
    this.#spec = spec
    this.#read = read
    this.#onWork = onWork
    this.#entropy = [...spec.entropy]
  }

  async step(now: Ns, inputs: ProcessInput[], clock?: Clock): Promise<StepResult> {
    this.#isStepping = true
    this.#now = now
    this.#wall = clock?.wall ?? 0
    this.#outputs = []
    for (const input of inputs) await this.#take(input)
    await this.#server?.settle()
    if (this.#server?.memory.wasRefused) throw outOfMemory()
    if (this.#server) await this.#tellWaits()
    this.#endConnections()
    this.#print()
    this.#isStepping = false
    const due = this.#server?.due ?? Infinity
    return {
      outputs: this.#outputs,
      deadline: due === Infinity ? null : Math.ceil(due * 1e6) + 1,
      ticks: 5 * this.#outputs.length,
    }
  }

  async #take(input: ProcessInput): Promise<void> {
    switch (input.kind) {
      case 'file':
        if (input.bytes === null) this.#files.delete(input.path)
        else this.#files.set(input.path, input.bytes)
        return
      case 'start':
        return this.#start().catch((error: unknown) => {
          if (!(error instanceof EntryPointError) && !(error instanceof ServerFailure)) throw error
          if (error instanceof EntryPointError) this.#log += error.message
          this.#exit(1, 'error', 'the server could not start')
        })
      case 'accepted': {
        this.#clients.set(input.fd, {
          peer: input.peer,
          name: input.from ?? input.peer.host,
          backend: null,
          conversation: null,
          sent: 0,
          waited: null,
        })
        return
      }
      case 'data': {
        const { fd, bytes } = input,
          client = this.#clients.get(fd)
        // A health check only connects: it needs no process.
        if (!client) return
        const backend = (client.backend ??= await this.#server!.connect(client.peer, (output) =>
          this.#send(fd, client, output),
        ))
        client.conversation ??= new Conversation(backend.pid, client.name, this.#teller(fd))
        client.conversation.sent(bytes, this.#now / 1e6)
        backend.take(bytes)
        return
      }
      case 'eof':
      case 'reset': {
        const client = this.#clients.get(input.fd)
        if (client?.backend) client.backend.take(null)
        else if (client) this.#close(input.fd)
        return
      }
      case 'drained': {
        const client = this.#clients.get(input.fd)
        if (!client) return
        client.sent = 0
        if (client.backend) client.backend.writable = true
        return
      }
      case 'limit':
        this.#room = input.disk
        this.#limitDisk()
        return
      case 'signal':
        this.#say('received fast shutdown request')
        await this.#server?.stop()
        this.#say('database system is shut down')
        this.#exit(0, 'exit', 'database system is shut down')
        return
    }
  }

  /** How many bytes the server may still write; null: no limit. */
  #room: number | null = null
  #limitDisk(): void {
    const disk = this.#server?.disk
    if (disk) disk.limit = this.#room === null ? Infinity : disk.used + this.#room
  }

  #send(fd: number, client: Client, bytes: Uint8Array): void {
    this.#outputs.push({ kind: 'send', fd, bytes })
    client.conversation?.received(bytes, this.#now / 1e6)
    client.sent += bytes.length
    if (client.sent < BUFFER) return
    client.backend!.writable = false
    this.#outputs.push({ kind: 'drain', fd })
  }

  #teller(fd: number): (fact: DatabaseFact) => void {
    return (fact) => {
      const isOfSession = fact.kind === 'db.connect' || fact.kind === 'db.disconnect'
      this.#outputs.push({ kind: 'database', fact, ...(isOfSession && { fd }) })
    }
  }

  readonly #machine: ServerMachine = {
    now: () => this.#now / 1e6,
    wall: () => this.#wallTime(),
    random: (into) => fillEntropy(this.#entropy, into),
    print: (text) => {
      this.#log += text.replace(/^pglitec: .*\n/gm, '')
    },
    onFull: () => {
      if (!this.#wasFull) this.#outputs.push({ kind: 'problem', code: 'database-full', message: FULL })
      this.#wasFull = true
    },
  }

  #makeDisk(): Disk {
    const disk = new Disk()
    disk.now = () => this.#wallTime()
    return disk
  }

  async #start(): Promise<void> {
    if (!canSuspend()) throw new EntryPointError(`${NO_SUSPENDING}\n`)
    const { program, files } = await this.#parts(),
      { env, argv } = this.#spec
    const disk = this.#makeDisk(),
      left = this.#left()
    this.#archive = files
    unpack(files, disk)
    if (!(HAS_PGVECTOR in env)) disk.remove(PGVECTOR_CONTROL, 'file')
    const setup = readSetup(env, (path) => this.#text(path))
    if (left) {
      disk.clear(DATA)
      for (const [path, bytes] of left) disk.put(`${DATA}/${path}`, bytes)
      this.#log += '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n'
    } else {
      checkNew(setup)
    }
    const server = new PostgresServer(program, disk, this.#machine)
    this.#server = server
    this.#onWork()
    if (left) await server.start(parseCommandSettings(argv))
    else {
      await server.startNew(parseCommandSettings(argv), hostRules(setup), buildSetupStatements(setup))
      this.#onWork()
      await this.#runInitScripts(server, setup)
      this.#log += '\nPostgreSQL init process complete; ready for start up.\n\n'
    }
    this.#say('starting PostgreSQL 19.0 on wasm32-unknown-emscripten, 32-bit')
    this.#say(`listening on IPv4 address "0.0.0.0", port ${this.#port}`)
    this.#say('database system is ready to accept connections')
    this.#limitDisk()
    this.#outputs.push({ kind: 'listen', port: this.#port })
  }

  /** The data directory of an earlier process, if it was on a volume, or in this same container. */
  #left(): Map<string, Uint8Array | null> | null {
    const { disk, left, volumes = [], env } = this.#spec
    const data = env['PGDATA'] || '/var/lib/postgresql/data'
    const isOnVolume = volumes.some(
      ({ target }) =>
        data === target ||
        data.startsWith(`${target}/`) ||
        (!env['PGDATA'] && target.startsWith('/var/lib/postgresql')),
    )
    return left !== undefined || isOnVolume ? ((disk as Map<string, Uint8Array | null> | undefined) ?? null) : null
  }

  get #port(): number {
    return Number(parseCommandSettings(this.#spec.argv)['port'] ?? this.#spec.env['PGPORT']) || PORT
  }
  #wallTime(): number {
    return this.#spec.epoch + this.#wall + this.#now / 1e6
  }

  /** Writes a line as the server's first process does. */
  #say(text: string): void {
    this.#log += `${new Date(Math.floor(this.#wallTime())).toISOString().replace('T', ' ').replace('Z', ' UTC')} [1] LOG:  ${text}\n`
  }

  #runInitScripts(server: PostgresServer, setup: Setup): Promise<void> {
    return runInitScripts(server, setup, {
      files: new Map([
        ...Object.entries(this.#spec.files).map(([path, content]) => [path, toFileBytes(content)] as const),
        ...this.#files,
      ]),
      env: this.#spec.env,
      log: (text) => {
        this.#log += text
      },
      warn: (message) => {
        this.#outputs.push({ kind: 'problem', code: 'init-script', message })
      },
      onWork: () => this.#onWork(),
    })
  }

  #parts(): Promise<Parts> {
    const known = parts.get(this.#read)
    if (known) return known
    const made = readParts(this.#read)
    parts.set(this.#read, made)
    made.catch(() => parts.delete(this.#read))
    return made
  }

  #text(path: string): string | null {
    const bytes = this.#files.get(path)
    return bytes ? new TextDecoder().decode(bytes) : null
  }

  /** Closes the connections whose processes have ended. */
  #endConnections(): void {
    for (const [fd, { backend }] of this.#clients) {
      if (backend && backend.ended !== null) this.#close(fd)
    }
  }

  /** Tells of statements that have begun to wait for a lock. */
  async #tellWaits(): Promise<void> {
    for (const client of this.#clients.values()) {
      const wait = client.backend?.waits ?? null
      if (wait === client.waited) continue
      client.waited = wait
      if (!wait?.lock) continue
      const [pids = ''] = await this.#server!.ask(
        `SELECT array_to_string(pg_blocking_pids(${client.backend!.pid}), ' ')`,
      )
      const fact = {
        session: client.backend!.pid,
        client: client.name,
        text: client.conversation!.current.slice(0, STATEMENT_LENGTH),
        lock: wait.lock,
        blockedBy: pids.split(' ').filter(Boolean).map(Number),
      }
      this.#outputs.push({ kind: 'database', fact: { kind: 'db.wait', ...fact } })
    }
  }

  #close(fd: number): void {
    this.#clients.get(fd)?.conversation?.over()
    this.#clients.delete(fd)
    this.#outputs.push({ kind: 'close', fd })
  }

  #print(): void {
    if (this.#log !== '') this.#outputs.push({ kind: 'stderr', text: this.#log })
    this.#log = ''
  }

  #exit(code: number, cause: 'exit' | 'error', detail: string): void {
    this.#print()
    this.#outputs.push({ kind: 'exit', code, cause, detail })
  }

  /** Even a SELECT changes a server (hint bits, statistics, process ids), so a copy is read. */
  inspect(table: TableChoice): Promise<DatabaseContents> {
    const image = this.#server!.sharedImage()
    return ServerCopy.of(image, this.#now / 1e6, this.#wallTime(), (copy) => readTables(copy, table))
  }

  /** While a statement runs or waits, there is none. */
  hasCheckpoint(): boolean {
    return this.#server?.isIdle ?? true
  }

  checkpoint(): Checkpoint | null {
    const server = this.#server?.image() ?? null
    if (this.#server && !server) return null
    return { server, parts: () => (server ? listImageBuffers(server) : []), ...this.#ownState() }
  }

  canSave(): boolean {
    return this.hasCheckpoint()
  }

  save(): Saved {
    return { server: this.#server && saveServer(this.#server.image(true)!, this.#archive!), ...this.#ownState() }
  }

  async load(saved: unknown): Promise<void> {
    const { server, ...own } = saved as Saved
    const { program, files } = await this.#parts()
    this.#archive = files
    this.restore({ ...own, server: server && loadServer(server, program, files) })
  }

  #ownState(): OwnState {
    return {
      clients: [...this.#clients].map(([fd, { peer, name, sent, backend, conversation }]) => ({
        fd,
        peer,
        name,
        sent,
        pid: backend?.pid,
        conversation: conversation?.state ?? null,
      })),
      files: new Map(this.#files),
      entropy: [...this.#entropy],
      room: this.#room,
      wasFull: this.#wasFull,
    }
  }

  restore(checkpoint: unknown): void {
    const { server, clients, files, entropy, room, wasFull = false } = checkpoint as Checkpoint
    if (server) this.#server ??= new PostgresServer(server.program, this.#makeDisk(), this.#machine)
    else this.#dropServer()
    const backends = server ? this.#server!.restore(server) : null
    this.#clients.clear()
    for (const { fd, pid, conversation: said, ...saved } of clients) {
      const backend = pid === undefined ? null : backends!.get(pid)!,
        client: Client = {
          ...saved,
          backend,
          conversation: said && Conversation.from(said, this.#teller(fd)),
          waited: null,
        }
      if (backend) backend.onOutput = (output) => this.#send(fd, client, output)
      this.#clients.set(fd, client)
    }
    this.#files = new Map(files)
    this.#entropy = [...entropy]
    this.#room = room
    this.#wasFull = wasFull
    this.#log = ''
  }

  /** The data directory as it is: after SIGKILL, the next start recovers it from the write-ahead log. */
  disk(): unknown {
    return this.#server ? this.#server.disk.list(DATA) : this.#spec.disk
  }
  /** The next process in the same container finds what `disk` has. */
  leave(): unknown {
    return true
  }
  kill(): void {
    this.#dropServer()
  }

  /** [J11] A client's backend refers to the server's memory too. */
  #dropServer(): void {
    if (!this.#isStepping && this.#server?.isIdle) this.#server.memory.recycle()
    this.#server?.abandon()
    this.#server = null
    this.#clients.clear()
  }
}
