import type { StepState } from './stores/self-test.ts'
import { Badge, InlineCode } from '../../design/index.ts'
import styles from './SelfTestPage.module.css'

const BADGES = {
  waiting: <Badge>Waiting</Badge>,
  running: <Badge>Running…</Badge>,
  passed: <Badge meaning="healthy">Passed</Badge>,
  failed: <Badge meaning="failed">Failed</Badge>,
  skipped: <Badge>Skipped</Badge>,
}

export function Steps({ steps }: { steps: readonly StepState[] }) {
  return (
    <>
      <p role="status" className={styles.summary}>
        {summaryOf(steps)}
      </p>
      <ol className={styles.steps}>
        {steps.map(({ id, title, outcome, ms, detail, help }) => (
          <li key={id}>
            <h3>{title}</h3>
            <span className={styles.took}>
              {ms !== undefined && outcome !== 'skipped' && `${(ms / 1000).toFixed(1)} s`}
            </span>
            {BADGES[outcome]}
            {detail !== '' && (
              <p>
                <InlineCode text={detail} />
              </p>
            )}
            {help && (
              <p className={styles.help}>
                <InlineCode text={help} />
              </p>
            )}
          </li>
        ))}
      </ol>
    </>
  )
}

function summaryOf(steps: readonly StepState[]): string {
  const next = steps.findIndex(({ outcome }) => outcome === 'running' || outcome === 'waiting')
  if (next >= 0) return `Step ${next + 1} of ${steps.length}: ${steps[next]!.title}`
  const count = (wanted: StepState['outcome']) =>
    `${steps.filter(({ outcome }) => outcome === wanted).length} ${wanted}`
  return `Finished: ${count('passed')}, ${count('failed')}, ${count('skipped')}.`
}
