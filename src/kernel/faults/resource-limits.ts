import { PRELOADED_HEAP_BYTES } from '../../contract/functions.ts'
import type { ProcessInput } from '../../contract/process.ts'
import { enqueueInput } from '../inbox.ts'
import { processAt, getProcessService, type Kernel } from '../kernel.ts'
import type { FaultState } from '../state.ts'
import { affectsProcess, logProcessHit } from './scope.ts'

/**
 * The extra memory that an interpreter needs in the sandbox compared with one in a container, because every library is
 * loaded before the start.
 */
const LIBRARIES = 64 * 1024 * 1024

type Limit = Extract<ProcessInput, { kind: 'limit' }>

/**
 * [F24] The limits that the armed faults set for a process; null for no limit. If several apply, the tightest counts.
 */
function limitOf(k: Kernel, p: number): Limit {
  const process = processAt(k, p)
  const limit: Limit = { kind: 'limit', memory: null, disk: null }
  const tighten = (what: 'memory' | 'disk', bytes: number): void => {
    limit[what] = Math.min(limit[what] ?? Infinity, bytes)
  }
  const service = getProcessService(k, process)
  const memory = process.execution ? service.function!.memoryMb * 1024 * 1024 : service.memory
  const libraries = process.execution ? PRELOADED_HEAP_BYTES : LIBRARIES
  if (memory !== undefined) tighten('memory', memory + libraries)
  for (const fault of k.state.faults) {
    if (!affectsProcess(fault, process)) continue
    if (fault.spec.type === 'memory_limit') {
      tighten('memory', Math.round(fault.spec.limit * 1024 * 1024))
      logProcessHit(k, fault, process, `limited to ${fault.spec.limit} MiB`)
    } else if (fault.spec.type === 'disk_full') {
      tighten('disk', Math.round((fault.spec.free ?? 0) * 1024))
      logProcessHit(k, fault, process, `disk with ${fault.spec.free ?? 0} KiB left`)
    }
  }
  return memory !== undefined && limit.memory === memory + libraries ? { ...limit, container: memory } : limit
}

/** Sends a process its initial limits before its program starts. */
export function sendInitialLimits(k: Kernel, p: number): void {
  const limit = limitOf(k, p)
  if (limit.memory !== null || limit.disk !== null) enqueueInput(k, p, limit)
}

/** Sends the new limits to each running process that the fault affects, after the fault was armed or cleared. */
export function broadcastLimits(k: Kernel, fault: FaultState): void {
  for (const [p, process] of k.state.processes.entries()) {
    if (process.phase === 'running' && affectsProcess(fault, process)) enqueueInput(k, p, limitOf(k, p))
  }
}
