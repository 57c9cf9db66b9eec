import { useEffect, useRef } from 'react'
import { useStore } from 'zustand/react'
import { CHALLENGES, scoreOf } from '../../../contract/defence.ts'
import { plural } from '../../../lib/plural.ts'
import type { OpenDefence } from './stores/defences.ts'
import { Button } from '../../design/Button.tsx'
import { InlineCode } from '../../design/InlineCode.tsx'
import type { LessonApp } from '../../lesson/stores/ports.ts'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import review from '../review/Review.module.css'
import { Caveats } from './Caveats.tsx'
import styles from './DefencePage.module.css'
import { Onward } from './Onward.tsx'

/** [DF16] The score, and how it came about. */
export function Ending({ defence: { lab, store }, onAgain }: { defence: OpenDefence; onAgain(): void }) {
  const { challenges, marks, total } = useStore(store)
  const passed = useProgress(({ byLesson }) => byLesson[lab.lesson.id])
  const { due } = useAppStores<LessonApp>().followUp(lab.lesson, passed)
  const box = useRef<HTMLElement>(null)
  useEffect(() => box.current!.focus(), [])
  return (
    <section ref={box} tabIndex={-1} className={styles.narrow} aria-labelledby="score">
      <h2 id="score">
        You scored {scoreOf(marks)} of {total}
      </h2>
      <p className={review.text}>
        The score is recorded with your progress.
        {total < CHALLENGES.short && ` Your code was too short for more than ${plural(total, 'challenge')}.`}
        {marks.length < total &&
          ` The defence ended early, so ${plural(total - marks.length, 'challenge')} could not be graded and earned no points.`}
      </p>
      <ol className={styles.marks} aria-label="Your marks">
        {marks.map(({ points, reason }, i) => (
          <li key={i} data-points={points}>
            <b>{{ 1: '+1', 0: '0', '-1': '−1' }[points]}</b>
            <span>
              <b>{challenges[i]!.question.kind === 'review' ? 'Review it' : 'Catch it'}.</b>{' '}
              <InlineCode text={reason} />
            </span>
          </li>
        ))}
      </ol>
      <Caveats />
      <Onward id={lab.lesson.id} due={passed?.defences && due}>
        <Button onPress={onAgain}>Defend it again</Button>
      </Onward>
    </section>
  )
}
