import { Bug } from 'lucide-react'
import type { DebugTarget } from '../../../contract/debug-target.ts'
import { useLessonStores } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'

/** [DB1] Opens the debugger on an event of the log in view, or of the check's log that `show` puts in view. */
export function DebugButton({
  isQuiet,
  show,
  ...target
}: DebugTarget & { isQuiet?: boolean; show?(this: void): void }) {
  const { ui } = useLessonStores()
  const debug = () => (show ? ui.getState().debugCheck(target, show) : ui.getState().debug(target.seq, target.at))
  return (
    <Button size="sm" variant={isQuiet ? 'quiet' : 'secondary'} icon={<Bug aria-hidden />} onPress={debug}>
      Debug
    </Button>
  )
}
