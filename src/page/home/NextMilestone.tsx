import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { countText } from '../../views/reducers/units.ts'
import { LessonBar } from '../course/LessonBar.tsx'
import { lengthText, summariseProgress } from '../course/next-lesson.ts'
import { useNextLesson } from '../course/use-path.ts'
import { usePathName } from '../course/use-path-name.ts'
import styles from './Home.module.css'
import { findMilestone } from './milestone.ts'

export function NextMilestone() {
  const byLesson = useProgress((progress) => progress.byLesson)
  const milestone = findMilestone(useAppStores().cards, byLesson, usePathName(), useNextLesson())
  if (milestone === undefined) return null
  const { lessons, finished, minutesLeft } = summariseProgress(milestone.cards, byLesson)
  return (
    <section aria-labelledby="milestone">
      <h2 id="milestone">Next milestone</h2>
      <p className={styles.figure}>{milestone.title}</p>
      <p>
        {countText(lessons - finished, 'lesson')} to go, about {lengthText(minutesLeft)}.
      </p>
      <LessonBar cards={milestone.cards} />
    </section>
  )
}
