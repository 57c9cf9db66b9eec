import type { Process, ProcessSpec } from '../contract/process.ts'
import { msToNs, type Ns } from '../lib/time.ts'
import { onContainerExit } from './cluster/containers.ts'
import { notify } from './cluster/notify.ts'
import { newClock } from './faults/clock-skew.ts'
import { sendBrokerFaults } from './faults/broker.ts'
import { sendInitialLimits } from './faults/resource-limits.ts'
import { coldStartDelay } from './faults/cold-start.ts'
import { scheduleProbe } from './healthcheck.ts'
import { close } from './net/tcp-connection.ts'
import { processIp } from './net/dns.ts'
import { restartDelay } from './automatic-restart.ts'
import { startDependents } from './depends-on.ts'
import { enqueueInput } from './inbox.ts'
import { emit, processAt, schedule, getProcessService, unschedule, type Kernel } from './kernel.ts'
import { seedStream } from '../lib/random.ts'
import { flushPendingOutput } from './output-rate-limit.ts'
import { newOutput } from './output-buffer.ts'
import { processSpec } from './process-spec.ts'
import { sendVolumes } from './volumes.ts'
import type { ProcessState, State } from './state.ts'
import type { EventOf } from '../contract/events.ts'
import { sendCallErrors } from './faults/call-errors.ts'
import { sendSwitchPlan } from './faults/thread-switches.ts'
import { rethrowMachineFailure } from '../contract/machine-failure.ts'
import { sendBreakpoints } from './breakpoints.ts'

/** Compose's grace period between SIGTERM and SIGKILL. */
const STOP_GRACE = 10_000
type Cause = EventOf<'process.exit'>['cause']

export function newProcesses(k: Kernel): State['processes'] {
  const names = k.request.lab.services.flatMap((service) =>
    service.replicas > 1
      ? Array.from({ length: service.replicas }, (_, i) => ({
          service: service.name,
          name: `${service.name}-${i + 1}`,
        }))
      : service.replicas === 1
        ? [{ service: service.name, name: service.name }]
        : [],
  )
  return names.map(({ name, service }, index) => newProcess(name, service, index))
}

export const newProcess = (name: string, service: string, index: number): ProcessState => ({
  name,
  service,
  ip: processIp(index),
  phase: 'waiting',
  generation: 0,
  exitCode: null,
  spec: null as unknown as ProcessSpec,
  program: 0,
  backOff: 0,
  restarts: 0,
  restarting: false,
  ready: false,
  healthy: null,
  startedAt: 0,
  failedProbes: 0,
  probedAt: 0,
  inbox: [],
  stepQueued: false,
  wake: null,
  ports: [],
  ownPorts: [],
  toldHost: false,
  fds: new Map(),
  nextFd: 2,
  accepted: [],
  output: newOutput(),
  stopping: false,
  killSeq: null,
  spawnToken: 0,
  busyUntil: null,
  owed: false,
  unfinished: null,
  unsent: false,
  clock: newClock(),
})

/** Creates a new process in place of any earlier one. Its program has not run yet. */
export function create(k: Kernel, p: number): void | Promise<void> {
  const process = processAt(k, p)
  process.generation++
  // A container that starts again has been set up already, unless that is where it failed.
  const steps = process.left === undefined ? [] : (getProcessService(k, process).steps ?? [])
  process.program = Math.min(process.program, steps.filter(({ isSetUp }) => isSetUp).length)
  return make(k, p, `process/${process.name}/${process.generation}`)
}

/** Creates an interpreter for the next program. In a container that has run before, it finds the files left there. */
function make(k: Kernel, p: number, stream: string): void | Promise<void> {
  const process = processAt(k, p)
  process.spec = processSpec(k, process, seedStream(k.state.seed, stream), process.left)
  delete process.left
  Object.assign(process, {
    exitCode: null,
    restarting: false,
    ready: false,
    healthy: null,
    failedProbes: 0,
    inbox: [],
    stepQueued: false,
    wake: null,
    ports: [],
    ownPorts: [],
    toldHost: false,
    fds: new Map(),
    nextFd: 2,
    accepted: [],
    output: newOutput(),
    stopping: false,
    killSeq: null,
    busyUntil: null,
    owed: false,
    unfinished: null,
    unsent: false,
  })
  const keep = (handle: Process): void => {
    k.handles[p] = handle
  }
  const failed = (error: unknown): void => {
    rethrowMachineFailure(error)
    process.phase = 'running'
    exit(k, p, 125, 'error', `it could not be created: ${String(error)}`)
  }
  try {
    const made = k.factory.create(process.spec)
    if (made instanceof Promise) return made.then(keep, failed)
    keep(made)
  } catch (error) {
    failed(error)
  }
}

export function start(k: Kernel, p: number): void {
  const process = processAt(k, p)
  if (!k.handles[p]) return
  const service = getProcessService(k, process)
  process.phase = 'running'
  process.startedAt = k.state.now
  emit(k, 'process.start', process.name, {
    service: process.service,
    command: service.command.join(' '),
    ip: process.ip,
    generation: process.generation,
  })
  if (service.function && process.name === process.service) {
    const { cloud, plan, memoryMb, vcpus, provisioned, perEnvironment } = service.function
    emit(k, 'function.settings', process.name, {
      cloud,
      memoryMb,
      ...(plan && { plan }),
      ...(vcpus && { vcpus }),
      ...(provisioned && { provisioned }),
      ...(perEnvironment && { perEnvironment }),
    })
  }
  begin(k, p)
  const delay = coldStartDelay(k, p)
  if (delay > 0) {
    process.busyUntil = k.state.now + delay
    schedule(k, process.busyUntil, { kind: 'unhold', p, generation: process.generation })
  }
  // The healthcheck of a function is that of its platform.
  if (process.pod) notify(k, { what: 'start', pod: process.name })
  else if (!process.execution) scheduleProbe(k, p)
  startDependents(k)
}

function begin(k: Kernel, p: number): void {
  if (!k.handles[p]) return
  sendInitialLimits(k, p)
  sendSwitchPlan(k, p)
  sendCallErrors(k, p)
  sendBreakpoints(k, p)
  sendVolumes(k, p)
  enqueueInput(k, p, { kind: 'start' })
  sendBrokerFaults(k, p)
}

/**
 * Ends a process. Its code no longer runs, and its sockets are closed as the system would close them (FIN, or RST if
 * there are unread bytes). If the service has more steps to run, the next one follows; otherwise the container ends.
 */
export function exit(k: Kernel, p: number, code: number, cause: Cause, detail: string, outOfMemory = false): void {
  const process = processAt(k, p)
  const ran = process.phase === 'running'
  const service = getProcessService(k, process)
  const step =
    ran && !process.stopping && cause !== 'crash' && cause !== 'stop' ? service.steps?.[process.program] : undefined
  const next = step === undefined ? null : code === 0 ? step.ok : step.failed
  const delay =
    next === null && ran && !process.stopping && cause !== 'stop' && !process.execution
      ? restartDelay(k, p, code)
      : null
  flushPendingOutput(k, process)
  if (process.killSeq !== null) unschedule(k, process.killSeq)
  process.killSeq = null
  process.phase = 'exited'
  process.exitCode = code
  process.ready = false
  process.healthy = null
  process.ports = []
  process.ownPorts = []
  process.wake = null
  process.busyUntil = null
  process.unfinished = null
  const disk = k.handles[p]?.disk?.(code === 0)
  if (disk !== undefined) process.disk = disk
  if (next !== null || delay !== null) process.left ??= k.handles[p]?.leave?.()
  process.unsent = false
  k.handles[p]?.kill()
  k.handles[p] = null
  if (ran && next === null) emit(k, 'process.exit', process.name, { code, cause, detail })
  for (const { conn: id, side } of [...process.fds.values()]) {
    const conn = k.state.conns.get(id)
    if (conn) close(k, conn, side, `${process.name} went away`)
  }
  process.fds.clear()
  process.inbox = []
  if (service.function) environmentOver(k, p, { code, cause, outOfMemory })
  if (next !== null) {
    process.phase = 'running'
    process.program = next
    schedule(k, k.state.now, { kind: 'next', p, generation: process.generation })
    return
  }
  if (process.pod && ran) onContainerExit(k, process, code, outOfMemory)
  if (delay !== null) {
    process.restarting = true
    process.spawnToken = schedule(k, k.state.now + delay, { kind: 'spawn', p, token: k.state.nextSeq })
  }
  startDependents(k)
}

/** Runs the next step of a service in the same container. */
export function runNext(k: Kernel, p: number, generation: number): void | Promise<void> {
  const process = processAt(k, p)
  if (process.generation !== generation || process.phase !== 'running' || k.handles[p]) return
  const made = make(k, p, `process/${process.name}/${process.generation}/${process.program}`)
  if (made) return made.then(() => begin(k, p))
  begin(k, p)
}

/** Sends SIGTERM, and SIGKILL after the grace period if the process is still running. */
export function stop(k: Kernel, p: number, grace?: Ns): void {
  const process = processAt(k, p)
  const { stop: how } = getProcessService(k, process)
  if (process.phase === 'waiting' || process.phase === 'starting') exit(k, p, 143, 'stop', 'stopped before it started')
  else if (process.phase === 'running' && !process.stopping) {
    process.stopping = true
    enqueueInput(k, p, { kind: 'signal', signal: how?.signal ?? 'SIGTERM' })
    process.killSeq = schedule(k, k.state.now + (grace ?? msToNs(how?.graceMs ?? STOP_GRACE)), {
      kind: 'kill',
      p,
      generation: process.generation,
      ...(grace === undefined ? {} : { grace }),
    })
  }
  process.restarting = false
}

/** `keep`: its files stay for the next start. A pod's never do. */
export function crash(k: Kernel, p: number, keep = false): void {
  const process = processAt(k, p)
  if (process.phase === 'exited') return
  if (k.sparesAt === k.state.now) {
    process.unsent = false
    k.observer?.({
      process: process.name,
      seq: k.log.length,
      t: k.state.now,
      conn: undefined,
      text: '{"kind":"spared"}',
    })
    return
  }
  if (keep && !process.pod && !process.execution) process.left = k.handles[p]?.leave?.()
  exit(k, p, 137, 'crash', 'SIGKILL')
}

/** Kills the running process at once, because `--reload` must be quick, and starts it again after the delay. */
export function restart(k: Kernel, p: number, delay: number, keep = false): void {
  const process = processAt(k, p)
  if (keep && process.phase !== 'exited') return
  // The platform of a function starts another environment when it needs one.
  if (process.execution) return crash(k, p)
  if (process.pod) notify(k, { what: 'restart', pod: process.name, at: k.state.now + delay })
  if (process.phase !== 'exited') exit(k, p, 137, 'stop', 'replaced by a restart')
  // The kubelet starts a pod's next container.
  if (process.pod) return
  // A restart by command: the process gets the project's files again, and Docker's back-off starts from the beginning.
  Object.assign(process, { restarting: false, restarts: 0, backOff: 0, left: keep ? process.left : undefined })
  process.spawnToken = schedule(k, k.state.now + delay, { kind: 'spawn', p, token: k.state.nextSeq })
}

/** Starts a process when its restart is due, unless a stop or another restart has cancelled it. */
export function spawn(k: Kernel, p: number, token: number): void | Promise<void> {
  const process = processAt(k, p)
  if (process.spawnToken !== token) return
  const made = create(k, p)
  if (made) return made.then(() => start(k, p))
  start(k, p)
}

/** Ends an environment of a function whose platform need not hear of it. That is no failure, so its code is 0. */
export function retireEnvironment(k: Kernel, p: number, why: string): void {
  const process = processAt(k, p)
  process.spawnToken = -1
  process.execution!.dismissed = true
  if (process.phase !== 'exited') exit(k, p, 0, 'stop', why)
}

/**
 * Called when a process of a function has ended. A platform takes its environments with it, and hears of the end of
 * each of them.
 */
function environmentOver(k: Kernel, p: number, how: { code: number; cause: string; outOfMemory: boolean }): void {
  const { name, execution } = processAt(k, p)
  if (execution) {
    if (!execution.dismissed) enqueueInput(k, execution.platform, { kind: 'environment_gone', name, ...how })
    return
  }
  for (const [other, process] of k.state.processes.entries()) {
    if (process.execution?.platform === p) retireEnvironment(k, other, 'its platform has ended')
  }
}
