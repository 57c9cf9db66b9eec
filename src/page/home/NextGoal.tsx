import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { countText } from '../../views/reducers/units.ts'
import { LessonBar } from '../course/LessonBar.tsx'
import { lengthText, summariseProgress } from '../course/next-lesson.ts'
import { useNextLesson } from '../course/use-path.ts'
import { usePathName } from '../course/use-path-name.ts'
import styles from './Home.module.css'
import { findGoal } from './goal.ts'

export function NextGoal() {
  const byLesson = useProgress((progress) => progress.byLesson)
  const goal = findGoal(useAppStores().cards, byLesson, usePathName(), useNextLesson())
  if (goal === undefined) return null
  const { lessons, finished, minutesLeft } = summariseProgress(goal.cards, byLesson)
  return (
    <section aria-labelledby="goal">
      <h2 id="goal">Next goal</h2>
      <p className={styles.figure}>{goal.title}</p>
      <p>
        {countText(lessons - finished, 'lesson')} to go, about {lengthText(minutesLeft)}.
      </p>
      <LessonBar cards={goal.cards} />
    </section>
  )
}
