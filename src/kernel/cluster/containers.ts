import { ASSUMED_HEALTH } from '../../contract/lab.ts'
import { TICK, type ProcessOutput, type StepResult } from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'
import { enqueueInput } from '../inbox.ts'
import { emit, processAt, schedule, unschedule, type Kernel } from '../kernel.ts'
import type { ProcessState } from '../state.ts'
import { notify } from './notify.ts'
import { findDataVolume, type PodState } from './pod-state.ts'

/** [KU6] What happens inside a pod's container and concerns the kubelet: its commands, its processor time, its end. */

/** Runs the command of a probe or a hook, after those that wait already. */
export function runCommand(k: Kernel, p: number, command: PodState['commands'][number]): void {
  const process = processAt(k, p)
  // A simulated server has no pg_isready or redis-cli to run.
  if (process.spec.server !== undefined)
    notify(k, { what: 'outcome', pod: process.name, token: command.token, error: assumed(process) })
  else if (process.pod!.commands.push(command) === 1) beginCommand(k, p)
}

function beginCommand(k: Kernel, p: number): void {
  const process = processAt(k, p)
  const { argv, timeout } = process.pod!.commands[0]!
  enqueueInput(k, p, { kind: 'check', argv, timeout })
  const outcome = { ok: false, error: `command timed out: "${argv.join(' ')}"` } as const
  process.checkSeq = schedule(k, k.state.now + timeout, { kind: 'probed', p, generation: process.generation, outcome })
}

export function endCommand(k: Kernel, p: number, error: string | null): void {
  const process = processAt(k, p)
  const command = process.pod!.commands.shift()
  if (!command) return
  if (process.checkSeq !== undefined) unschedule(k, process.checkSeq)
  delete process.checkSeq
  notify(k, { what: 'outcome', pod: process.name, token: command.token, error })
  if (process.pod!.commands.length > 0) beginCommand(k, p)
}

export function onCommandEnd(k: Kernel, p: number, ended: Extract<ProcessOutput, { kind: 'checked' }>): void {
  const process = processAt(k, p)
  if (ended.lacks === undefined)
    return endCommand(k, p, ended.code === 0 ? null : ended.output || `exit status ${ended.code}`)
  if (!process.toldAssumed) {
    const message = `the command of its probe cannot run in a lab, so ${ASSUMED_HEALTH}: ${ended.lacks}`
    emit(k, 'problem', process.name, { code: 'healthcheck', message })
  }
  process.toldAssumed = true
  endCommand(k, p, assumed(process))
}

const assumed = ({ ready, pod }: ProcessState): string | null =>
  ready || pod!.container!.service.ports.length === 0 ? null : 'it does not listen on any of its ports'

/** Counts a step's processor time, and returns how long the step takes under the container's CPU limit. */
export function throttledTime({ pod }: ProcessState, { ticks = 0 }: StepResult): Ns {
  if (!pod) return 0
  pod.cpuTime += ticks * TICK
  const limit = pod.container!.cpuLimit
  return limit === null ? 0 : Math.round((ticks * TICK) / Math.min(1, limit))
}

export function onContainerExit(k: Kernel, process: ProcessState, code: number, outOfMemory: boolean): void {
  const pod = process.pod!
  if (process.checkSeq !== undefined) unschedule(k, process.checkSeq)
  delete process.checkSeq
  pod.commands = []
  const volume = findDataVolume(pod)
  if (volume !== undefined && process.disk !== undefined) k.state.cluster!.disks[volume] = process.disk
  delete process.disk
  notify(k, { what: 'exit', pod: process.name, exit: { code, outOfMemory } })
}
