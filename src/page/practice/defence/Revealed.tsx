import { Bug as BugIcon } from 'lucide-react'
import { useCallback, useState, type ReactNode } from 'react'
import type { Answer, Bug, Challenge, Mark, Offers } from '../../../contract/defence.ts'
import type { DefenceLab } from './stores/lab.ts'
import { Button } from '../../design/Button.tsx'
import { InlineCode } from '../../design/InlineCode.tsx'
import { Listing } from '../puzzles/Excerpt.tsx'
import review from '../review/Review.module.css'
import { NO_DIFFERENCE, PROVED, Trial } from '../review/Trial.tsx'
import { Verdict } from '../review/Verdict.tsx'
import { ChangeDiff } from './ChangeDiff.tsx'
import styles from './Defence.module.css'
import { ProofDebugger } from './ProofDebugger.tsx'

interface Props {
  lab: DefenceLab
  challenge: Challenge
  answer: Answer
  mark: Mark
  /** Stands below the mark: the button that leads on. */
  children?: ReactNode
}

const HEADLINES = { 1: 'One point', 0: 'No point', '-1': 'This costs a point' }

/** [DF13] A challenge after its answer. It runs the lab's proof at once, so show one at a time, each with its own `key`. */
export function Revealed({ lab, challenge: { question, bug }, answer, mark, children }: Props) {
  const shown = bug?.mistake ?? (question.kind === 'review' ? question.change : undefined)
  return (
    <div className={styles.challenge}>
      <h2>{question.kind === 'review' ? 'Review it' : 'Catch it'}</h2>
      <div className={styles.columns}>
        <div className={styles.side}>
          <Verdict title={HEADLINES[mark.points]} text={mark.reason} isRight={mark.points > 0}>
            {answer.kind === 'bug' && question.kind === 'review' && mark.points < 1 && (
              <p className={styles.sentence}>
                You predicted: <InlineCode text={question.options[answer.prediction] ?? ''} />
              </p>
            )}
            {children && <p className={review.buttons}>{children}</p>}
          </Verdict>
          <div>
            <h3 className={styles.heading}>{bug ? 'The mistake' : 'The harmless change'}</h3>
            {shown && <ChangeDiff files={lab.files} change={shown} />}
            {bug && question.kind === 'review' && (
              <details className={styles.fold}>
                <summary>The whole change</summary>
                <ChangeDiff files={lab.files} change={question.change} />
              </details>
            )}
            {answer.kind === 'tests' && (
              <details className={styles.fold}>
                <summary>Your tests</summary>
                <Listing source={answer.source} />
              </details>
            )}
          </div>
        </div>
        {bug && <LabProof lab={lab} bug={bug} offers={question.offers} />}
      </div>
    </div>
  )
}

function LabProof({ lab, ...given }: { lab: DefenceLab; bug: Bug; offers: Offers }) {
  const [{ bug, offers }] = useState(given)
  const open = useCallback(() => lab.openBench(offers, bug.change), [lab, offers, bug])
  const [isDebugging, setDebugging] = useState(false)
  return (
    <section className={styles.side} aria-labelledby="proof">
      <h3 id="proof">The lab’s proof</h3>
      <p className={styles.sentence}>
        <InlineCode text={bug.symptom} />
      </p>
      <div className={styles.buttons}>
        <Button icon={<BugIcon aria-hidden="true" />} onPress={() => setDebugging(true)}>
          Open in the debugger
        </Button>
      </div>
      <Trial open={open} first={bug.proof} verdict={(differs) => (differs ? PROVED : NO_DIFFERENCE)} isReplay />
      {isDebugging && <ProofDebugger lab={lab} bug={bug} onClose={() => setDebugging(false)} />}
    </section>
  )
}
