import { useCallback, useState } from 'react'
import type { Answer, ReviewQuestion } from '../../../contract/defence.ts'
import type { DefenceLab } from '../../practice/defence/stores/lab.ts'
import { InlineCode } from '../../design/index.ts'
import { NO_DIFFERENCE, Trial } from '../../practice/review/Trial.tsx'
import styles from './defences.module.css'

interface Props {
  lab: DefenceLab
  question: ReviewQuestion
  answer: Extract<Answer, { kind: 'bug' }>
}

/** [DF27] Runs the candidate's own proof, on the change that they were shown. */
export function GivenProof({ lab, question, answer: { prediction, proof } }: Props) {
  const [{ offers, change, options }] = useState(question)
  const open = useCallback(() => lab.openBench(offers, change), [lab, offers, change])
  return (
    <section className={styles.given} aria-labelledby="given-proof">
      <h3 id="given-proof">The candidate’s proof</h3>
      <p>
        <InlineCode text={options[prediction]!} />
      </p>
      {proof.length === 0 ? (
        <p>The candidate gave no proof.</p>
      ) : (
        <Trial
          open={open}
          first={proof}
          verdict={(differs) => (differs ? 'The outcomes differ.' : NO_DIFFERENCE)}
          isReplay
        />
      )}
    </section>
  )
}
