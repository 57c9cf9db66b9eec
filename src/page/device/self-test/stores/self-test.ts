import type { StoreApi } from 'zustand/vanilla'
import type { AppStores } from '../../../shared/stores/app-stores.ts'

/** [W11] The test of this browser and this site, at #/self-test. src/page/device/self-test/adapters implements it. */
export interface SelfTest extends Pick<StoreApi<SelfTestState>, 'getState' | 'getInitialState' | 'subscribe'> {
  /** Runs a group's steps in order. Only the group `container` contacts another site. */
  run(group: StepGroup): Promise<void>
  /** Starts no further step. */
  stop(): void
  /** [W12] The results so far, as plain text. */
  report(): string
}

export type StepGroup = 'browser' | 'container'

export interface SelfTestState {
  steps: readonly StepState[]
  running: StepGroup | null
  /** Where a container can be tested: on this page, on the site's isolated page, or nowhere. null until known. */
  containerPage: 'here' | 'isolated' | 'none' | null
}

export interface StepResult {
  outcome: 'passed' | 'failed' | 'skipped'
  /** What the step found, or why it failed or was skipped. */
  detail: string
  /** What to do about it. */
  help?: string
}

export interface StepState extends Omit<StepResult, 'outcome'> {
  id: string
  group: StepGroup
  title: string
  outcome: StepResult['outcome'] | 'waiting' | 'running'
  /** The duration, once the step has ended. */
  ms?: number
}

export interface SelfTestPorts {
  /** Makes a new test of this browser and this site. Loaded when first used. */
  selfTest?(): Promise<SelfTest>
}

export interface SelfTestApp extends AppStores {
  selfTest: SelfTestPorts['selfTest']
}
