import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { toLocalDay } from '../shared/stores/progress/study-days.ts'
import { countText } from '../../views/reducers/units.ts'
import { dateText } from '../course/dates.ts'
import { useUnfinished } from '../course/use-unfinished.ts'
import styles from './Home.module.css'
import { listRecentDays, listStudyDays } from './study-calendar.ts'

const WEEKS = 4

/** [D30] A total that only grows, and a calendar. There is no streak, so a day off costs nothing. */
export function StudyDays() {
  const { studyDays } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const today = useUnfinished((unfinished) => unfinished.today)
  // Without a time zone, this is noon on that date wherever the learner is.
  const recent = listRecentDays(Date.parse(`${today}T12:00`), WEEKS)
  const days = listStudyDays(studyDays(), Object.values(byLesson))
  const studied = recent.filter((day) => days.includes(toLocalDay(day)))
  return (
    <section aria-labelledby="days">
      <h2 id="days">Days of study</h2>
      {days.length > 0 ? (
        <p className={styles.figure}>{countText(days.length, 'day')} so far</p>
      ) : (
        <p>A day counts once you do an exercise, a check or a review.</p>
      )}
      <div
        className={styles.calendar}
        role="img"
        aria-label={`In the last ${WEEKS} weeks: ${studied.map(dateText).join(', ') || 'none yet'}`}
      >
        {[...'MTWTFSS'].map((letter, i) => (
          <b key={i}>{letter}</b>
        ))}
        {recent.map((day) => (
          <span key={day} title={dateText(day)} data-studied={studied.includes(day) || undefined}>
            {new Date(day).getDate()}
          </span>
        ))}
      </div>
    </section>
  )
}
