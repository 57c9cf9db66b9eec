import { Bug } from 'lucide-react'
import type { DebugTarget } from '../../../../contract/debug-target.ts'
import { useLessonStores } from '../../../stores/index.ts'
import { Button } from '../../design/index.ts'

/** [DB1] Opens the debugger on an event of the log in view. `before`: puts that log in view first. */
export function DebugButton({ seq, at, isQuiet, before }: DebugTarget & { isQuiet?: boolean; before?(): void }) {
  const { ui } = useLessonStores()
  const debug = () => {
    before?.()
    ui.getState().debug(seq, at)
  }
  return (
    <Button size="sm" variant={isQuiet ? 'quiet' : 'secondary'} icon={<Bug aria-hidden />} onPress={debug}>
      Debug
    </Button>
  )
}
