import { Check } from 'lucide-react'
import summaries from 'virtual:lesson-summaries'
import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useProgress } from '../shared/hooks.tsx'
import type { PathName } from '../shared/stores/settings.ts'
import { useSchoolSlots, type LessonMark } from '../shared/school-slots.ts'
import styles from './LessonRow.module.css'
import { hasOwnRecord, isOnPath } from './path-name.ts'
import { hasBegun } from './result-text.ts'
import { usePathName } from './use-path-name.ts'
import { isUnfinished, useUnfinished } from './use-unfinished.ts'

/** A lesson in a list of lessons. */
export function LessonRow({ card }: { card: LessonCard }) {
  const aside = asideText(card, usePathName())
  const mark = useSchoolSlots().marks?.[card.id]
  return (
    <li>
      <Link href={`/lesson/${card.id}`} className={styles.lesson}>
        <span className={styles.state}>
          <LessonState id={card.id} mark={mark} />
        </span>
        <span className={styles.text}>
          <span className={styles.lessonTitle}>
            <span {...card.language}>{card.title}</span> {aside && <small className={styles.further}>{aside}</small>}
          </span>
          <span className={styles.summary}>
            <span {...card.language}>{card.summary || summaries[card.id]}</span>
          </span>
          {mark?.note}
        </span>
        <span className={styles.facts}>
          {card.minutes} min<span className={styles.points}>{mark?.points ?? countText(card.points, 'point')}</span>
        </span>
      </Link>
    </li>
  )
}

function asideText(card: LessonCard, path: PathName): string {
  const { isOfClass, isOptional, isFurther } = card
  if (isOfClass) return 'For your class'
  if (isOptional) return 'Optional'
  if (hasOwnRecord(path)) return isOnPath(card, path) ? '' : 'Not on your path'
  return isFurther ? 'Further study' : ''
}

/** How full the ring of a started lesson is before any check has passed. */
const STARTED = 0.05

/** A ring that fills with every passed check, and becomes a tick when all have passed. */
function LessonState({ id, mark }: { id: string; mark: LessonMark | undefined }) {
  const progress = useProgress((state) => state.byLesson[id])
  const passed = progress?.passed.length ?? 0
  const total = progress?.total ?? 0
  const isStarted = useUnfinished((state) => isUnfinished(state, id)) || hasBegun(progress)
  const words =
    mark?.words ?? (total > 0 ? `${passed} of ${total} checks passed` : isStarted ? 'Started' : 'Not started')
  const share = mark?.share ?? (passed > 0 ? passed / total : isStarted ? STARTED : 0)
  return (
    <>
      {isComplete(progress) ? (
        <span className={styles.done}>
          <Check aria-hidden="true" />
        </span>
      ) : (
        <svg width="20" height="20" viewBox="0 0 20 20" className={styles.ring} aria-hidden="true">
          <circle cx="10" cy="10" r="8" pathLength="1" />
          {share > 0 && (
            <circle className={styles.share} cx="10" cy="10" r="8" pathLength="1" strokeDasharray={`${share} 1`} />
          )}
        </svg>
      )}
      <span className="visually-hidden">{words}: </span>
    </>
  )
}
