import { useLesson, useProgress } from '../../stores/index.ts'
import { useSchoolSlots } from '../common/school-slots.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Button, Kbd } from '../design/index.ts'
import styles from './CheckBar.module.css'

/**
 * Stands where Check stands in other lessons. Under it, the platform is free to play with; the clock runs only in the
 * sitting.
 */
export function SitBar() {
  const command = useCommand()
  const { id, minutes, sitting } = useLesson()
  const best = useProgress((progress) => progress.byLesson[id])
  const { isSitting } = useSchoolSlots()
  return (
    <div className={styles.bar}>
      <Button variant="primary" onPress={() => command('sit')}>
        {isSitting ? 'Continue the exam' : `Start the ${sitting?.count === 1 ? 'drill' : 'exam'}…`}
      </Button>
      <div className={styles.outcome}>
        {best?.total ? `Your best: ${best.points} of ${best.pointsMax}` : `${minutes} minutes`}
      </div>
      <Kbd keys="Ctrl+Enter" />
    </div>
  )
}
