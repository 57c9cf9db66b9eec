import { isFailure } from '../../../contract/check-outcome.ts'
import { GUARDS_EXPLAINED } from '../../../contract/guards.ts'
import type { OfficialResult } from '../../../contract/school.ts'
import { InlineCode, Mark } from '../../design/index.ts'
import styles from './CheckPoints.module.css'

type Run = OfficialResult['checks'][number]

function worthText({ points, cost }: Run, hasFailed: boolean): string {
  if (cost === undefined) return `${hasFailed ? 0 : points} of ${points}`
  return hasFailed && cost > 0 ? `\u2212${cost}` : 'guard'
}

/** [G83] What each check of an official result has earned or cost. */
export function CheckPoints({ checks }: Pick<OfficialResult, 'checks'>) {
  const counted = checks.filter(({ outcome }) => outcome !== 'skipped')
  if (counted.length === 0) return null
  return (
    <details className={styles.checks}>
      <summary>Points for each check</summary>
      <ul>
        {[...Map.groupBy(counted, ({ number }) => number)].map(([number, runs]) => {
          const hasFailed = runs.some(isFailure)
          return (
            <li key={number}>
              <Mark meaning={hasFailed ? 'failed' : 'healthy'} />
              <span>
                <span className="visually-hidden">{hasFailed ? 'Fails: ' : 'Passes: '}</span>
                <InlineCode text={runs[0]!.title} />
              </span>
              <span className={styles.worth}>{worthText(runs[0]!, hasFailed)}</span>
            </li>
          )
        })}
      </ul>
      {counted.some(({ cost }) => cost !== undefined) && <p>{GUARDS_EXPLAINED}</p>}
    </details>
  )
}
