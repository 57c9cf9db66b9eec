import type { ReactNode } from 'react'
import { SECOND } from '../../lib/time.ts'
import { Mark } from '../design/Mark.tsx'
import styles from './CustomerChart.module.css'
import { scaleShifts } from './stores/chart.ts'
import type { Outcome } from './stores/schemas.ts'
import { outcomeText } from './stores/wording.ts'

interface Props {
  versions: { name: string; outcome: Outcome }[]
  /** Shades the time of the trigger, which the learner knows only at the end. */
  showsTrigger?: boolean
  /** What stands beside each version's name. */
  action?(index: number): ReactNode
}

/** A row for each deployed version, with a bar for each customer. Those who were hurt have tall ones. */
export function CustomerChart({ versions, showsTrigger = false, action }: Props) {
  const { x, from, to } = scaleShifts(versions.map(({ outcome }) => outcome))
  return (
    <div className={styles.chart}>
      <ol aria-label="Customers">
        {versions.map(({ name, outcome }, index) => (
          <li key={index}>
            <p>
              <Mark meaning={outcome.isHealthy ? 'healthy' : 'failed'} /> <b>{name}</b>{' '}
              <span>{outcomeText(outcome)}</span> {action?.(index)}
            </p>
            <svg aria-hidden="true">
              {showsTrigger && outcome.problem === '' && (
                <rect
                  x={`${x(outcome.times.triggered)}%`}
                  width={`${Math.max(0.5, x(outcome.times.cleared) - x(outcome.times.triggered))}%`}
                  height="100%"
                />
              )}
              {outcome.customers.map(({ t, isHurt }, i) => (
                <line key={i} x1={`${x(t)}%`} x2={`${x(t)}%`} y1={isHurt ? 0 : '62%'} y2="100%" data-hurt={isHurt} />
              ))}
            </svg>
          </li>
        ))}
      </ol>
      <p className={styles.axis} aria-hidden="true">
        <span>{Math.round(from / SECOND)} s</span>
        <span>One bar per customer{showsTrigger && '; the trigger is shaded'}</span>
        <span>{Math.round(to / SECOND)} s</span>
      </p>
    </div>
  )
}
