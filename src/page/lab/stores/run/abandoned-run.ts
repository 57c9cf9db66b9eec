import type { LabEvent, Ns } from '../../../shared/stores/contract.ts'

/** A run that the learner left by going back to an earlier moment. */
export interface AbandonedRun {
  events: readonly LabEvent[]
  /** The end of the run, and the moment to which the learner went back. */
  now: Ns
  leftFor: Ns
}
