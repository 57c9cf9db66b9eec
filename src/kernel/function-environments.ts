import type { Aside } from '../contract/events.ts'
import { processorShare, type FunctionFact } from '../contract/functions.ts'
import type { Lab } from '../contract/lab.ts'
import { LIMITS } from '../contract/limits.ts'
import { FULL_LAB, TICK, type ProcessOutput, type StepResult } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import { resumeProcess } from './faults/undo-fault.ts'
import { enqueueInput } from './inbox.ts'
import { emit, processAt, schedule, getLabService, type Kernel } from './kernel.ts'
import { retireEnvironment, newProcess } from './lifecycle.ts'
import type { ProcessState } from './state.ts'

/**
 * The execution environments of serverless functions (SPEC Q1): processes that come and go as their platform asks. They
 * are added behind the lab's other processes, so that no index ever changes, and one of the same name takes the place
 * of an earlier one.
 */

/** Notes on functions whose settings ask for more environments than a lab runs. */
export const listLimitWarnings = ({ services }: Lab): string[] =>
  services.flatMap((service) => {
    const wanted = Math.max(service.function?.reserved ?? 0, service.function?.provisioned ?? 0)
    return !service.function || service.function.modelled || wanted <= LIMITS.environments
      ? []
      : [
          `${service.name} may have ${wanted} environments at a time, but a lab runs ${LIMITS.environments} of a function: further requests are throttled`,
        ]
  })

type Asked = Extract<ProcessOutput, { kind: 'environment' }>

export function onEnvironment(k: Kernel, platform: number, asked: Asked): void {
  if (asked.act === 'start') {
    startOne(k, platform, asked)
    return
  }
  const p = k.state.processes.findIndex(
    ({ name, execution }) => name === asked.name && execution?.platform === platform,
  )
  const { execution } = k.state.processes[p] ?? {}
  if (!execution) return
  execution.frozen = asked.act === 'freeze'
  if (execution.frozen) execution.boostedUntil = 0
  if (asked.act === 'thaw') resumeProcess(k, p)
  else if (asked.act === 'end') retireEnvironment(k, p, 'ended by its platform')
}

function startOne(k: Kernel, platform: number, { name, start }: Extract<Asked, { act: 'start' }>): void {
  const { processes } = k.state
  const count = processes.filter(
    ({ execution, exitCode }) => execution && !execution.dismissed && exitCode === null,
  ).length
  if (count >= LIMITS.allEnvironments) {
    enqueueInput(k, platform, { kind: 'environment_gone', name, code: 0, cause: FULL_LAB, outOfMemory: false })
    return
  }
  const known = processes.findIndex((process) => process.name === name && process.execution)
  const p =
    known >= 0
      ? known
      : processes.push({ ...newProcess(name, processAt(k, platform).service, processes.length), phase: 'exited' }) - 1
  k.handles[p] ??= null
  const process = processAt(k, p)
  const boostedUntil = k.state.now + (start.boost ?? 0)
  process.execution = { platform, start, frozen: false, dismissed: false, computed: 0, boostedUntil }
  process.exitCode = null
  process.spawnToken = schedule(k, k.state.now, { kind: 'spawn', p, token: k.state.nextSeq })
}

/**
 * What an environment prints, as its cloud logs it. For AWS, a carriage return ends a line, too: Lambda's runtime
 * writes tracebacks with them.
 */
export const formatCloudLog = (k: Kernel, { execution, service }: ProcessState, text: string): string =>
  execution && getLabService(k.request.lab, service).function!.cloud === 'aws'
    ? text.replaceAll(/\r(?!\n)/g, '\n')
    : text

/**
 * How long an environment computes for a step: its counted processor time, by the share of a processor that its memory
 * gives it. Work that fits into its boost runs on a whole processor.
 */
export function computingTime(k: Kernel, { execution, service }: ProcessState, { ticks = 0 }: StepResult): Ns {
  if (!execution) return 0
  const work = ticks * TICK
  const boosted = Math.min(work, Math.max(0, execution.boostedUntil - k.state.now))
  const time = Math.round(boosted + (work - boosted) / processorShare(getLabService(k.request.lab, service).function!))
  execution.computed += time
  return time
}

/**
 * Logs what a platform says of its function, with how long the environment has computed for a request. A cold start is
 * no part of that.
 */
export function logFunctionEvent(k: Kernel, platform: string, { kind, ...fields }: FunctionFact): void {
  const name = 'environment' in fields ? fields.environment : ''
  const execution = k.state.processes.find((process) => process.name === name)?.execution
  const aside: Aside | undefined = kind === 'function.end' && execution ? { computed: execution.computed } : undefined
  if (execution && (aside || (kind === 'function.start' && 'initMs' in fields))) execution.computed = 0
  emit(k, kind, platform, { ...fields, ...(aside && { aside }) } as never)
}
