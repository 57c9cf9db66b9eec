/** The kernel: a lab as a deterministic world in virtual time (docs/SPEC.md). */
export { World, type Budget, type WorldOptions } from './world.ts'
export type { Checkpoint } from './checkpoint.ts'
export { canonicalEvent, type LogMark } from './log.ts'
export { arrivesAt } from './net/delay-packets.ts'
export type { KernelEvent, State } from './state.ts'
