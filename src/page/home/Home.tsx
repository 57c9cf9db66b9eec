import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useSchoolSlots } from '../shared/school-slots.ts'
import { goToHeading } from '../course/headings.ts'
import { standingText, summariseProgress } from '../course/next-lesson.ts'
import { listPaths } from '../course/paths.ts'
import { TestedOut } from '../course/TestedOut.tsx'
import { usePath } from '../course/use-path.ts'
import styles from './Home.module.css'
import { NextGoal } from './NextGoal.tsx'
import { Resume } from './Resume.tsx'
import { ReviewsDue } from '../practice/daily/ReviewsDue.tsx'
import { StudyDays } from './StudyDays.tsx'
import { Unfinished } from './Unfinished.tsx'

/** [D29] The top of the first page, for a learner who has begun. In a class, its agenda takes the goal's place. */
export function Home() {
  const { title, cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const { path, name } = usePath()
  const { agenda, nextStep } = useSchoolSlots()
  const paths = listPaths(cards)
  return (
    <div className={styles.home}>
      <h1>{title || 'Welcome back'}</h1>
      <p className={styles.standing}>
        {paths.length > 1 && `${paths.find((one) => one.name === name)!.title}: `}
        <span>{standingText(summariseProgress(path, byLesson))}.</span>{' '}
        {paths.length > 1 && (
          <button type="button" className={styles.plain} onClick={() => goToHeading('path')}>
            Change your path
          </button>
        )}
      </p>
      <TestedOut cards={cards} className={styles.standing} />
      {nextStep}
      <Unfinished besidesNext={!agenda} />
      <div className={styles.cards}>
        {agenda ? <div className={styles.agenda}>{agenda}</div> : <Resume />}
        <ReviewsDue figureClass={styles.figure} />
        <StudyDays />
        {!agenda && <NextGoal />}
      </div>
    </div>
  )
}
