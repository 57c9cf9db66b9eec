import type { AlertFact, AlertState } from '../contract/alerts.ts'
import type { BrokerFault } from '../contract/faults-broker.ts'
import type { BusFact } from '../contract/bus.ts'
import { toFileBytes, tryDecodeUtf8, selectTextFiles, type Files } from '../contract/files.ts'
import type { FunctionFact } from '../contract/functions.ts'
import type { Inference } from '../contract/inference.ts'
import type { ModelFact } from '../contract/model-events.ts'
import type { Address, EnvironmentStart, ProcessOutput, Work } from '../contract/process.ts'
import { MS, msToNs, type Ns } from '../lib/time.ts'
import { push, remove } from '../lib/priority-queue.ts'
import { nextFloat, nextUint32 } from '../lib/random.ts'
import type { Link, ServerState, Outgoing } from './server-state.ts'
import type { ServerExit } from './server.ts'
import type { BrokerIo } from './message-broker.ts'

/** How many bytes a connection accepts before the server has to wait: the size of the kernel's buffer. */
const FULL_BYTES = 64 * 1024

/** A server's access to the outside during one step. */
export class ProcessIo implements BrokerIo {
  readonly outputs: ProcessOutput[] = []
  readonly now: Ns
  readonly wall: number
  readonly inference: Inference | null
  readonly lua: WebAssembly.Module | null
  ended = false
  #memory: ServerState<unknown>
  #files: Readonly<Files>

  constructor(
    memory: ServerState<unknown>,
    now: Ns,
    epoch: number,
    files: Readonly<Files>,
    inference: Inference | null = null,
    lua: WebAssembly.Module | null = null,
  ) {
    this.#memory = memory
    this.#files = files
    this.inference = inference
    this.lua = lua
    this.now = now
    this.wall = epoch + Math.floor(now / MS)
  }

  listen(port: number, own?: 'own'): void {
    this.outputs.push({ kind: 'listen', port, ...(own ? { loopback: true } : {}) })
  }
  peer(fd: number): string {
    return this.#memory.links.get(fd)?.peer ?? ''
  }
  addressOf(fd: number): Address {
    return this.#memory.links.get(fd)?.address ?? { host: '', port: 0 }
  }
  portOf(fd: number): number {
    return this.#memory.links.get(fd)?.port ?? 0
  }
  isOpen(fd: number): boolean {
    return this.#memory.links.get(fd)?.open ?? false
  }
  backlog(fd: number): number {
    return this.#memory.links.get(fd)?.sent ?? 0
  }
  full(fd: number): boolean {
    return this.#memory.links.get(fd)?.draining ?? false
  }
  pause(fd: number): void {
    this.#ifOpen(fd, () => this.outputs.push({ kind: 'pause', fd }))
  }
  resume(fd: number): void {
    this.#ifOpen(fd, () => this.outputs.push({ kind: 'resume', fd }))
  }

  send(fd: number, bytes: Uint8Array, work?: Work): void {
    this.#ifOpen(fd, (link) => this.#out(link, { kind: 'send', fd, bytes, ...(work && { work }) }))
  }

  close(fd: number): void {
    this.#leave(fd, 'close')
  }
  abort(fd: number): void {
    this.#leave(fd, 'abort')
  }

  lookUp(host: string): number {
    const id = this.#memory.nextFd
    this.#memory.nextFd += 2
    this.outputs.push({ kind: 'resolve', id, name: host })
    return id
  }

  connect(host: string, port: number, work?: Work): number {
    const fd = this.lookUp(host)
    this.#memory.links.set(fd, {
      port,
      peer: host,
      open: true,
      sent: 0,
      draining: false,
      lastAt: 0,
      ...(work && { work }),
    })
    return fd
  }

  /** Connects to a host once its address is known. Returns false if the host has none. */
  dial(fd: number, address: string | undefined): boolean {
    const link = this.#memory.links.get(fd)
    if (link === undefined) return true
    if (address !== undefined)
      this.outputs.push({ kind: 'connect', fd, host: address, port: link.port, ...(link.work && { work: link.work }) })
    else this.forget(fd)
    return address !== undefined
  }

  at(t: Ns, what: unknown): number {
    return this.#schedule(t, { inner: what })
  }
  cancel(timer: number): void {
    remove(this.#memory.timers, timer)
  }

  dice(): number {
    return nextFloat(this.#memory.dice)
  }
  random(bytes: number): Uint8Array {
    return Uint8Array.from({ length: bytes }, () => nextUint32(this.#memory.dice) & 0xff)
  }

  emit(fact: BusFact, fd?: number): void {
    this.outputs.push({ kind: 'bus', fact, ...(fd === undefined ? {} : { fd }) })
  }
  texts(): Record<string, string> {
    const mounted = [...this.#memory.files].flatMap(([path, bytes]): [string, string][] => {
      const text = tryDecodeUtf8(bytes)
      return text === null ? [] : [[path, text]]
    })
    return { ...selectTextFiles(this.#files), ...Object.fromEntries(mounted) }
  }

  paths(): string[] {
    return [...new Set([...Object.keys(this.#files), ...this.#memory.files.keys()])]
  }
  bytesAt(path: string): Uint8Array | null {
    return this.#memory.files.get(path) ?? (Object.hasOwn(this.#files, path) ? toFileBytes(this.#files[path]!) : null)
  }

  alert(state: AlertState, fact: AlertFact): void {
    this.outputs.push({ kind: 'alert', state, fact })
  }
  invocation(fact: FunctionFact): void {
    this.outputs.push({ kind: 'function', fact })
  }
  predicted(fact: ModelFact, fd: number): void {
    this.outputs.push({ kind: 'model', fact, work: { fd, at: this.now } })
  }
  startEnvironment(name: string, start: EnvironmentStart): void {
    this.outputs.push({ kind: 'environment', name, act: 'start', start })
  }
  tellEnvironment(name: string, act: 'freeze' | 'thaw' | 'end'): void {
    this.outputs.push({ kind: 'environment', name, act })
  }
  logOf(name: string, line: string): void {
    this.outputs.push({ kind: 'print', name, text: `${line}\n` })
  }
  log(line: string, work?: Work): void {
    this.outputs.push({ kind: 'stdout', text: `${line}\n`, ...(work && { work }) })
  }
  recorded(text: string): void {
    this.outputs.push({ kind: 'samples', text })
  }
  problem(code: string, message: string): void {
    this.outputs.push({ kind: 'problem', code, message })
  }

  faults<T extends BrokerFault['type']>(type: T): { id: string; spec: Extract<BrokerFault, { type: T }> }[] {
    return this.#memory.faults.filter(
      (fault): fault is { id: string; spec: Extract<BrokerFault, { type: T }> } => fault.spec.type === type,
    )
  }

  strikes(
    { id, spec }: { id: string; spec: { percentage?: number | undefined } },
    effect: string,
    fd?: number,
  ): boolean {
    const struck = nextFloat(this.#memory.faultDice) * 100 < (spec.percentage ?? 100)
    if (struck) this.hit(id, effect, fd)
    return struck
  }

  hit(id: string, effect: string, fd?: number): void {
    this.outputs.push({ kind: 'hit', id, effect, ...(fd === undefined ? {} : { fd }) })
  }

  /** Sends output that a slow broker has delayed. */
  sendNow(out: Outgoing): void {
    this.outputs.push(out)
  }

  /** Forgets a connection that has ended. Nothing more is sent on it. */
  forget(fd: number): void {
    this.#memory.links.delete(fd)
  }

  /** The connection takes bytes again. Returns true if it had been full. */
  relieved(fd: number): boolean {
    const link = this.#memory.links.get(fd)
    if (!link) return false
    link.sent = 0
    const was = link.draining
    link.draining = false
    return was
  }

  exit(code: number, detail: string): void {
    this.ended = true
    this.outputs.push({ kind: 'exit', code, cause: code === 0 ? 'exit' : 'error', detail })
  }

  end(exit: ServerExit): void {
    if (exit.message !== '') this.outputs.push({ kind: 'stderr', text: `${exit.message}\n` })
    this.exit(exit.code, exit.message)
  }

  #ifOpen(fd: number, act: (link: Link) => void): void {
    const link = this.#memory.links.get(fd)
    if (link?.open) act(link)
  }

  #leave(fd: number, kind: 'close' | 'abort'): void {
    this.#ifOpen(fd, (link) => {
      this.#out(link, { kind, fd })
      this.#memory.links.delete(fd)
    })
  }

  #out(link: Link, out: Outgoing): void {
    const delay = this.faults('slow_broker').reduce((sum, { spec }) => sum + msToNs(spec.delay), 0)
    if (delay > 0) for (const { id } of this.faults('slow_broker')) this.hit(id, 'slowed down')
    const t = Math.max(this.now + delay, link.lastAt)
    if (t > this.now) {
      link.lastAt = t
      this.#schedule(t, { out })
    } else this.outputs.push(out)
    if (out.kind !== 'send') return
    link.sent += out.bytes.length
    if (link.sent < FULL_BYTES || link.draining) return
    link.draining = true
    this.outputs.push({ kind: 'drain', fd: out.fd })
  }

  #schedule(t: Ns, what: ServerState<unknown>['timers'][number]['what']): number {
    const seq = this.#memory.nextTimer++
    push(this.#memory.timers, { t, seq, what })
    return seq
  }
}
