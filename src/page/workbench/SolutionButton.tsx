import { Scale } from 'lucide-react'
import { useLessonStores } from '../lab/index.ts'
import { useCommand } from './commands/use-command.ts'
import { Button, Tooltip } from '../design/index.ts'
import { useIsShown } from './introduced-controls.ts'
import styles from './EditorBar.module.css'

export function useHasSolution(): boolean {
  const { folder, lesson } = useLessonStores()
  return folder === null && !lesson.hidesSolution && Object.keys(lesson.solution).length > 0
}

export function SolutionButton() {
  const command = useCommand()
  const isShown = useIsShown('solution')
  if (!useHasSolution() || !isShown) return null
  return (
    <Tooltip text="Compare your files with the solution" keys="Alt+S">
      <Button variant="quiet" size="sm" icon={<Scale />} aria-label="Solution" onPress={() => command('solution')}>
        <span className={styles.optional}>Solution</span>
      </Button>
    </Tooltip>
  )
}
