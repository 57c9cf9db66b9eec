import { useLesson } from '../lab/index.ts'
import { useProgress } from '../shared/hooks.tsx'
import { useSchoolSlots } from '../shared/school-slots.ts'
import { sittingText } from './sitting-text.ts'
import { useUnfinished, useWatchUnfinished } from '../course/use-unfinished.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Button, Kbd } from '../design/index.ts'
import styles from '../lesson/CheckBar.module.css'

/**
 * Stands where Check stands in other lessons. Under it, the platform is free to play with; the clock runs only in the
 * sitting.
 */
export default function SitBar() {
  const command = useCommand()
  const { id, minutes, sitting } = useLesson()
  const best = useProgress((progress) => progress.byLesson[id])
  const { isSitting } = useSchoolSlots()
  useWatchUnfinished()
  const begun = useUnfinished(({ sittings }) => sittings.find(({ lessonId, isDaily }) => lessonId === id && !isDaily))
  const noun = sitting?.count === 1 ? 'drill' : 'exam'
  const isOver = begun?.state === 'ended' || begun?.state === 'outdated'
  return (
    <>
      {begun && <p className={styles.clock}>{sittingText(begun)}</p>}
      <div className={styles.bar}>
        <Button variant="primary" onPress={() => command('sit')}>
          {isSitting || begun ? `${isOver ? 'Open' : 'Continue'} the ${noun}` : `Start the ${noun}…`}
        </Button>
        <div className={styles.outcome}>
          {best?.total ? `Your best: ${best.points} of ${best.pointsMax}` : `${minutes} minutes`}
        </div>
        <Kbd keys="Ctrl+Enter" />
      </div>
    </>
  )
}
