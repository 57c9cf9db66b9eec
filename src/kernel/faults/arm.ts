import { isBrokerFault, isProcessFault } from '../../contract/fault-targets.ts'
import type { FaultScope, FaultSpec } from '../../contract/faults.ts'
import { isBroker } from '../../contract/lab.ts'
import { msToNs } from '../../lib/time.ts'
import { isRemoved } from '../cluster/pod-state.ts'
import { emit, schedule, unschedule, type Kernel } from '../kernel.ts'
import type { FaultState } from '../state.ts'
import { notifyBrokers } from './broker.ts'
import { jumpWallClocks, applyClockFaults } from './clock-skew.ts'
import { startAllProbing } from '../net/tcp-timers.ts'
import { closeOpenConns } from './connection-faults.ts'
import { dropsPackets } from './link-faults.ts'
import { undoFault } from './undo-fault.ts'
import { broadcastLimits } from './resource-limits.ts'
import { chooseTargets } from './scope.ts'
import { armTrigger } from './fault-triggers.ts'
import { isTriggered } from './process-faults.ts'
import { broadcastCallErrors } from './call-errors.ts'
import { broadcastSwitchPlans } from './thread-switches.ts'

/** Arms a fault, last in the order. It replaces a fault with the same id. */
export function arm(k: Kernel, id: string, spec: FaultSpec, scope: FaultScope): void {
  const former = take(k, id)
  if (former) undoFault(k, former)
  const chosen = chooseTargets(k, id, scope)
  warnOfNoEffect(k, id, spec, scope, chosen)
  const arming = k.state.nextSeq++
  const expireSeq =
    scope.duration === undefined
      ? null
      : schedule(k, k.state.now + msToNs(scope.duration), { kind: 'fault.expire', id, arming })
  const fault: FaultState = {
    id,
    spec,
    scope,
    arming,
    expireSeq,
    chosen,
    last: null,
    hits: [],
    packets: [],
    requests: [],
    waiting: {},
    struck: [],
  }
  k.state.faults.push(fault)
  emit(k, 'fault.arm', '', { id, spec, scope, chosen: fault.chosen?.names })
  takeEffect(k, fault)
}

/** The immediate effect of a fault. All other effects happen when traffic or a step asks for them. */
function takeEffect(k: Kernel, fault: FaultState): void {
  if (isTriggered(fault)) armTrigger(k, fault)
  else if (fault.spec.type === 'down') closeOpenConns(k, fault)
  else if (dropsPackets(fault)) startAllProbing(k)
  else if (fault.spec.type === 'clock_skew') applyClockFaults(k)
  else if (fault.spec.type === 'clock_jump') jumpWallClocks(k, fault, fault.spec.offset)
  else if (isBrokerFault(fault.spec.type)) notifyBrokers(k, fault, false)
  else if (fault.spec.type === 'memory_limit' || fault.spec.type === 'disk_full') broadcastLimits(k, fault)
  else if (fault.spec.type === 'thread_switches') broadcastSwitchPlans(k, fault)
  else if (fault.spec.type === 'call_error') broadcastCallErrors(k, fault)
}

export function clear(k: Kernel, id: string, reason: 'command' | 'duration'): void {
  const fault = take(k, id)
  if (fault) {
    emit(k, 'fault.clear', '', { id, reason })
    undoFault(k, fault)
  } else emit(k, 'note', '', { text: `fault "${id}" is not armed: nothing to clear${armedNames(k)}` })
}

function take(k: Kernel, id: string): FaultState | undefined {
  const at = k.state.faults.findIndex((fault) => fault.id === id)
  if (at < 0) return undefined
  const [fault] = k.state.faults.splice(at, 1)
  if (fault && fault.expireSeq !== null) unschedule(k, fault.expireSeq)
  return fault
}

const armedNames = (k: Kernel): string =>
  k.state.faults.length === 0 ? '' : `; armed are ${k.state.faults.map((fault) => `"${fault.id}"`).join(', ')}`

/** Reports a scope that matches nothing. Otherwise the fault would do nothing, and a check would pass for no reason. */
function warnOfNoEffect(k: Kernel, id: string, spec: FaultSpec, scope: FaultScope, chosen: FaultState['chosen']): void {
  const problem = (why: string): void =>
    emit(k, 'problem', '', { code: 'fault-scope', message: `fault "${id}": ${why}` })
  const inside = isProcessFault(spec.type) || isBrokerFault(spec.type)
  if (isBrokerFault(spec.type)) {
    const brokers = k.request.lab.services.filter(isBroker).map((service) => service.name)
    const known =
      scope.to === undefined
        ? brokers.length > 0
        : k.state.processes.some((p) => (p.name === scope.to || p.service === scope.to) && brokers.includes(p.service))
    if (!known)
      problem(
        `${spec.type} happens in a broker, and "to: ${scope.to ?? ''}" names none; the lab has ${brokers.join(', ') || 'no broker'}`,
      )
  }
  if (inside) {
    if (scope.from !== undefined)
      problem(`"from: ${scope.from}" means nothing to ${spec.type}: "to" names the process that it is in`)
    if (scope.toxicity !== undefined && scope.toxicity < 1)
      problem(`"toxicity" means nothing to ${spec.type}: "mode" says in how many of the processes it is`)
  }
  if (chosen?.names.length === 0 && scope.value !== 0)
    problem(
      `"mode: ${scope.mode}" picks among processes of the lab, and "${chosen.side}: ${scope[chosen.side]}" names none`,
    )
  const known = [...new Set(k.state.processes.flatMap((p) => (isRemoved(p) ? [p.service] : [p.service, p.name])))]
  for (const side of ['from', 'to'] as const) {
    const name = scope[side]
    // A name with a dot is a host of the outside world. As `from`, any name may still turn up as the caller of a
    // request.
    if (name === undefined || known.includes(name)) continue
    if (!inside) {
      if (name.includes('.') || name === 'client') continue
      if (side === 'from' && k.state.hosts.callers.includes(name)) continue
    }
    problem(`"${side}: ${name}" is no service of this lab, so it may touch nothing; the lab has ${known.join(', ')}`)
  }
}
