import { Play, RotateCw, Square } from 'lucide-react'
import { useRun, useStarting, useUi, isLive } from '../lab/index.ts'
import { useCommand } from './commands/use-command.ts'
import { Button, IconButton, Tooltip } from '../design/index.ts'
import { useMainAction } from './use-main-action.ts'
import styles from './Header.module.css'

export function RunControls() {
  const command = useCommand()
  const status = useRun((run) => run.status)
  const live = isLive({ status })
  const starting = useStarting()
  const isMain = useMainAction() === 'run'
  const showSheet = useUi((ui) => ui.showSheet)
  const run = () => {
    command('run')
    // Enlarged code would hide the lab as it starts.
    if (!live) showSheet('panels')
  }
  return (
    <div className={styles.controls} role="group" aria-label="Lab">
      {live && (
        <IconButton label="Stop the lab" keys="Ctrl+." size="sm" variant="secondary" onPress={() => command('stop')}>
          <Square fill="currentColor" />
        </IconButton>
      )}
      <Tooltip text={live ? 'Run again from the start' : 'Run the lab'} keys={live ? undefined : 'Ctrl+S'}>
        <Button
          size="sm"
          variant={isMain ? 'primary' : 'secondary'}
          icon={live ? <RotateCw /> : <Play />}
          isDisabled={starting}
          onPress={run}
        >
          {starting ? 'Starting…' : live ? 'Run again' : 'Run'}
        </Button>
      </Tooltip>
    </div>
  )
}
