import type { Failure } from '../../../../views/metrics/questions.ts'
import styles from './explore.module.css'

/** What is wrong with an expression, where, and the way out. */
export function Problem({
  id,
  failure: { error, place, help },
  expression,
}: {
  id: string
  failure: Failure
  expression: string
}) {
  const [from, to] =
    place === null ? [0, 0] : [Math.min(place.from, expression.length), Math.max(place.to, place.from + 1)]
  return (
    <div id={id} role="status" className={styles.problem}>
      {place !== null && expression !== '' && (
        <code>
          {expression.slice(0, from)}
          <mark>{expression.slice(from, to) || ' '}</mark>
          {expression.slice(to)}
        </code>
      )}
      <p>
        <b>{error.charAt(0).toUpperCase() + error.slice(1)}.</b>
        {help !== '' && ` ${help}`}
      </p>
    </div>
  )
}
