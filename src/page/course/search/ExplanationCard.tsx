import { InlineCode } from '../../design/InlineCode.tsx'
import type { Explanation } from './explanations/explanation.ts'
import styles from './ExplanationCard.module.css'

/** [K39] It stands among the results, so that a learner can read it without leaving the lab. */
export function ExplanationCard({ explanation: { title, meaning, cause, fix } }: { explanation: Explanation }) {
  return (
    <section className={styles.card} aria-label="Explanation">
      <h2>{title}</h2>
      <p>
        <InlineCode text={meaning} />
      </p>
      {cause !== undefined && (
        <p>
          <b>Usual cause.</b> <InlineCode text={cause} />
        </p>
      )}
      <p>
        <b>What to do.</b> <InlineCode text={fix} />
      </p>
    </section>
  )
}
