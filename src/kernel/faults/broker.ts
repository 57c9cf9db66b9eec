import { isBrokerFault } from '../../contract/fault-targets.ts'
import { isBus } from '../../contract/servers.ts'
import type { BrokerFault } from '../../contract/faults-broker.ts'
import { enqueueInput } from '../inbox.ts'
import { emit, processAt, type Kernel } from '../kernel.ts'
import type { FaultState } from '../state.ts'
import { affectsProcess } from './scope.ts'

type Held = FaultState & { spec: BrokerFault }
const isHeld = (fault: FaultState): fault is Held => isBrokerFault(fault.spec.type)

/** Faults that happen once when they are armed, and not again when the broker restarts. */
const ONCE: ReadonlySet<string> = new Set(['poison', 'leader_election', 'eviction'])

/** [F26-F33] Tells the brokers in its scope that a fault begins or ends. */
export function notifyBrokers(k: Kernel, fault: FaultState, over: boolean): void {
  if (!isHeld(fault)) return
  for (const [p, process] of k.state.processes.entries()) {
    if (process.phase !== 'running' || !isBus(process.spec.server) || !affectsProcess(fault, process)) continue
    enqueueInput(k, p, over ? { kind: 'fault_over', id: fault.id } : { kind: 'fault', id: fault.id, spec: fault.spec })
  }
}

/** Tells a starting broker which lasting faults are armed. */
export function sendBrokerFaults(k: Kernel, p: number): void {
  const process = processAt(k, p)
  if (!isBus(process.spec.server)) return
  for (const fault of k.state.faults) {
    if (isHeld(fault) && affectsProcess(fault, process) && !ONCE.has(fault.spec.type))
      enqueueInput(k, p, { kind: 'fault', id: fault.id, spec: fault.spec })
  }
}

/**
 * Handles a broker's report that a fault took effect. Logs it once for each effect on a connection, or in a start of
 * the broker.
 */
export function onHit(k: Kernel, p: number, output: { id: string; fd?: number; effect: string }): void {
  const process = processAt(k, p)
  const fault = k.state.faults.find((fault) => fault.id === output.id)
  if (!fault) return
  const conn = output.fd === undefined ? undefined : process.fds.get(output.fd)?.conn
  const mark = `${process.name}/${process.generation}/${conn ?? ''}/${output.effect}`
  if (fault.hits.includes(mark)) return
  fault.hits.push(mark)
  emit(k, 'fault.hit', process.name, { id: fault.id, effect: output.effect, ...(conn === undefined ? {} : { conn }) })
}
