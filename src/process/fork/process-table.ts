import { LIMITS } from '../../contract/limits.ts'
import type { ProcessInput } from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'
import type { PyodideProcess } from '../pyodide-process.ts'
import { Pipes } from './pipes.ts'
import { buildNodePath } from '../open-files.ts'
import { RecordLocks, type LockAnswer, type LockRequest } from './record-locks.ts'
import { SharedSockets } from './shared-sockets.ts'
import type { SystemCalls } from './system-calls.ts'

/** One process of a program. */
export interface ProcessEntry {
  pid: number
  parent: ProcessEntry | null
  /** The pid of its group's leader; 0 for the group of the first process. */
  group: number
  /** null until the copy of its parent is made, and after its end. */
  interpreter: PyodideProcess | null
  inputs: ProcessInput[]
  deadline: Ns | null
  /** How it ended, as `wait` reports it; null while it lives. */
  status: number | null
}

export const SIGKILL = 9
/** The connection on which python/faultline/processes/notices.py listens. No real one has this number. */
const NOTICES = -1

const NO_WAL =
  "SQLite's WAL mode needs shared memory, which processes do not have in a lab, so only one of them can open " +
  'this database. Save it with PRAGMA journal_mode=DELETE, or use --concurrency 1'

const encoder = new TextEncoder()

export function notify(member: ProcessEntry, notice: string): void {
  if (member.status === null) member.inputs.push({ kind: 'data', fd: NOTICES, bytes: encoder.encode(notice) })
}

const newMember = (pid: number, parent: ProcessEntry | null): ProcessEntry => ({
  pid,
  parent,
  group: parent?.group ?? 0,
  interpreter: null,
  inputs: [],
  deadline: null,
  status: null,
})

/** What an operating system knows about the processes of one program, and the calls by which they ask for it. */
export class ProcessTable {
  readonly first = newMember(0, null)
  /** In the order of their starts. A process that has ended stays until its parent has waited for it. */
  readonly members = new Set([this.first])
  readonly pipes = new Pipes<ProcessEntry>((member) => notify(member, 'wake'))
  readonly sockets = new SharedSockets(this.first)
  readonly locks = new RecordLocks<ProcessEntry>()
  /** What the program has to be told on its stderr. */
  readonly warnings: string[] = []
  #hasWarned = false
  /** The process that is running. */
  current = this.first
  #forks = 0

  /** Whether there is any state besides that of the first interpreter. */
  get isUsed(): boolean {
    return this.#forks > 0 || this.pipes.made > 0
  }

  /** Returns the pid of a new child, which starts once the caller has parked; 0 if there are too many. */
  fork(callerPid: number): number {
    if ([...this.members].filter(({ status }) => status === null).length > LIMITS.children) return 0
    this.current.pid = callerPid
    const child = newMember(this.first.pid + ++this.#forks, this.current)
    this.members.add(child)
    return child.pid
  }

  /** Signals a process or, if `pid` is negative, a group. Returns false if there is none. */
  kill(pid: number, signal: number): boolean {
    const targets = [...this.members].filter((member) =>
      pid < 0 ? this.#groupOf(member) === -pid : member.pid === pid,
    )
    for (const target of targets) {
      if (signal === SIGKILL && target !== this.first) target.status ??= SIGKILL
      else if (signal !== 0) notify(target, `signal ${signal}`)
    }
    return targets.length > 0
  }

  /** Returns "PID STATUS" of a child that has ended and forgets it; "0 0" if none has; '' if there is no such child. */
  reap(pid: number): string {
    const children = [...this.members].filter((one) => one.parent === this.current && (pid <= 0 || one.pid === pid))
    const ended = children.find(({ status, interpreter }) => status !== null && interpreter === null)
    if (!ended) return children.length > 0 ? '0 0' : ''
    this.members.delete(ended)
    return `${ended.pid} ${ended.status}`
  }

  lock(request: LockRequest): LockAnswer {
    // Until there are children, a checkpoint may be restored, which would not hold the locks.
    if (!this.isUsed) return true
    const { file } = request
    if (!file.name.endsWith('-shm') || !this.locks.isUsedByAnother(this.current, file))
      return this.locks.request(this.current, request)
    // SQLite would wait for ever for the other process's writes to show in its own copy of the memory.
    if (!this.#hasWarned) this.warnings.push(`${buildNodePath(file).replace(/-shm$/, '')}: ${NO_WAL}\n`)
    this.#hasWarned = true
    return 'unavailable'
  }

  /** Returns the group of a process; 0 if there is no such process. */
  groupOf(pid: number): number {
    const member = [...this.members].find((one) => one.pid === pid)
    return member ? this.#groupOf(member) : 0
  }

  #groupOf({ group }: ProcessEntry): number {
    return group || this.first.pid
  }
}

/** Bytes that Python has passed. */
interface PyBytes {
  toJs(): Uint8Array
}

const numbersIn = (text: string): number[] => text.split(' ').filter(Boolean).map(Number)

export const systemCalls = (table: () => ProcessTable): SystemCalls => ({
  host: pythonCalls(table),
  lock: (request) => table().lock(request),
})

const pythonCalls = (table: () => ProcessTable): Readonly<Record<string, unknown>> =>
  Object.freeze({
    limit: LIMITS.children,
    fork: (callerPid: number) => table().fork(callerPid),
    inherit(fds: string, ports: string) {
      const { sockets, current } = table()
      if (current.parent) sockets.inherit(current.parent, current, numbersIn(fds), numbersIn(ports))
    },
    exit(status: number) {
      const { current } = table()
      if (current.parent) current.status ??= status
    },
    kill: (pid: number, signal: number) => table().kill(pid, signal),
    reap: (pid: number) => table().reap(pid),
    group_of: (pid: number) => table().groupOf(pid),
    lead_group() {
      const { current } = table()
      current.group = current.pid
    },
    is_listening: (port: number) => table().sockets.isListening(port),
    make_pipe: () => table().pipes.make(),
    hold: (id: number, writes: boolean, change: number) => table().pipes.hold(table().current, id, writes, change),
    is_readable: (id: number) => table().pipes.isReadable(table().current, id),
    size: (id: number) => table().pipes.size(id),
    read: (id: number, most: number) => table().pipes.read(id, most),
    write: (id: number, bytes: PyBytes) => table().pipes.write(id, bytes.toJs()),
  })
