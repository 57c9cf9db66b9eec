import { useEffect, useRef, type ReactNode } from 'react'
import type { Action } from '../../../contract/review.ts'
import type { OpenPull } from './stores/grade.ts'
import styles from './Review.module.css'
import { NO_DIFFERENCE, PROVED, Trial, TWO_LABS } from './Trial.tsx'

interface Props {
  pull: OpenPull
  /** The review's own proof, which runs at once. */
  model?: readonly Action[]
  onProof?(): void
  /** Further buttons. */
  children?: ReactNode
}

/** [RV2] The learner's moves run on the project without the change and with it. A difference proves the bug. */
export function Proof({ pull, model, onProof, children }: Props) {
  const hasBug = pull.review.bug !== undefined
  const ofDifference = hasBug ? PROVED : 'The outcomes differ. Show the verdict to learn whether that is a bug.'
  const box = useRef<HTMLElement>(null)
  useEffect(() => {
    box.current!.focus({ preventScroll: true })
    box.current!.scrollIntoView()
  }, [])
  return (
    <section ref={box} tabIndex={-1} className={styles.proof} aria-labelledby="proof">
      <h3 id="proof">{model ? 'A proof' : 'Prove it'}</h3>
      <p className={styles.soft}>{TWO_LABS}</p>
      <Trial
        open={pull.openBench}
        first={model}
        verdict={(differs) => (differs ? ofDifference : NO_DIFFERENCE)}
        onChange={({ differs }) => hasBug && differs && onProof?.()}
      >
        {children}
      </Trial>
    </section>
  )
}
