import type { WorldCommand } from '../contract/commands.ts'
import { applyEdits, type FileEdits } from '../contract/files.ts'
import { isBroker, getServerSystem } from '../contract/lab.ts'
import { isBus } from '../contract/servers.ts'
import { msToNs } from '../lib/time.ts'
import { isRemoved } from './cluster/pod-state.ts'
import { arm, clear } from './faults/arm.ts'
import { startHttp } from './net/http-client.ts'
import { delay } from './net/delay-packets.ts'
import { onSocketAct } from './net/sockets.ts'
import { cancelQuery, startQuery } from './net/sql-session.ts'
import { enqueueInput } from './inbox.ts'
import { emit, processAt, getProcessService, type Kernel } from './kernel.ts'
import { crash, restart, stop } from './lifecycle.ts'
import { onEdit } from './volumes.ts'
import { setBreakpoints } from './breakpoints.ts'

/** Applies a command between two steps, and records it for the replay (SPEC L1). */
export function applyCommand(k: Kernel, command: WorldCommand): void {
  const { now, steps } = k.state
  k.state.recorded.push({ t: now, step: steps, command })
  emit(k, 'command', '', { step: steps, command })
  switch (command.type) {
    case 'http':
      startHttp(k, command.request)
      return
    case 'arm':
      arm(k, command.id, command.spec, command.scope)
      return
    case 'clear':
      clear(k, command.id, 'command')
      return
    case 'crash':
      for (const p of named(k, command.process)) {
        if (command.unsent === true) processAt(k, p).unsent = true
        else crash(k, p, command.keep)
      }
      return
    case 'stop':
      for (const p of named(k, command.process)) {
        if (!processAt(k, p).pod) processAt(k, p).spawnToken = -1
        stop(k, p)
      }
      return
    case 'delay':
      delay(k, command.conn, command.to, command.ns)
      return
    case 'eval':
      console(k, command)
      return
    case 'breakpoints':
      setBreakpoints(k, command.places)
      return
    case 'publish':
      for (const p of brokers(k, command.process)) enqueueInput(k, p, { kind: 'publish', message: command.message })
      return
    case 'replay':
      for (const p of brokers(k, command.process)) enqueueInput(k, p, { kind: 'replay', from: command.from })
      return
    case 'query':
      for (const p of databases(k, command.process)) startQuery(k, p, command.id, command.sql, command.database)
      return
    case 'cancel':
      for (const p of databases(k, command.process)) cancelQuery(k, p, command.database)
      return
    case 'socket':
      onSocketAct(k, command.socket, command.act)
      return
    case 'kubectl':
      edit(k, command.files)
      if (k.cluster) k.cluster.plane.kubectl(k.cluster.host, command)
      else emit(k, 'kubectl', '', { id: command.id, stdout: '', stderr: NO_CLUSTER, code: 1 })
      return
    case 'restart':
      edit(k, command.files)
      for (const p of named(k, command.process)) restart(k, p, msToNs(command.delay ?? 0), command.keep)
  }
}

const NO_CLUSTER = 'error: this lab has no cluster. A project with manifests in k8s/ and no Compose file runs as one.\n'

function edit(k: Kernel, edits: FileEdits = {}): void {
  k.state.files = applyEdits(k.state.files, edits)
  for (const [path, content] of Object.entries(edits)) onEdit(k, path, content)
}

/** Runs the code in one process. If a service is named, this is its first running replica. */
function console(k: Kernel, { process: name, id, code }: Extract<WorldCommand, { type: 'eval' }>): void {
  const all = named(k, name)
  const p = all.find((one) => processAt(k, one).phase === 'running') ?? all[0]
  if (p === undefined) return
  const { phase, spec, name: process } = processAt(k, p)
  const why =
    phase !== 'running'
      ? 'is not running'
      : spec.server !== undefined
        ? 'is a simulated server: there is no Python in it'
        : null
  if (why === null) enqueueInput(k, p, { kind: 'eval', id, code })
  else emit(k, 'eval', process, { id, outcome: 'error', text: `${process} ${why}\n` })
}

/** The broker with this name; the first running one if there are several. */
function brokers(k: Kernel, name: string): number[] {
  const all = named(k, name)
  const running = all.filter((p) => processAt(k, p).phase === 'running' && isBus(processAt(k, p).spec.server))
  if (all.length > 0 && running.length === 0) {
    const why = all.some((p) => isBroker(getProcessService(k, processAt(k, p)))) ? 'is not running' : 'is no broker'
    emit(k, 'note', '', { text: `${name} ${why}: nothing was done` })
  }
  return running.slice(0, 1)
}

/** The database with this name; the first one if there are several. */
function databases(k: Kernel, name: string): number[] {
  const [p] = named(k, name)
  if (p === undefined || getServerSystem(getProcessService(k, processAt(k, p))) === 'postgres')
    return p === undefined ? [] : [p]
  emit(k, 'note', '', { text: `${name} is no database: nothing was done` })
  return []
}

/** A process by its name, or all replicas of a service. A function is its platform, which ends its environments. */
function named(k: Kernel, name: string): number[] {
  const all = k.state.processes
  const indices = all.flatMap((process, p) =>
    !isRemoved(process) && (process.name === name || (process.service === name && !process.execution)) ? [p] : [],
  )
  if (indices.length === 0) {
    emit(k, 'note', '', {
      text: `there is no process called "${name}": the lab has ${all.flatMap((p) => (isRemoved(p) ? [] : p.name)).join(', ')}`,
    })
  }
  return indices
}
