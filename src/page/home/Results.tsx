import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import type { Incident } from '../sittings/stores/incident-history.ts'
import { dateText } from '../course/dates.ts'
import { resultText } from '../course/result-text.ts'
import styles from './Results.module.css'
import { isUnfinished, useUnfinished } from '../course/use-unfinished.ts'
import type { SittingApp } from '../sittings/stores/open.ts'

/** The learner's best result in each of these lessons. */
export function Results({ cards }: { cards: readonly LessonCard[] }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const unfinished = useUnfinished((state) => state)
  return (
    <ul className={styles.results}>
      {cards.map((card) => (
        <li key={card.id}>
          <Link href={`/lesson/${card.id}`} {...card.language}>
            {card.title}
          </Link>{' '}
          <span data-passed={isComplete(byLesson[card.id])}>
            {resultText(card, byLesson[card.id], isUnfinished(unfinished, card.id))}
          </span>
          {byLesson[card.id]?.defences?.slice(-1).map(({ at, score, challenges }) => (
            <span key={at}>
              {' '}
              · Latest defence: {score} of {challenges}
            </span>
          ))}
        </li>
      ))}
    </ul>
  )
}

/** How many of the latest incidents are listed. */
const LISTED = 5

/** The incidents of the day that the learner has handed in. */
export function Incidents() {
  const { loadIncidents } = useAppStores<SittingApp>()
  const [incidents, setIncidents] = useState<Incident[] | 'failed'>([])
  useEffect(() => void loadIncidents().then(setIncidents, () => setIncidents('failed')), [loadIncidents])
  return (
    <section aria-labelledby="incidents">
      <h2 id="incidents">Incident of the day</h2>
      <p>
        {incidents === 'failed'
          ? 'Your incidents could not be loaded. Reload the page to try again.'
          : incidents.length === 0
            ? 'Go on call, with a new incident every day.'
            : `You have passed ${incidents.filter(({ passed }) => passed).length} of ${countText(incidents.length, 'incident')} from the drill. ` +
              'This list is stored only in this browser.'}{' '}
        <Link href="/today">Open today’s incident</Link>
      </p>
      {incidents !== 'failed' && incidents.length > 0 && (
        <ul className={styles.results}>
          {incidents.slice(0, LISTED).map(({ day, passed }) => (
            <li key={day}>
              {/* Without a time zone, this is noon on that date wherever the learner is. */}
              {dateText(Date.parse(`${day}T12:00`))}{' '}
              <span data-passed={passed}>{passed ? 'Passed' : 'Not passed'}</span>
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}
