import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import type { Action } from '../../../contract/review.ts'
import { compareOutcomes, hasDifference } from '../../../course/review/compare.ts'
import { toMove } from '../../../course/review/moves.ts'
import type { Bench } from '../../stores/review/bench.ts'
import type { OpenPull } from '../../stores/review/daily-review.ts'
import { createTrial } from '../../stores/review/trial.ts'
import { Board } from '../trial/Board.tsx'
import { Loaded } from './Loaded.tsx'
import styles from './Review.module.css'

interface Props {
  pull: OpenPull
  /** The review's own proof, which runs at once. */
  model?: readonly Action[]
  onProof?(): void
  /** Further buttons. */
  children?: ReactNode
}

/** [RV2] The learner's moves run on the project without the change and with it. A difference proves the bug. */
export function Proof(props: Props) {
  const box = useRef<HTMLElement>(null)
  useEffect(() => {
    box.current!.focus({ preventScroll: true })
    box.current!.scrollIntoView()
  }, [])
  return (
    <section ref={box} tabIndex={-1} className={styles.proof} aria-labelledby="proof">
      <h3 id="proof">{props.model ? 'A proof' : 'Prove it'}</h3>
      <p className={styles.soft}>
        Each move runs in two labs: without the change, and with it. Any difference in their outcome is a proof.
      </p>
      <Loaded load={props.pull.openBench}>{(bench) => <Proving bench={bench} {...props} />}</Loaded>
    </section>
  )
}

function Proving({ bench, pull, model, onProof, children }: Props & { bench: Bench }) {
  const [trial] = useState(() => createTrial(bench))
  useEffect(() => {
    if (model) trial.getState().replace(model.map((action) => toMove(action, bench.moves)))
  }, [trial, model, bench])
  const result = useStore(trial, (state) => state.result)
  const differs = result?.baseline !== undefined && hasDifference(compareOutcomes(result.baseline, result.outcome))
  const isProved = differs && pull.review.bug !== undefined
  const report = useEffectEvent(() => onProof?.())
  useEffect(() => {
    if (isProved) report()
  }, [isProved])
  const verdict = isProved
    ? 'Proved: the outcomes differ.'
    : differs
      ? 'The outcomes differ. The verdict says whether that is a bug.'
      : 'No difference yet. Try a boundary, a repeat, many requests at once, or a fault before the request.'
  return (
    <Board bench={bench} trial={trial} verdict={verdict}>
      {children}
    </Board>
  )
}
