import { Loader } from 'lucide-react'
import { useState } from 'react'
import { pointsText } from '../../course/certify/self-study/certificate-sheet.ts'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import type { RegradeResult } from './stores/regrade.ts'
import type { Row } from './stores/verification.ts'
import { Button } from '../design/Button.tsx'
import { classes } from '../design/classes.ts'
import { Mark } from '../design/Mark.tsx'
import { OUTCOMES } from './Verdict.tsx'
import { Work } from './Work.tsx'
import styles from './verify.module.css'

/** This site's title for the lesson, if it has it. */
export const getWorkTitle = ({ exhibit, work }: Row): string => exhibit?.lesson.title ?? escapeBidi(work.title)

/** `onGrade` grades this lesson alone; null if it is the only one. */
interface Props {
  row: Row
  isRunning: boolean
  isBusy: boolean
  onGrade: (() => Promise<void>) | null
}

/** One lesson of a certificate. Its work is compared with the starter only once somebody opens it. */
export function WorkRow({ row, isRunning, isBusy, onGrade }: Props) {
  const [isOpen, setOpen] = useState(onGrade === null)
  const { work, exhibit, result } = row
  const outcome = result?.outcome ?? 'open'
  const { word, Icon } = isRunning ? { word: 'Grading…', Icon: Loader } : OUTCOMES[outcome]
  return (
    <li>
      <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <b>{getWorkTitle(row)}</b> <span>{pointsText([work])}</span>{' '}
          <span className={classes(styles.outcome, styles[outcome])}>
            <Icon aria-hidden="true" />
            {word}
          </span>
        </summary>
        {isOpen && (
          <div className={styles.opened}>
            {exhibit && <p>{exhibit.lesson.summary}</p>}
            {result && <Result result={result} />}
            {onGrade && exhibit && exhibit.kind !== 'flawed' && (
              <Button isDisabled={isBusy} onPress={() => void onGrade()}>
                Grade only this lesson
              </Button>
            )}
            <Work row={row} />
          </div>
        )}
      </details>
    </li>
  )
}

const Result = ({ result: { reason, lines } }: { result: RegradeResult }) => (
  <div>
    <p>{escapeBidi(reason)}</p>
    <ul className={styles.lines}>
      {lines.map(({ title, passed, note }, i) => (
        <li key={i}>
          <Mark meaning={passed ? 'healthy' : 'failed'} />
          <span className="visually-hidden">{passed ? 'Passed:' : 'Not passed:'}</span> {title}{' '}
          <span>{escapeBidi(note)}</span>
        </li>
      ))}
    </ul>
  </div>
)
