import type { StoreApi } from 'zustand/vanilla'
import type { ChecksStore } from './checks.ts'
import type { RunStore } from './run/state.ts'
import type { UiStore } from './ui.ts'

/** Makes the panels follow a new run, and runs that go back. Returns functions that end this. */
export function followRuns(run: RunStore, checks: ChecksStore, ui: UiStore): (() => void)[] {
  return [
    // A learner who starts a run wants to see it, not the past of the previous one.
    onChange(
      run,
      (state) => state.runId,
      () => {
        ui.getState().backToNow()
        ui.setState({ debugging: null })
      },
    ),
    // A learner who continues from an earlier moment wants to see the present, too.
    onChange(
      run,
      (state) => state.events,
      () => ui.getState().backToNow(),
    ),
    // The worlds of earlier checks are gone once the checks run again.
    onChange(
      checks,
      (state) => state.status,
      (status) => {
        if (status !== 'running') return
        if (ui.getState().source.kind === 'check') ui.getState().backToNow()
        // A hint stays open, but a place has to be asked for again.
        const help = Object.fromEntries(Object.keys(ui.getState().help).map((id) => [id, 'hint' as const]))
        ui.setState({ debugging: null, comparison: null, solutionQuestion: null, isFailureObsolete: false, help })
      },
    ),
  ]
}

export function onChange<S, T>(store: StoreApi<S>, select: (state: S) => T, listener: (value: T) => void): () => void {
  return store.subscribe((now, before) => {
    const value = select(now)
    if (value !== select(before)) listener(value)
  })
}
