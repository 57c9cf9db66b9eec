import type { LabEvent } from '../../contract/events.ts'
import { msToNs } from '../../lib/time.ts'
import { processAt, schedule, type Kernel } from '../kernel.ts'
import type { FaultState } from '../state.ts'
import { isTriggered, applyProcessFault, type TriggeredFault } from './process-faults.ts'
import { affectsProcess } from './scope.ts'

/** [F17] Arms a process fault. It begins at once, or after its delay. */
export function armTrigger(k: Kernel, fault: TriggeredFault): void {
  const { after = 0 } = fault.spec
  if (after > 0) schedule(k, k.state.now + msToNs(after), { kind: 'fault.begin', id: fault.id, arming: fault.arming })
  else startTrigger(k, fault)
}

/** Makes the fault active: it acts at once, or on each process at that process's `nth` event. */
export function startTrigger(k: Kernel, fault: FaultState): void {
  if (!isTriggered(fault)) return
  const { at, nth = 1 } = fault.spec
  // Only new events count.
  checkTriggers(k)
  for (const [p, process] of k.state.processes.entries()) {
    if (!affectsProcess(fault, process)) continue
    if (at === undefined) applyProcessFault(k, fault, p)
    else fault.waiting[process.name] = nth
  }
}

/**
 * Checks the events logged since the last call. It runs at step boundaries, so a fault strikes right after its event.
 */
export function checkTriggers(k: Kernel): void {
  const { log } = k
  while (k.state.watched < log.length) {
    const watching = k.state.faults.filter(
      (fault): fault is TriggeredFault =>
        isTriggered(fault) &&
        fault.spec.at !== 'step' &&
        fault.spec.at !== 'file' &&
        Object.keys(fault.waiting).length > 0,
    )
    if (watching.length === 0) {
      k.state.watched = log.length
      return
    }
    const event = log.at(k.state.watched++) as LabEvent
    for (const fault of watching) {
      if (fault.spec.at === event.kind) countDown(k, fault, ownerOf(event, fault.spec.side ?? 'to'))
    }
  }
}

/** [F17] `step`: a process is about to run a step. Returns true if the fault prevents that step. */
export function fireStepTriggers(k: Kernel, p: number): boolean {
  let struck = false
  for (const fault of [...k.state.faults]) {
    if (isTriggered(fault) && fault.spec.at === 'step') struck = countDown(k, fault, processAt(k, p).name) || struck
  }
  return struck
}

/** [F17] `file`: a process has written a file. Calls `before` before the fault strikes. */
export function fireFileTriggers(k: Kernel, p: number, before: () => void): void {
  const { name } = processAt(k, p)
  for (const fault of [...k.state.faults]) {
    if (!isTriggered(fault) || fault.spec.at !== 'file') continue
    if (fault.waiting[name] === 1) before()
    countDown(k, fault, name)
  }
}

/**
 * The process to which an event counts. An event between two processes counts to the one that was called, or to the
 * caller.
 */
function ownerOf(event: LabEvent, side: 'to' | 'from'): string {
  const ends = event as { from?: string; to?: string }
  return ends[side] ?? event.process
}

function countDown(k: Kernel, fault: TriggeredFault, name: string): boolean {
  const left = fault.waiting[name]
  if (left === undefined) return false
  fault.waiting[name] = left - 1
  if (left > 1) return false
  delete fault.waiting[name]
  applyProcessFault(
    k,
    fault,
    k.state.processes.findIndex((process) => process.name === name),
  )
  return true
}
