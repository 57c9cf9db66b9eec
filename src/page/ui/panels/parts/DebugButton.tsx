import { Bug } from 'lucide-react'
import { useLessonStores } from '../../../stores/index.ts'
import { Button } from '../../design/index.ts'

/** [DB1] Opens the debugger on an event of the log in view. `before`: puts that log in view first. */
export function DebugButton({ seq, isQuiet, before }: { seq: number; isQuiet?: boolean; before?(): void }) {
  const { ui } = useLessonStores()
  const debug = () => {
    before?.()
    ui.getState().debug(seq)
  }
  return (
    <Button size="sm" variant={isQuiet ? 'quiet' : 'secondary'} icon={<Bug aria-hidden />} onPress={debug}>
      Debug
    </Button>
  )
}
