import { getServerSystem } from '../../contract/lab.ts'
import { SWITCH_PLACE, type SwitchPlan } from '../../contract/thread-switches.ts'
import { msToNs } from '../../lib/time.ts'
import { enqueueInput } from '../inbox.ts'
import { emit, processAt, getProcessService, type Kernel } from '../kernel.ts'
import type { FaultState, ProcessState } from '../state.ts'
import { affectsProcess, logProcessHit } from './scope.ts'
import type { ProcessOutput } from '../../contract/process.ts'

/** In ms. It is short enough for dozens of threads to take turns at a lock within the usual timeouts. */
const PAUSE = 0.1
/** Few switches let one thread overtake another. Many are needed where both must stop at the right points. */
const SHARES = [0.9, 0.35, 0.9]

function placeOf(text: string): NonNullable<SwitchPlan['at']>[number] {
  const [, file, line, visit] = SWITCH_PLACE.exec(text)!
  return { file: file!, line: Number(line), ...(visit !== undefined && { visit: Number(visit) }) }
}

/** [F35] If several faults switch a process's threads, the latest one applies. */
const faultIn = (k: Kernel, process: ProcessState): FaultState | undefined =>
  k.state.faults.findLast((fault) => fault.spec.type === 'thread_switches' && affectsProcess(fault, process))

/** Logs a switch that a process has made. */
export function onSwitched(
  k: Kernel,
  process: ProcessState,
  { file, line, visit, other }: Extract<ProcessOutput, { kind: 'switched' }>,
): void {
  const fault = faultIn(k, process)
  if (fault) logProcessHit(k, fault, process, 'switched threads')
  emit(k, 'thread.switch', process.name, { file, line, visit, other })
}

function planOf(k: Kernel, p: number): SwitchPlan | null {
  const process = processAt(k, p)
  const spec = faultIn(k, process)?.spec
  if (spec?.type !== 'thread_switches') return null
  return {
    seed: spec.schedule ? `${k.state.seed} ${spec.schedule} ${process.name}` : null,
    share: SHARES[(spec.schedule ?? 0) % SHARES.length]!,
    pause: Math.max(1, msToNs(spec.pause ?? PAUSE)),
    at: spec.at?.map(placeOf) ?? null,
  }
}

/** Simulated servers have no threads. The environments of a function do run Python. */
export function runsPython(k: Kernel, p: number): boolean {
  const process = processAt(k, p)
  return Boolean(process.execution) || getServerSystem(getProcessService(k, process)) === undefined
}

/** Sends a process its plan before its program starts. */
export function sendSwitchPlan(k: Kernel, p: number): void {
  const plan = planOf(k, p)
  if (plan !== null && runsPython(k, p)) enqueueInput(k, p, { kind: 'switches', plan })
}

/** Sends the new plan to each running process that the fault affects, after it was injected or cleared. */
export function broadcastSwitchPlans(k: Kernel, fault: FaultState): void {
  for (const [p, process] of k.state.processes.entries())
    if (process.phase === 'running' && affectsProcess(fault, process) && runsPython(k, p))
      enqueueInput(k, p, { kind: 'switches', plan: planOf(k, p) })
}
