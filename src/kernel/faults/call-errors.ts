import type { CallErrorSpec } from '../../contract/faults-process.ts'
import type { ProcessOutput } from '../../contract/process.ts'
import { enqueueInput } from '../inbox.ts'
import { emit, processAt, type Kernel } from '../kernel.ts'
import type { FaultState, ProcessState } from '../state.ts'
import { affectsProcess, logProcessHit } from './scope.ts'
import { runsPython } from './thread-switches.ts'

/** [F36] If several faults fail a process's calls, the latest one applies. */
const faultIn = (k: Kernel, process: ProcessState) =>
  k.state.faults.findLast(
    (fault): fault is FaultState & { spec: CallErrorSpec } =>
      fault.spec.type === 'call_error' && affectsProcess(fault, process),
  )

/** Logs a fallible call that a process has reached. */
export function onFallibleCall(
  k: Kernel,
  process: ProcessState,
  { fact }: Extract<ProcessOutput, { kind: 'fallible' }>,
): void {
  const fault = faultIn(k, process)
  if (fault && fact.error !== '') logProcessHit(k, fault, process, `raised ${fact.error}`)
  emit(k, 'process.fallible', process.name, fact)
}

/** Tells a process about the fault before its program starts. */
export function sendCallErrors(k: Kernel, p: number): void {
  const spec = faultIn(k, processAt(k, p))?.spec
  if (spec && runsPython(k, p)) enqueueInput(k, p, { kind: 'call_errors', spec })
}

/** Tells each running process that the fault affects, after it was injected or cleared. */
export function broadcastCallErrors(k: Kernel, fault: FaultState): void {
  for (const [p, process] of k.state.processes.entries())
    if (process.phase === 'running' && affectsProcess(fault, process) && runsPython(k, p))
      enqueueInput(k, p, { kind: 'call_errors', spec: faultIn(k, process)?.spec ?? null })
}
