import { concatOrReuse } from '../lib/bytes.ts'
import type { ProcessInput, ProcessOutput, StepResult, Work } from '../contract/process.ts'
import { onCommandEnd, throttledTime } from './cluster/containers.ts'
import { onHit } from './faults/broker.ts'
import { toProcessTime, toVirtualTime, wallClock } from './faults/clock-skew.ts'
import { isHung } from './faults/hang.ts'
import { stepCost } from './faults/slow-cpu.ts'
import { fireFileTriggers, fireStepTriggers } from './faults/fault-triggers.ts'
import { otherSide } from './net/connection-state.ts'
import { callerSends } from './net/grpc-tap.ts'
import { onTripSent } from './net/round-trips.ts'
import { askDrained, resume, send, sendFin } from './net/tcp-transmission.ts'
import { abort, close, dial, ephemeralPort } from './net/tcp-connection.ts'
import { setTimers } from './net/tcp-timers.ts'
import { isAddress, isLoopback, queryResolver } from './net/dns.ts'
import { formatCloudLog, computingTime, onEnvironment, logFunctionEvent } from './function-environments.ts'
import { resolveWork } from './resolve-work.ts'
import { toAside, noteSend, noteAbandonedWork, workSentAt } from './work-attribution.ts'
import { onChecked } from './healthcheck.ts'
import { enqueueInput, queueStep } from './inbox.ts'
import { emit, processAt, schedule, getProcessService, type Kernel } from './kernel.ts'
import { crash, exit } from './lifecycle.ts'
import { onFile } from './volumes.ts'
import type { ProcessState } from './state.ts'
import { warnLoopbackOnly } from './loopback-only.ts'
import { write } from './output-rate-limit.ts'
import { onFallibleCall } from './faults/call-errors.ts'
import { onSwitched, runsPython } from './faults/thread-switches.ts'
import { rethrowMachineFailure } from '../contract/machine-failure.ts'

/** Runs a process: passes all inputs of this instant in one call, then applies its outputs in order (SPEC T1). */
export function stepProcess(k: Kernel, p: number): void | Promise<void> {
  const process = processAt(k, p)
  const handle = k.handles[p]
  process.stepQueued = false
  if (process.phase !== 'running' || !handle) return
  // A fault that is triggered by this step may have ended or stopped the process.
  if (isWithheld(k, p) || (fireStepTriggers(k, p) && (processAt(k, p).phase !== 'running' || isWithheld(k, p)))) {
    process.owed = true
    return
  }
  process.owed = false
  const inputs = process.inbox
  if (k.observer && runsPython(k, p)) inputs.unshift({ kind: 'observe' })
  process.inbox = []
  process.wake = null
  k.state.lastStepped = process.name
  const { generation } = process
  const done = (result: StepResult): void => {
    if (process.phase === 'running' && process.generation === generation && !k.state.ended) settle(k, p, result)
  }
  const threw = (error: unknown): void => {
    rethrowMachineFailure(error)
    if (process.phase === 'running' && !k.state.ended)
      exit(k, p, 1, 'error', `the interpreter failed: ${String(error)}`)
  }
  let result: StepResult | Promise<StepResult>
  try {
    result = handle.step(toProcessTime(process.clock, k.state.now), inputs, wallClock(k, process))
  } catch (error) {
    threw(error)
    return
  }
  if (result instanceof Promise) return result.then(done, threw)
  done(result)
}

/** The processor is still busy with the previous step or the start, or the process is stopped. */
const isWithheld = (k: Kernel, p: number): boolean => processAt(k, p).busyUntil !== null || isHung(k, p)

/**
 * Applies a step's outputs at once, or later if a fault slows the processor down (SPEC F21) or the process is an
 * environment of a function (SPEC Q1).
 */
function settle(k: Kernel, p: number, result: StepResult): void {
  const process = processAt(k, p)
  const cost = stepCost(k, p, result) + computingTime(k, process, result) + throttledTime(process, result)
  // [G40] Most of an observed program's processor time is the observer's.
  if (cost === 0 || k.observer) {
    finish(k, p, result)
    return
  }
  process.busyUntil = k.state.now + cost
  schedule(k, process.busyUntil, { kind: 'finish', p, generation: process.generation, result })
}

/** Finishes a slow step, unless its process was stopped in the middle of it. */
export function finishSlow(k: Kernel, p: number, result: StepResult): void {
  const process = processAt(k, p)
  if (process.phase !== 'running') return
  if (isHung(k, p)) {
    process.unfinished = result
    return
  }
  process.busyUntil = null
  finish(k, p, result)
  if (process.phase === 'running' && (process.owed || process.inbox.length > 0)) queueStep(k, p)
}

/** Continues a slow start. */
export function resumeSlowStart(k: Kernel, p: number): void {
  processAt(k, p).busyUntil = null
  queueStep(k, p)
}

function finish(k: Kernel, p: number, result: StepResult): void {
  const process = processAt(k, p)
  const { generation } = process
  const writes = new Writes(k, process)
  const isSpared = k.sparesAt === k.state.now
  for (const output of process.unsent && !isSpared ? result.outputs.filter(isKept) : result.outputs) {
    apply(k, p, output, writes)
    // Data that the process sent earlier is in the system's buffers, and leaves even if the process is killed.
    if (output.kind === 'file' && !output.more) fireFileTriggers(k, p, () => writes.flushAll())
    if (process.phase !== 'running' || process.generation !== generation || k.handles[p] === null) return
  }
  if (process.unsent) {
    crash(k, p)
    if (!isSpared) return
  }
  writes.flushAll()
  if (result.deadline === null) return
  const t = toVirtualTime(process.clock, result.deadline)
  if (t <= k.state.now) queueStep(k, p)
  else process.wake = { t, seq: k.state.nextSeq++, due: result.deadline }
}

/** Whether an output survives a crash before the step's output is sent: file writes and printed text do. */
const isKept = ({ kind }: ProcessOutput): boolean => kind === 'file' || kind === 'stdout' || kind === 'stderr'

/**
 * Joins everything that one step writes to a connection into one segment, as a socket's buffer would. Most libraries
 * write head and body separately, so this halves the number of events.
 */
class Writes {
  #k: Kernel
  #process: ProcessState
  #parts = new Map<number, { bytes: Uint8Array[]; work: Work | undefined }>()

  constructor(k: Kernel, process: ProcessState) {
    this.#k = k
    this.#process = process
  }

  add({ fd, bytes, work }: Extract<ProcessOutput, { kind: 'send' }>): void {
    const parts = this.#parts.get(fd)
    if (parts) parts.bytes.push(bytes)
    else this.#parts.set(fd, { bytes: [bytes], work })
  }

  flush(fd: number): void {
    const parts = this.#parts.get(fd)
    if (!parts) return
    this.#parts.delete(fd)
    const open = this.#process.fds.get(fd)
    const conn = open && this.#k.state.conns.get(open.conn)
    if (!conn) return
    const bytes = concatOrReuse(parts.bytes)
    if (open.side === 0) {
      const work = resolveWork(this.#k, this.#process, parts.work)
      noteSend(conn, this.#k.state.now, work)
      onTripSent(this.#k, conn, bytes, work)
      callerSends(this.#k, conn, bytes)
    }
    send(this.#k, conn, open.side, bytes)
  }

  flushAll(): void {
    for (const fd of [...this.#parts.keys()]) this.flush(fd)
  }
}

function apply(k: Kernel, p: number, output: ProcessOutput, writes: Writes): void {
  const process = processAt(k, p)
  switch (output.kind) {
    case 'send':
      writes.add(output)
      return
    case 'stdout':
    case 'stderr':
      write(k, process, output.kind, formatCloudLog(k, process, output.text), resolveWork(k, process, output.work))
      return
    case 'worked':
      noteAbandonedWork(k, resolveWork(k, process, output.work))
      return
    case 'observed': {
      const conn = resolveWork(k, process, output.work)?.[0]
      k.observer?.({ process: process.name, seq: k.log.length, t: k.state.now, conn, text: output.text })
      return
    }
    case 'problem': {
      const { code, message, file, line } = output
      emit(k, 'problem', process.name, { code, message, file, line })
      return
    }
    case 'file':
      onFile(k, p, output)
      return
    case 'blocked': {
      const { what, file, line } = output
      // The process reports the time of its own clock.
      const since = Math.min(k.state.now, toVirtualTime(process.clock, output.since))
      emit(k, 'process.blocked', process.name, { since, what, file, line })
      return
    }
    case 'fallible':
      onFallibleCall(k, process, output)
      return
    case 'switched':
      onSwitched(k, process, output)
      return
    case 'breakpoint':
      emit(k, 'process.breakpoint', process.name, { file: output.file, line: output.line })
      return
    case 'recorded':
      return
    case 'eval': {
      const { id, outcome, text } = output
      emit(k, 'eval', process.name, { id, outcome, text })
      return
    }
    case 'checked':
      if (process.pod) onCommandEnd(k, p, output)
      else onChecked(k, p, output)
      return
    case 'bus':
      tellBus(k, process, output)
      return
    case 'alert':
      emit(k, `alert.${output.state}`, process.name, output.fact)
      return
    case 'function':
      logFunctionEvent(k, process.name, output.fact)
      return
    case 'database': {
      const { kind, ...fields } = output.fact
      const conn = output.fd === undefined ? undefined : process.fds.get(output.fd)?.conn
      emit(k, kind, process.name, { ...fields, ...(conn !== undefined && { aside: { conn } }) } as never)
      return
    }
    case 'model':
      emit(k, 'model.run', process.name, { ...output.fact, aside: toAside(resolveWork(k, process, output.work)) })
      return
    case 'environment':
      onEnvironment(k, p, output)
      return
    case 'print': {
      const environment = k.state.processes.find(({ name }) => name === output.name)
      write(k, environment ?? process, 'stdout', output.text)
      return
    }
    case 'samples':
      k.state.samples.push({ process: process.name, text: output.text })
      return
    case 'hit':
      onHit(k, p, output)
      return
    case 'listen':
      listen(k, process, output.port, output.loopback === true)
      return
    case 'unlisten':
      process.ports = process.ports.filter((port) => port !== output.port)
      process.ownPorts = process.ownPorts.filter((port) => port !== output.port)
      emit(k, 'net.unlisten', process.name, { port: output.port })
      return
    case 'resolve':
      resolve(k, p, output.id, output.name)
      return
    case 'connect':
      connect(k, p, output)
      return
    case 'exit':
      writes.flushAll()
      exit(
        k,
        p,
        output.code,
        process.stopping ? 'stop' : output.cause,
        output.detail,
        !process.stopping && output.outOfMemory === true,
      )
      return
    default:
      writes.flush(output.fd)
      onSocket(k, process, output)
  }
}

type SocketOutput = Extract<
  ProcessOutput,
  { kind: 'shutdown' | 'close' | 'abort' | 'pause' | 'resume' | 'drain' | 'timers' }
>

function onSocket(k: Kernel, process: ProcessState, output: SocketOutput): void {
  // Unknown connections were reset or refused a moment ago, and the process has not read that yet. Nothing more can
  // happen to them.
  const open = process.fds.get(output.fd)
  const conn = open && k.state.conns.get(open.conn)
  if (!conn) return
  const { side } = open
  if (output.kind === 'shutdown') sendFin(k, conn, side)
  else if (output.kind === 'close') close(k, conn, side)
  else if (output.kind === 'abort') abort(k, conn, side)
  else if (output.kind === 'pause') conn.pipes[otherSide(side)].paused = true
  else if (output.kind === 'resume') resume(k, conn, otherSide(side))
  else if (output.kind === 'timers') setTimers(k, conn, side, output.timers)
  else askDrained(k, conn, side)
}

/** Logs a broker's own event, with the number of its connection if that still exists. */
function tellBus(k: Kernel, process: ProcessState, { fd, fact }: Extract<ProcessOutput, { kind: 'bus' }>): void {
  const { kind, ...fields } = fact
  const conn = fd === undefined ? undefined : process.fds.get(fd)?.conn
  const from = kind === 'bus.produce' && conn !== undefined ? k.state.conns.get(conn) : undefined
  emit(k, kind, process.name, {
    ...fields,
    ...(conn === undefined ? {} : { conn }),
    aside: from && toAside(workSentAt(from, from.heard)),
  } as never)
}

function listen(k: Kernel, process: ProcessState, port: number, isOwn: boolean): void {
  if (!process.ports.includes(port)) process.ports.push(port)
  if (isOwn) process.ownPorts.push(port)
  emit(k, 'net.listen', process.name, { port })
  if (process.ready) return
  const { ports } = getProcessService(k, process)
  if (isOwn) {
    if (ports.includes(port)) warnLoopbackOnly(k, process, port)
    return
  }
  // A pod's containerPort is for information only.
  if (!process.pod && ports.length > 0 && !ports.includes(port)) {
    emit(k, 'problem', process.name, { code: 'port', message: otherPort(process.name, port, ports) })
    return
  }
  process.ready = true
  emit(k, 'process.ready', process.name, { port })
}

function otherPort(name: string, port: number, ports: number[]): string {
  const way = `let its command listen on ${ports[0]} (uvicorn: --port ${ports[0]}), or name ${port} in its ports`
  return `${name} listens on port ${port}, but compose.yaml says ${ports.join(', ')}, where calls are refused: ${way}`
}

function resolve(k: Kernel, p: number, id: number, name: string): void {
  const process = processAt(k, p)
  const { addresses, after, why } = queryResolver(k, process, process.service, name)
  if (!isAddress(name) && !isLoopback(name)) emit(k, 'dns', process.name, { name, ok: addresses.length > 0 })
  const input: ProcessInput =
    why === 'timeout' ? { kind: 'resolved', id, addresses, error: 'EAI_AGAIN' } : { kind: 'resolved', id, addresses }
  schedule(k, k.state.now + after, { kind: 'input', p, generation: process.generation, input })
}

function connect(k: Kernel, p: number, { fd, host, port, work }: Extract<ProcessOutput, { kind: 'connect' }>): void {
  const process = processAt(k, p)
  const found = isAddress(host) || isLoopback(host) ? null : queryResolver(k, process, process.service, host)
  const address = found === null ? host : found.addresses[0]
  if (address === undefined) {
    const input: ProcessInput = { kind: 'connect_failed', fd, errno: 'EHOSTUNREACH' }
    if (found?.why === 'timeout')
      schedule(k, k.state.now + found.after, { kind: 'input', p, generation: process.generation, input })
    else enqueueInput(k, p, input)
    return
  }
  const end = {
    owner: 'process',
    name: process.name,
    service: process.service,
    ip: process.ip,
    port: ephemeralPort(k),
    p,
    generation: process.generation,
    fd,
    state: 'live',
  } as const
  const conn = dial(
    k,
    {
      end: { ...end },
      service: process.service,
      quiet: false,
      call: null,
      request: undefined,
      work: resolveWork(k, process, work),
    },
    address,
    port,
  )
  process.fds.set(fd, { conn: conn.id, side: 0 })
}
