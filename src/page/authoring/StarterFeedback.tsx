import { listLearnerFeedback } from '../../authoring/learner-feedback.ts'
import type { CheckResult } from '../../contract/grade.ts'
import { InlineCode } from '../design/index.ts'
import { useDraft, useDraftState } from './context.ts'
import styles from './ProofTable.module.css'

/** The messages and hints of the checks that the starter fails. */
export function StarterFeedback({ results }: { results: CheckResult[] }) {
  const { state } = useDraft()
  const isOpen = useDraftState(({ showsFeedback = false }) => showsFeedback)
  const feedback = listLearnerFeedback(results)
  return (
    feedback.length > 0 && (
      <details
        className={styles.feedback}
        open={isOpen}
        onToggle={({ currentTarget }) => state.setState({ showsFeedback: currentTarget.open })}
      >
        <summary>What a learner with the starter reads</summary>
        <ul>
          {feedback.map(({ title, message, hint }, i) => (
            <li key={i}>
              <b>{title}</b>
              {message !== '' && (
                <p>
                  <InlineCode text={message} />
                </p>
              )}
              {hint !== '' && (
                <p className={styles.advice}>
                  Hint: <InlineCode text={hint} />
                </p>
              )}
            </li>
          ))}
        </ul>
      </details>
    )
  )
}
