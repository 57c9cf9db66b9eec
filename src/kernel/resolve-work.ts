import type { WorkedOn } from '../contract/events.ts'
import type { Work } from '../contract/process.ts'
import { toVirtualTime } from './faults/clock-skew.ts'
import type { Kernel } from './kernel.ts'
import type { ProcessState } from './state.ts'

/**
 * Translates what a process was working on for the `aside` of an event: a process has its own numbers for connections,
 * the log has others. This changes nothing in a run.
 */
export function resolveWork(k: Kernel, process: ProcessState, work: Work | undefined): WorkedOn | undefined {
  const conn = work === undefined ? undefined : process.accepted[work.fd / 2 - 1]
  return conn === undefined ? undefined : [conn, Math.min(k.state.now, toVirtualTime(process.clock, work!.at))]
}
