import { createStore } from 'zustand/vanilla'
import type { ChecksState, ChecksStore } from './checks.ts'
import type { Lab, LabEvent, Ns, SandboxRuntime, SavedRequest } from './contract.ts'
import type { LessonStores } from './lesson-stores.ts'
import { createRun } from './run/index.ts'
import { createUi } from './ui.ts'
import { INITIAL_CHECKS_STATE } from './initial-checks-state.ts'

/** A recorded run. */
export interface Recording {
  lab: Lab
  events: readonly LabEvent[]
}

interface Playback {
  /** Stores for panels that only display. They contain a run and a lesson without requests, and lack the rest. */
  stores: LessonStores
  /** Shows the run as it was at virtual time `t`. */
  moveTo(t: Ns): void
}

const RUNS_NOTHING: SandboxRuntime = {
  warm: async () => {},
  start: refuse,
  check: refuse,
  bisect: refuse,
  exec: refuse,
  dispose() {},
}

/**
 * Plays a recorded log into the panels' stores, without an interpreter. `speed` is the speed at which the caller moves
 * it.
 */
export function playBack({ lab, events }: Recording, speed: number): Playback {
  const { store: run } = createRun(
    { lessonId: '', seed: 1, pace: { mode: 'paced', speed }, files: () => ({}) },
    {
      runtime: RUNS_NOTHING,
      readLab: () => ({ lab, problems: [] }),
      loadWorld: async () => undefined,
      timers: { after: () => () => {} },
      newId: () => '',
    },
  )
  run.setState({ lab, status: 'running' })
  const checks: ChecksStore = createStore<ChecksState>()(() => ({
    ...INITIAL_CHECKS_STATE,
    run: refuse,
    findPointOfNoReturn: refuse,
    cancelPointOfNoReturn() {},
  }))
  let shown: LabEvent[] = []
  return {
    stores: {
      run,
      checks,
      ui: createUi(),
      lesson: { requests: [] as readonly SavedRequest[] },
    } as unknown as LessonStores,
    moveTo(t) {
      // Logs are append-only, so going back starts a new one.
      if ((shown.at(-1)?.t ?? 0) > t) shown = []
      while (shown.length < events.length && events[shown.length]!.t <= t) shown.push(events[shown.length]!)
      run.setState({ events: shown, version: run.getState().version + 1, clock: { ...run.getState().clock, now: t } })
    },
  }
}

async function refuse(): Promise<never> {
  throw new Error('A recorded run cannot be changed.')
}
