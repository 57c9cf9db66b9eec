import { useEffect, useEffectEvent, useState, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import type { Action } from '../../../contract/review.ts'
import { compareOutcomes, hasDifference } from '../../../course/review/compare.ts'
import { toMove } from '../../../course/review/moves.ts'
import type { Bench } from '../trial/stores/bench.ts'
import { createTrial } from '../trial/stores/trial.ts'
import { Board } from '../trial/Board.tsx'
import { Loaded } from './Loaded.tsx'

export const TWO_LABS =
  'Each move, such as a request or a fault, runs in two labs: one with the change and one without. A different outcome proves that the change affects behaviour.'
export const PROVED = 'Proved: the outcomes differ.'
export const NO_DIFFERENCE =
  'No difference yet. Try a boundary value, a repeated request, many requests at once, or a fault before the request.'

export interface Tried {
  actions: Action[]
  /** Whether those of them that have run show a difference between the two labs. */
  differs: boolean
}

interface Props {
  /** Must be the same function on every render. */
  open(): Promise<Bench>
  /** The moves to begin with, which run at once. */
  first?: readonly Action[] | undefined
  /** What to say once all moves have run. */
  verdict(differs: boolean): string
  onChange?(tried: Tried): void
  /** As for the board. */
  isReplay?: boolean
  /** Further buttons. */
  children?: ReactNode
}

/** A board with a trial of its own. */
export const Trial = (props: Props) => (
  <Loaded load={props.open}>{(bench) => <Trying bench={bench} {...props} />}</Loaded>
)

function Trying({ bench, first = [], verdict, onChange, isReplay = false, children }: Props & { bench: Bench }) {
  const [trial] = useState(() => {
    const created = createTrial(bench)
    created.getState().replace(first.map((action) => toMove(action, bench.moves)))
    return created
  })
  const { made, result } = useStore(trial)
  const differs = result?.baseline !== undefined && hasDifference(compareOutcomes(result.baseline, result.outcome))
  const report = useEffectEvent((tried: Tried) => void onChange?.(tried))
  useEffect(() => report({ actions: made.map(({ action }) => action), differs }), [made, differs])
  return (
    <Board bench={bench} trial={trial} verdict={verdict(differs)} isReplay={isReplay}>
      {children}
    </Board>
  )
}
