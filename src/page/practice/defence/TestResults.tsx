import { plural } from '../../../lib/plural.ts'
import type { TestRun } from './stores/lab.ts'
import { Mark } from '../../design/Mark.tsx'
import styles from './Defence.module.css'

export const isPassing = ({ problem, passed, failed }: TestRun): boolean =>
  problem === '' && failed.length === 0 && passed.length > 0

interface Props {
  answer: TestRun
  isStale: boolean
  /** What the tests ran on. */
  on?: string
  /** That code has a bug, so a failure is the good news. */
  shouldFail?: boolean
}

/** How the candidate's tests fare on their own code. */
export function TestResults({ answer, isStale, on = 'your code', shouldFail = false }: Props) {
  const { problem, passed, failed } = answer
  const count = passed.length + failed.length
  return (
    <div className={styles.results}>
      <p>
        <Mark meaning={(shouldFail ? failed.length > 0 : isPassing(answer)) ? 'healthy' : 'failed'} />{' '}
        <b>{count === 0 ? 'No test ran.' : `${passed.length} of ${plural(count, 'test')} passed on ${on}.`}</b>
        {shouldFail && isPassing(answer) && ' None of them notices its mistake.'}
        {isStale && ' You have edited the file since that run.'}
      </p>
      {problem !== '' && <pre>{problem}</pre>}
      {failed.map(([name, message]) => (
        <pre key={name}>
          <b>{name}</b>
          {`\n${message}`}
        </pre>
      ))}
    </div>
  )
}
