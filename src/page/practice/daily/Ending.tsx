import { Fragment } from 'react'
import { Link } from 'wouter'
import { plural } from '../../../lib/plural.ts'
import { DAILY_MINUTES, formatDay, postponedText } from './stores/schedule.ts'
import type { DaySummary } from './stores/summary.ts'
import { Button } from '../../design/Button.tsx'
import { LessonLink } from '../review/LessonLink.tsx'
import styles from '../review/Review.module.css'

interface Props {
  summary: DaySummary
  /** How many items are due or new, but do not fit into today. */
  more: number
  /** How many of those are due. */
  postponed: number
  hasPulls: boolean
  onMore(): void
}

/** [RV13] Today's result, and a look ahead. */
export function Ending({ summary: { reviewed, missed, ahead }, more, postponed, hasPulls, onMore }: Props) {
  const hasFuture = more > 0 || ahead.length > 0
  return (
    <section className={styles.box} aria-labelledby="done">
      <h2 id="done">
        {postponed > 0
          ? 'Today’s ten minutes are done'
          : reviewed > 0
            ? 'That is all for today'
            : `Nothing to review ${hasFuture ? 'today' : 'yet'}`}
      </h2>
      {reviewed > 0 && (
        <p className={styles.text}>
          You have reviewed {plural(reviewed, 'item')}.{' '}
          <b>
            You got {reviewed - missed.length} of {reviewed} right.
          </b>
        </p>
      )}
      {missed.length > 0 && (
        <>
          <h3 id="missed" className={styles.subheading}>
            Worth another look
          </h3>
          <ul className={styles.list} aria-labelledby="missed">
            {missed.map(({ lessonId, kind, name, title }) => (
              <li key={`${lessonId} ${name}`}>
                {{ pull: `“${title}”`, question: 'A question', own: 'A challenge on your code' }[kind]}, from{' '}
                <LessonLink id={lessonId} />
              </li>
            ))}
          </ul>
        </>
      )}
      {hasFuture && (
        <h3 id="ahead" className={styles.subheading}>
          What comes next
        </h3>
      )}
      {hasFuture && (
        <ul className={styles.list} aria-labelledby="ahead">
          {more > 0 && <li>{postponed > 0 ? postponedText(postponed) : 'You can review more tomorrow.'}</li>}
          {ahead.map(({ day, count, lessonIds }, place) => (
            <li key={day}>
              {place === 0 && more === 0 ? 'The next review is due on' : 'On'} {formatDay(day)}: {plural(count, 'item')}{' '}
              from{' '}
              {lessonIds.map((id, i) => (
                <Fragment key={id}>
                  {i > 0 && (i === lessonIds.length - 1 ? ' and ' : ', ')}
                  <LessonLink id={id} />
                </Fragment>
              ))}
            </li>
          ))}
        </ul>
      )}
      <p className={styles.soft}>
        {more > 0 ? (
          `Each day’s review takes at most ${DAILY_MINUTES} minutes.`
        ) : (
          <>
            A question that you get wrong in a lesson appears here the next day. Once you have passed a lesson, you also
            get challenges on your own code{hasPulls && ', and pull requests against its solution'}.
          </>
        )}
      </p>
      <p className={styles.buttons}>
        <Link href="/">Back to the course</Link>
        {more > 0 && <Button onPress={onMore}>Review one more</Button>}
      </p>
    </section>
  )
}
