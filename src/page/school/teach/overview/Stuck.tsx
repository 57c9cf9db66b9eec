import { Link } from 'wouter'
import { plural } from '../../../../lib/plural.ts'
import { Badge, InlineCode } from '../../../design/index.ts'
import { replayAddress } from '../../staff/addresses.ts'
import { Card } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass, useLessonTitle } from '../../staff/use-class.ts'
import { joinWithDots } from '../../staff/format-text.ts'
import type { Open } from './Attention.tsx'
import styles from './overview.module.css'
import { ShortList } from './ShortList.tsx'

const FEW = 4

export function StuckLearners({ onOpen }: { onOpen: Open }) {
  const { id, overview } = useClass()
  const { stuck, stuckCount } = overview
  const titleOf = useLessonTitle()
  const count = stuckCount > stuck.length ? `the first ${stuck.length} of ${stuckCount}` : stuckCount
  return (
    <Card title="Who is stuck" aside={stuckCount > 0 && <Badge>{count}</Badge>}>
      {stuck.length === 0 && <p className={common.soft}>Nobody’s latest work fails a check.</p>}
      <ShortList first={FEW}>
        {stuck.map(({ learner, lesson, work, at, check, runs }) => (
          <li key={learner.id + lesson}>
            <div>
              <button type="button" className={common.link} onClick={() => onOpen(lesson, learner)}>
                {learner.name}
              </button>
              : <InlineCode text={check.title} />
              <p className={common.soft}>
                {joinWithDots(titleOf(lesson), timeText(at), runs > 1 && `${runs} failed runs in a row`)}
              </p>
            </div>
            <Link href={replayAddress(id, learner.id, lesson, work)}>Replay</Link>
          </li>
        ))}
      </ShortList>
    </Card>
  )
}

export function Mistakes() {
  const { mistakes } = useClass().overview
  const titleOf = useLessonTitle()
  return (
    <Card title="Common mistakes">
      {mistakes.length === 0 && <p className={common.soft}>No common mistakes at the moment.</p>}
      <ShortList first={FEW}>
        {mistakes.map(({ lesson, title, hint, learners, count }) => (
          <li key={lesson + title + hint}>
            <details className={styles.mistake}>
              <summary>
                <InlineCode text={title} />
                <span className={common.soft}>{joinWithDots(plural(count, 'learner'), titleOf(lesson))}</span>
              </summary>
              {hint !== '' && (
                <p>
                  Their hint: <InlineCode text={hint} />
                </p>
              )}
              <p className={common.soft}>
                {learners.map(({ name }) => name).join(', ')}
                {count > learners.length && ` and ${count - learners.length} more`}
              </p>
            </details>
          </li>
        ))}
      </ShortList>
    </Card>
  )
}
