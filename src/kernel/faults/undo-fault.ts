import { queueStep } from '../inbox.ts'
import { schedule, type Kernel } from '../kernel.ts'
import type { FaultState, HeldPacket } from '../state.ts'
import { deliverHeld, release } from '../net/tcp-transmission.ts'
import { onSyn, sendRst, sendSyn } from '../net/tcp-connection.ts'
import { notifyBrokers } from './broker.ts'
import { applyClockFaults } from './clock-skew.ts'
import { isHung } from './hang.ts'
import { broadcastLimits } from './resource-limits.ts'
import { onLink } from './scope.ts'
import { broadcastCallErrors } from './call-errors.ts'
import { broadcastSwitchPlans } from './thread-switches.ts'

/** Undoes a fault: everything that it held back continues, in its original order. */
export function undoFault(k: Kernel, fault: FaultState): void {
  switch (fault.spec.type) {
    case 'partition':
      for (const packet of fault.packets) sendOn(k, packet)
      return
    case 'reorder':
    case 'throttle':
      for (const { conn, token } of fault.requests) schedule(k, k.state.now, { kind: 'gate', conn, token })
      return
    case 'hang':
      for (const { name } of fault.struck)
        resumeProcess(
          k,
          k.state.processes.findIndex((process) => process.name === name),
        )
      return
    case 'clock_skew':
      applyClockFaults(k)
      return
    case 'memory_limit':
    case 'disk_full':
      broadcastLimits(k, fault)
      return
    case 'call_error':
      broadcastCallErrors(k, fault)
      return
    case 'thread_switches':
      broadcastSwitchPlans(k, fault)
      return
    case 'leader_election':
    case 'slow_broker':
    case 'rebalance':
    case 'redelivery':
    case 'lost_ack':
    case 'poison':
    case 'full_queue':
    case 'eviction':
      notifyBrokers(k, fault, true)
      return
    case 'bandwidth':
    case 'slicer':
    case 'limit_data':
      for (const conn of k.state.conns.values()) {
        if (!onLink(fault, conn)) continue
        for (const pipe of conn.pipes) pipe.ledgers = pipe.ledgers.filter((ledger) => ledger.arming !== fault.arming)
      }
  }
}

/** [F6] Sends a held packet on its way, where another fault may affect it. */
function sendOn(k: Kernel, packet: HeldPacket): void {
  const conn = k.state.conns.get(packet.conn)
  if (!conn) return
  if (packet.what === 'segment') release(k, conn, packet.dir)
  else if (packet.what === 'rst') sendRst(k, conn, packet.from, packet.detail)
  else if (conn.phase !== 'connecting') return
  else if (packet.what === 'syn') sendSyn(k, conn)
  else onSyn(k, conn, packet.refusedBy)
}

/** [F20] SIGCONT: sends the process's unfinished output and gives it the input that has arrived. */
export function resumeProcess(k: Kernel, p: number): void {
  const process = k.state.processes[p]
  if (!process || process.phase !== 'running' || isHung(k, p)) return
  const { generation, unfinished } = process
  process.unfinished = null
  if (unfinished) schedule(k, k.state.now, { kind: 'finish', p, generation, result: unfinished })
  for (const { conn: id, side } of process.fds.values()) {
    const conn = k.state.conns.get(id)
    if (conn) deliverHeld(k, conn, side === 0 ? 1 : 0)
  }
  if (process.owed || process.inbox.length > 0) queueStep(k, p)
}
