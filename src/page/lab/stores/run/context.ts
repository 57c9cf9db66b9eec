import type { openSockets } from '../browse/sockets.ts'
import type { Lab, Pace, Run } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import { Lifecycle } from './lifecycle.ts'
import type { Replay } from './request.ts'
import type { RunState } from './state.ts'
import type { PastMoment } from './time-travel.ts'
import type { SourceLine } from '../../../../contract/process.ts'
import type { LabPorts } from '../ports.ts'

export interface RunInputs {
  /** Whether the learner is waiting for the first result of a check, which a reload would delay. */
  isAwaitingCheck?(): boolean
  lessonId: string
  seed: number
  /** Real time, unless given. */
  pace?: Pace
  files(): ProjectFiles
  /** The lab of the lesson's starter, if that is known without reading its files. */
  starterLab?: Lab
  /** [DB6] The breakpoints for a new run; null if the files have none, not even a `breakpoint()`. */
  breakpoints?(): SourceLine[] | null
  /** A recorded run to replay. The learner may continue from its end. */
  replay?: Replay
  /** If given, Run joins a run elsewhere instead of starting a lab in this page. */
  joiner?(context: RunContext): { start(): Promise<void>; leave(): void }
  /**
   * Returns the earlier moment that the learner is looking at; null for the present. Without this function, the run
   * never goes back.
   */
  past?(): PastMoment | null
}

export type RunPorts = Pick<LabPorts, 'runtime' | 'readLab' | 'loadWorld' | 'timers' | 'newId'> &
  Partial<Pick<LabPorts, 'links'>>

/** What the parts of a run's store share. */
export interface RunContext {
  readonly inputs: RunInputs
  readonly ports: RunPorts
  readonly sockets: ReturnType<typeof openSockets>
  /** The run that the store shows. */
  current: Lifecycle
  get(): RunState
  set(change: Partial<RunState>): void
}

/** Makes a new run the current one. `previous` is the engine's run that this leaves behind. */
export function beginRun(
  context: RunContext,
  runId: string,
  pausesAtEnd = false,
): { next: Lifecycle; previous: Run | null } {
  const previous = context.current.replace()
  context.current = new Lifecycle(runId, pausesAtEnd)
  return { next: context.current, previous }
}
