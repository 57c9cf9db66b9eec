import type { Unsettled } from '../../contract/cluster.ts'
import type { WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { ObservedOutput } from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'

/** A lab that can be controlled: the kernel's world, or the run that a page shows. */
export interface LabWorld {
  readonly now: Ns
  readonly ended: { reason: string; detail: string } | null
  readonly log: { readonly events: readonly LabEvent[] }
  runUntil(t: Ns, budget?: { stop?: () => boolean }): Promise<'time' | 'idle' | 'budget' | 'ended'>
  /** When the next event happens; null if nothing will happen without a command. */
  nextTime(): Ns | null
  apply(command: WorldCommand): void
  /** Resolves once the log shows the effect of the last command, if that takes a moment. */
  applied?(): Promise<void>
  process(name: string): ProcessState | undefined
  processes(): string[]
  /** The pods that the lab's cluster has now. */
  pods?(): string[]
  /** What keeps that cluster, or one of its workloads, from being rolled out; null if nothing does. */
  unsettled?(workload?: string): Unsettled | null
  /** Passes on the complete answer to a request if the log has only the beginning. */
  hearBodies?(listener: (request: string, text: string) => void): void
}

/**
 * The functions of a world that the grader needs. The kernel's World has them; tests may use another implementation.
 */
export interface GradeWorld<Checkpoint = unknown> extends LabWorld {
  readonly log: { readonly events: readonly LabEvent[]; hash(): string }
  /** How many kernel events have run. */
  readonly steps?: number
  /** [G40] From now on, passes on what the programs' own code does. [G60] No crash at `sparesAt` kills a process. */
  observe?(observer: ((observed: ObservedOutput) => void) | undefined, sparesAt?: Ns): void
  /** Creates the processes; nothing has happened yet. */
  boot(): void | Promise<void>
  /** Returns null if a process cannot be checkpointed (SPEC C1). */
  checkpoint(): Checkpoint | null
  restore(checkpoint: Checkpoint): void | Promise<void>
  /** Releases the processes. */
  dispose(): void
}

export interface ProcessState {
  service: string
  running: boolean
  /** The process has ended, and its service's `restart` policy will start it again. */
  restarting: boolean
  ready: boolean
  healthy: boolean | null
  exitCode: number | null
}

/**
 * Lets time pass until `done` is true or `limit` is reached, and returns which. Time never passes beyond the event that
 * made `done` true, even if nothing happens after it.
 */
export async function runWorld(world: LabWorld, limit: Ns, done: () => boolean): Promise<boolean> {
  while (!done() && !world.ended) {
    const next = world.nextTime()
    if (next === null || next > limit) {
      await world.runUntil(limit)
      return done()
    }
    await world.runUntil(next, { stop: done })
  }
  return done()
}
