import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Move } from '../../../../contract/review.ts'
import { addMove } from '../../../../course/review/moves.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { Bench, TrialResult } from './bench.ts'

interface TrialState {
  made: readonly Move[]
  /** The result of the longest beginning of `made` that has run; null if none has. */
  result: TrialResult | null
  /** Whether `result` covers all of `made`. */
  isSettled: boolean
  /** Why `made` could not run; '' if it could. */
  problem: string
  /** Starts the lab once without moves, because the first run loads what later ones reuse. */
  prepare(): void
  make(move: Move): void
  /** Replaces all moves, and runs them unless their result is known. */
  replace(made: readonly Move[]): void
}

export type TrialStore = StoreApi<TrialState>

const keyOf = (made: readonly Move[]): string => JSON.stringify(made.map(({ action }) => action))
const listBeginnings = (made: readonly Move[]): Move[][] => made.map((_, i) => made.slice(0, i + 1))

/**
 * [RV8] Somebody's moves on a bench. After each change, all of them run again in a fresh lab. Runs are deterministic, so
 * that looks like one lab that goes on, and undoing needs no run.
 *
 * [RV16] With `isWon`, each move that is made gets a run of its own, and those after the winning one are dropped.
 */
export function createTrial(
  bench: Pick<Bench, 'run' | 'maxMoves'>,
  isWon?: (result: TrialResult) => boolean,
): TrialStore {
  const results = new Map<string, TrialResult>()
  /** The beginnings that end with a move which may have won. */
  const toJudge = new Set<string>()
  let isRunning = false

  function show(given: readonly Move[]): void {
    const all = listBeginnings(given).map((moves) => results.get(keyOf(moves)))
    const length = all.findIndex((result) => result !== undefined && isWon?.(result)) + 1 || given.length
    const [made, known] = [length < given.length ? given.slice(0, length) : given, all.slice(0, length)]
    const isSettled = made.length === 0 || known.at(-1) !== undefined
    store.setState({ made, isSettled, result: known.findLast((one) => one !== undefined) ?? null, problem: '' })
  }

  /** One run at a time, so that two labs are never in memory together. Moves made meanwhile share the next. */
  async function catchUp(): Promise<void> {
    if (isRunning) return
    isRunning = true
    for (let now = store.getState(); !now.isSettled && now.problem === ''; now = store.getState()) {
      const moves =
        listBeginnings(now.made).find((one) => toJudge.has(keyOf(one)) && !results.has(keyOf(one))) ?? now.made
      try {
        results.set(keyOf(moves), await bench.run(moves.map(({ action }) => action)))
        show(store.getState().made)
      } catch (error) {
        if (store.getState().made === now.made) store.setState({ problem: getErrorMessage(error) || String(error) })
      }
    }
    isRunning = false
  }

  const store: TrialStore = createStore<TrialState>((_set, get) => ({
    made: [],
    result: null,
    isSettled: true,
    problem: '',
    prepare() {
      if (isRunning) return
      isRunning = true
      const goOn = () => {
        isRunning = false
        return catchUp()
      }
      // The first move meets the same failure, and reports it.
      void bench.run([]).then(goOn, goOn)
    },
    make(move) {
      const { made, replace } = get()
      if (made.length >= bench.maxMoves) return
      const next = addMove(made, move)
      if (isWon) toJudge.add(keyOf(next))
      replace(next)
    },
    replace(made) {
      show(made)
      void catchUp()
    },
  }))
  return store
}
