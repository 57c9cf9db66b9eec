import { partsOfFailure } from '../../../contract/failure-text.ts'
import { findFirstFailure } from '../../shared/stores/progress/check-summary.ts'
import { logKey, useChecks } from '../../lab/index.ts'
import { InlineCode } from '../../design/index.ts'
import { FailureMessage } from './FailureMessage.tsx'
import { Findings } from './Findings.tsx'
import styles from './FirstFailure.module.css'

/** [G48] Explains the first failure while the other checks still run. Its height is fixed, so that no row moves. */
export function FirstFailure() {
  const result = useChecks(({ results }) => findFirstFailure(results))
  const log = useChecks(({ logs }) => result && logs.get(logKey(result.id, result.seed)))
  if (result === undefined) return <p className={styles.box}>No failure to show so far.</p>
  return (
    <section className={styles.box} data-failed aria-label="First failure" tabIndex={0}>
      <b>
        <InlineCode text={result.title} />
      </b>
      <Findings findings={partsOfFailure(result).lead} isMistake />
      <FailureMessage result={result} log={log} isBrief />
    </section>
  )
}
