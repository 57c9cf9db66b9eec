import { useProgress } from '../../stores/index.ts'
import styles from './DefencePage.module.css'

/** [DF16] What a score does not show. */
export function Caveats({ id }: { id: string }) {
  const isBorrowed = useProgress(({ byLesson }) => byLesson[id]?.aid === 'solution')
  return (
    <p className={styles.caveat}>
      {isBorrowed && <b>You passed this lesson with the model solution, so this code may not be your own. </b>}
      Nobody supervises this defence, so it can be done with help. Your certificate says so too.
    </p>
  )
}
