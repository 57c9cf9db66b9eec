import type { RunState, RunStore } from './state.ts'

/** Resolves once something holds for the run, or its page has been left. */
export function waitForRun(run: RunStore, holds: (state: RunState) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (holds(run.getState())) return resolve()
    const stop = run.subscribe((state) => {
      if (!holds(state) && state.runId !== '') return
      stop()
      resolve()
    })
  })
}
