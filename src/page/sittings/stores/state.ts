import type { StoreApi } from 'zustand/vanilla'
import type { Moment, Report, SittingRecord, SittingResult } from '../../../contract/sitting.ts'
import type { Plan } from '../../../course/sitting/plan.ts'
import type { FileContent, Ns } from '../../shared/stores/contract.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'

/**
 * `catching-up`: the lab runs as fast as it can to where the sitting is. `hands-off`: it runs on by itself after
 * handing in. `elsewhere`: another tab has the sitting. `stuck`: the lab cannot run, and the clock stands still.
 */
export type Phase = 'catching-up' | 'running' | 'paused' | 'hands-off' | 'over' | 'elsewhere' | 'stuck'

export interface Mail {
  id: string
  t: Ns
  from: string
  subject: string
  text: string
  /** The number of the task that it brings. */ task?: number
  /** The `seq` of the deployment that it announces. */
  deployment?: number
}

export interface Deployment {
  /** The number of its first event in the log. */
  seq: number
  t: Ns
  /** Made by the candidate, not by a colleague. */
  isOwn: boolean
  services: string[]
  /** null where there is no such file. */
  changes: { path: string; before: FileContent | null; after: FileContent | null }[]
}

export interface SittingState {
  plan: Plan
  record: SittingRecord
  phase: Phase
  /** Virtual ns in whole seconds. */
  now: Ns
  /** The moment to which the lab is hurrying. */
  goal: Ns
  /** Whole seconds of pause that are left; null if there is no limit. */
  pauseLeft: number | null
  mails: readonly Mail[]
  /** The newest first. */
  deployments: readonly Deployment[]
  /** Edited files that the services do not have yet. */
  undeployed: readonly string[]
  /** Something that the candidate has to know now; '' if there is nothing. */
  notice: string
  /** Why the lab needs long to reach the goal after the sitting was reopened; '' if it does not. */
  replaying: string
  result: SittingResult | null
  /** The result of the incident of the day, to share. */
  line: string
  pointOfNoReturn: Moment | 'searching' | 'none' | 'failed' | null

  pause(): void
  resume(): void
  /** Lets the time until the next mail pass at once. */
  skip(): void
  handIn(): void
  /** Returns the text of the sitting's file, and notes that the candidate has it. */
  save(): string
  write(line: keyof Report, text: string): void
  dismiss(): void
}

export type SittingStore = StoreApi<SittingState>

export interface SittingStores extends LessonStores {
  /** Only during and after a drill or an exam. */
  sitting?: SittingStore
}

/** [Z21] A tab that waits for another has an old record, which it must not store. */
export const canWriteReport = ({ record, phase }: SittingState): boolean =>
  record.handedIn === null && phase !== 'elsewhere'
