import type {
  Clock,
  FileViews,
  Process,
  ProcessInput,
  ProcessOutput,
  ProcessSpec,
  StepResult,
  MeasurableCheckpoint,
} from '../../contract/process.ts'
import { SIGNALS } from '../../contract/signals.ts'
import { seedStream } from '../../lib/random.ts'
import { nsToMs, type Ns } from '../../lib/time.ts'
import { Disk } from '../../shell/system/disk.ts'
import type { Event, Launch, Request } from '../../shell/system/messages.ts'
import type { PersistedFiles } from '../filesystem.ts'
import { isMounted, toPersistedFiles, buildListing, viewListing, type Listing } from './file-sync.ts'
import { Program, type ProgramCheckpoint } from './program.ts'
import { Session, type SessionState } from './session.ts'
import { isNetworkOutput, SocketTable, type SocketTableState } from './socket-table.ts'
import { limitationText } from '../../shell/system/errors.ts'
import { isSetting, type Setting } from '../settings.ts'

/** The names of the sessions: the service's own command, and the health check that is running. */
const [MAIN, CHECK] = ['main', 'check']
/** How much of a health check's output is kept, from its end. */
const CHECK_OUTPUT = 1000

type Exit = Extract<ProcessOutput, { kind: 'exit' }>

interface OwnState {
  /** How many programs and checks have started. */
  started: number
  /** The latest of these inputs, which each new program gets before it starts. */
  settings: Partial<Record<Setting['kind'], ProcessInput>>
  /** The end of the last program, which explains the container's end if the codes are the same. */
  lastExit: Exit | null
  /** `lacks`: what a lab could not do for it. */
  check: { deadline: Ns; output: string; lacks?: string } | null
}

interface Snapshot extends OwnState {
  entries: Listing
  version: number
  sockets: SocketTableState
  sessions: [string, SessionState][]
  programs: ProgramCheckpoint[]
}

/**
 * [P30] A container with more than one process: a shell and what it starts, or a program and its health check. Shells
 * and utilities run here, and each Python program in an interpreter of its own, which `create` makes.
 */
export class ContainerProcess implements Process {
  readonly #spec: ProcessSpec
  readonly #create: (spec: ProcessSpec) => Process | Promise<Process>
  readonly #disk: Disk
  readonly #sockets = new SocketTable()
  #sessions = new Map<string, Session>()
  #programs: Program[] = []
  #own: OwnState = { started: 0, settings: {}, lastExit: null, check: null }
  #outputs: ProcessOutput[] = []
  #now: Ns = 0
  #isOver = false

  constructor(spec: ProcessSpec, create: (spec: ProcessSpec) => Process | Promise<Process>) {
    this.#spec = spec
    this.#create = create
    const { files, epoch, volumes = [], cwd, left = [] } = spec
    const readOnly = volumes.filter((mount) => mount.readOnly).map(({ target }) => target)
    this.#disk = new Disk(files, epoch, readOnly)
    for (const folder of [cwd, ...volumes.filter(({ file }) => !file).map(({ target }) => target)])
      this.#disk.place(folder, this.#disk.folder())
    for (const [path, entry] of buildListing(left as PersistedFiles)) this.#disk.place(path, entry)
  }

  async step(now: Ns, inputs: ProcessInput[], clock?: Clock): Promise<StepResult> {
    this.#now = now
    this.#disk.now = this.#spec.epoch + nsToMs(now) + (clock?.wall ?? 0)
    if (this.#own.check && this.#own.check.deadline <= now) this.#endCheck()
    for (const input of inputs) this.#take(input)
    const stepped = new Set<Program>()
    const work = { ticks: 0, chargedTicks: 0 }
    while (!this.#isOver) {
      const due = [...this.#sessions].find(([, { events, deadline }]) => events.length > 0 || deadline <= now)
      // A program that wants to go on at this instant lets the kernel's other events come first.
      const program = this.#programs.find(
        (one) => one.state.inbox.length > 0 || (one.state.deadline <= now && !stepped.has(one)),
      )
      if (due) this.#advance(...due)
      else if (!program) break
      else {
        stepped.add(program)
        const { ticks = 0, chargedTicks = 0 } = await this.#run(program, clock)
        work.ticks += ticks
        work.chargedTicks += chargedTicks
      }
    }
    const waiting = [...this.#sessions.values(), ...this.#programs.map(({ state }) => state), this.#own.check]
    const deadline = Math.min(...waiting.map((one) => one?.deadline ?? Infinity))
    return {
      outputs: this.#outputs.splice(0),
      deadline: this.#isOver || deadline === Infinity ? null : deadline,
      ...work,
    }
  }

  #take(input: ProcessInput): void {
    const { argv, hasInit } = this.#spec
    if (input.kind === 'start') this.#open(MAIN, hasInit ? ['docker-init', '--', ...argv] : argv)
    else if (input.kind === 'signal') this.#sessions.get(MAIN)?.events.push(input)
    else if (input.kind === 'file') this.#disk.place(input.path, input.bytes && this.#disk.file(input.bytes))
    else if (input.kind === 'check') {
      this.#endCheck()
      this.#own.check = { deadline: this.#now + input.timeout, output: '' }
      this.#open(CHECK, input.argv)
    } else if (isSetting(input)) {
      this.#own.settings = { ...this.#own.settings, [input.kind]: input }
      for (const program of this.#programs) program.give(input)
    } else if (input.kind === 'eval') {
      const program = this.#programs.findLast(({ state }) => state.session === MAIN)
      if (program) program.give(input)
      else
        this.#outputs.push({
          kind: 'eval',
          id: input.id,
          outcome: 'error',
          text: 'no Python program is running in this service',
        })
    } else if ('fd' in input || input.kind === 'resolved') {
      const [owner, own] = this.#sockets.incoming(input) ?? []
      if (own) this.#sessions.get(owner!)?.events.push(own as Event)
      if (own) this.#programs.find((program) => program.owner === owner)?.give(own)
      else if (input.kind === 'accepted') this.#outputs.push({ kind: 'abort', fd: input.fd })
    }
  }

  /** The first program has the container's own random numbers, as it would without a shell around it. */
  #entropy(name: string): ProcessSpec['entropy'] {
    const { entropy } = this.#spec
    return name === 'program 1' ? entropy : seedStream(entropy[0], `${entropy.join()} ${name}`)
  }

  #open(name: string, argv: string[]): void {
    const { env, cwd, hostname, shellImage = 'debian' } = this.#spec
    const startedAt = this.#now
    const [epoch, entropy] = [this.#disk.now - nsToMs(startedAt), this.#entropy(`${name} ${startedAt}`)]
    const boot = { argv, env, cwd, hostname, image: shellImage, isInit: name === MAIN, epoch, startedAt, entropy }
    this.#sessions.set(name, new Session({ boot, journal: [], events: [] }))
  }

  /** Brings the disk up to date. Only `everything` also finds changes of folders and times. */
  #flush(everything: boolean, except?: Program): void {
    for (const program of this.#programs) {
      const { since } = program.state
      if (program !== except && (since === 'wrote' || (since === 'ran' && everything)))
        program.flush(this.#disk, this.#spec.volumes)
    }
  }

  #advance(name: string, session: Session): void {
    this.#flush(session.events.length === 0 || session.events.some(({ kind }) => kind !== 'output'))
    const requests = session.advance(this.#now, this.#disk)
    for (const path of this.#disk.changed) {
      const entry = this.#disk.entries.get(path)
      if (isMounted(path, this.#spec.volumes) && (entry?.kind ?? 'file') === 'file')
        this.#outputs.push({ kind: 'file', path, bytes: entry?.kind === 'file' ? entry.bytes : null })
    }
    this.#disk.changed.clear()
    for (const request of requests) this.#grant(name, request)
  }

  #grant(session: string, request: Request): void {
    if (request.kind === 'launch') this.#launch(session, request.pid, request.launch)
    else if (request.kind === 'signal') {
      const program = this.#programs.find(({ state }) => state.session === session && state.pid === request.pid)
      if (request.signal !== 'SIGKILL') program?.give({ kind: 'signal', signal: request.signal })
      else if (program) this.#end(program, 128 + SIGNALS.SIGKILL)
    } else if (request.kind === 'problem') {
      const { code, place } = request
      const message = limitationText(request)
      if (session === CHECK) this.#own.check!.lacks ??= message
      else
        this.#outputs.push({
          kind: 'problem',
          code,
          message,
          ...(place?.file ? { file: place.file, line: place.line } : {}),
        })
    } else if (request.kind !== 'exit') this.#emit(session, session, request)
    else if (session === MAIN) this.#exit(request.code, request.limit)
    else {
      const { output, lacks } = this.#own.check!
      this.#outputs.push({
        kind: 'checked',
        code: request.code,
        output: (request.limit ?? output).trim(),
        ...(lacks ? { lacks } : {}),
      })
      this.#endCheck()
    }
  }

  /** Passes an output of a shell or a program on to the kernel. What a health check prints is not in the log. */
  #emit(session: string, owner: string, output: ProcessOutput): void {
    const { check } = this.#own
    const passed = isNetworkOutput(output) ? this.#sockets.outgoing(owner, output) : output
    if (session === MAIN || isNetworkOutput(output) || output.kind === 'file')
      this.#outputs.push(...(passed ? [passed] : []))
    else if (output.kind === 'stdout' || output.kind === 'stderr')
      check!.output = (check!.output + output.text).slice(-CHECK_OUTPUT)
  }

  #launch(session: string, pid: number, { argv, env, cwd, stdin, routes }: Launch): void {
    const id = ++this.#own.started
    const left = toPersistedFiles(this.#disk.entries, this.#spec.volumes)
    const listing = new Map(left.map(([path]) => [path, this.#disk.entries.get(path)!]))
    const own = { argv, env, cwd, left, stdin, entropy: this.#entropy(`program ${id}`), hasInit: pid !== 1 }
    const inbox: ProcessInput[] = [...Object.values(this.#own.settings), { kind: 'start' }]
    this.#programs.push(
      new Program({ id, session, pid, routes, own, inbox, deadline: Infinity, listing, version: -1, since: 'nothing' }),
    )
  }

  /** Runs one step of a program, and returns its processor time. */
  async #run(program: Program, clock: Clock | undefined): Promise<Pick<StepResult, 'ticks' | 'chargedTicks'>> {
    this.#flush(false, program)
    program.refresh(this.#disk)
    const { outputs, ticks, chargedTicks } = await program.step(this.#now, clock, (own) =>
      this.#create({ ...this.#spec, files: {}, sharesFiles: true, ...own }),
    )
    const { session, pid, routes } = program.state
    for (const output of this.#isOver ? [] : outputs) {
      if (output.kind === 'exit') {
        if (session === MAIN) this.#own.lastExit = output
        this.#end(program, output.code)
        break
      }
      if (output.kind === 'file') {
        this.#disk.place(output.path, output.bytes && this.#disk.file(output.bytes))
        program.knows(output.path, this.#disk)
      }
      if (output.kind === 'stdout' || output.kind === 'stderr') {
        const route = routes[output.kind]
        if (route === null)
          this.#sessions.get(session)!.events.push({ kind: 'output', pid, stream: output.kind, text: output.text })
        else if (route !== 'null') this.#emit(session, program.owner, { ...output, kind: route })
        // A script that hides a program's errors expects them, as in a loop that waits for a database.
      } else if (output.kind !== 'problem' || output.code !== 'exception' || routes.stderr !== 'null')
        this.#emit(session, program.owner, output)
    }
    return { ticks, chargedTicks }
  }

  #end(program: Program, code: number): void {
    const { session, pid } = program.state
    program.flush(this.#disk, this.#spec.volumes)
    program.kill()
    this.#programs = this.#programs.filter((one) => one !== program)
    this.#outputs.push(...this.#sockets.release(program.owner))
    this.#sessions.get(session)?.events.push({ kind: 'ended', pid, code })
  }

  #endCheck(): void {
    for (const program of this.#programs.filter(({ state }) => state.session === CHECK)) this.#end(program, 137)
    this.#outputs.push(...this.#sockets.release(CHECK))
    this.#sessions.delete(CHECK)
    this.#own.check = null
  }

  /** When process 1 ends, all other processes of a container are killed. */
  #exit(code: number, limit: string | undefined): void {
    const { lastExit } = this.#own
    this.#isOver = true
    if (limit === undefined)
      this.#outputs.push(lastExit?.code === code ? lastExit : { kind: 'exit', code, cause: 'exit', detail: '' })
    else
      this.#outputs.push(
        { kind: 'problem', code: 'stuck', message: limit },
        { kind: 'exit', code, cause: 'limit', detail: limit },
      )
  }

  hasCheckpoint(): boolean {
    return this.#programs.every((program) => program.hasCheckpoint())
  }

  checkpoint(earlier?: unknown): (Snapshot & MeasurableCheckpoint) | null {
    if (!this.hasCheckpoint()) return null
    const before = (earlier as Snapshot | undefined)?.programs
    const programs = this.#programs.map((program) =>
      program.checkpoint(before?.find(({ state }) => state.id === program.state.id)),
    )
    const snapshot = this.#snapshot(programs)
    return { ...snapshot, parts: () => partsOf(snapshot) }
  }

  #snapshot(programs: ProgramCheckpoint[]): Snapshot {
    return {
      ...structuredClone(this.#own),
      entries: new Map(this.#disk.entries),
      version: this.#disk.version,
      sockets: structuredClone(this.#sockets.state),
      sessions: [...this.#sessions].map(([name, session]) => [name, session.state]),
      programs,
    }
  }

  restore(checkpoint: unknown): void {
    const { entries, version, sockets, sessions, programs, started, settings, lastExit, check } = checkpoint as Snapshot
    this.#own = structuredClone({ started, settings, lastExit, check })
    this.#disk.reset(entries, version)
    this.#sockets.state = structuredClone(sockets)
    this.#sessions = new Map(sessions.map(([name, state]) => [name, Session.at(state, this.#sessions.get(name))]))
    const before = this.#programs
    this.#programs = programs.map(
      ({ state }) => before.find((one) => one.state.own === state.own) ?? new Program(state),
    )
    for (const program of before) if (!this.#programs.includes(program)) program.kill()
    for (const [i, program] of this.#programs.entries()) program.restore(programs[i]!)
    this.#isOver = false
  }

  canSave(): boolean {
    return this.#programs.every((program) => program.canSave())
  }

  save(): Snapshot {
    return this.#snapshot(this.#programs.map((program) => program.save()))
  }

  load(saved: unknown): void {
    this.restore(saved)
  }

  leave(): PersistedFiles {
    this.#flush(true)
    return toPersistedFiles(this.#disk.entries, this.#spec.volumes).filter(
      ([path]) => !isMounted(path, this.#spec.volumes),
    )
  }

  /** At most one program is ahead of the disk, because it is flushed before anything else runs. */
  files(): FileViews {
    return this.#programs.find(({ state }) => state.since === 'wrote')?.viewFiles() ?? viewListing(this.#disk.entries)
  }

  kill(): void {
    this.#isOver = true
    for (const program of this.#programs.splice(0)) program.kill()
  }
}

function* partsOf({ entries, programs }: Snapshot): Iterable<ArrayBufferView> {
  for (const entry of entries.values()) if (entry.kind === 'file') yield entry.bytes
  for (const { image, isSaved } of programs) if (!isSaved) yield* (image as MeasurableCheckpoint).parts()
}
