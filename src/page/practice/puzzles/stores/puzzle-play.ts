import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Move } from '../../../../contract/review.ts'
import type { Bench } from '../../trial/stores/bench.ts'
import type { Puzzles } from './puzzles.ts'
import { createTrial, type TrialStore } from '../../trial/stores/trial.ts'

interface PlayState {
  trial: TrialStore
  /** The visitor had solved the puzzle before they opened it this time. */
  wasSolved: boolean
  /** They have watched a solution, so whatever reaches the goal from now on is not their own. */
  hasWatched: boolean
  watch(this: void, moves: readonly Move[]): void
}

/** [RV16] One visit to the puzzle `id`. */
export function playPuzzle(
  id: string,
  bench: Pick<Bench, 'run' | 'maxMoves'>,
  puzzles: Pick<Puzzles, 'isSolved' | 'markSolved'>,
): StoreApi<PlayState> {
  const trial = createTrial(bench, ({ outcome }) => outcome.evidence !== '')
  const play = createStore<PlayState>((set) => ({
    trial,
    wasSolved: puzzles.isSolved(id),
    hasWatched: false,
    watch(moves) {
      set({ hasWatched: true })
      trial.getState().replace(moves)
    },
  }))
  trial.subscribe(({ result }) => {
    if (result?.outcome.evidence && !play.getState().hasWatched) puzzles.markSolved(id)
  })
  return play
}
