import type { DebugSession } from './stores/debug-session.ts'
import { useWorkspace } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import styles from './Debugger.module.css'

/** [U107] Says that the code in view is not the editor's. */
export function OlderCode({ session, step }: { session: DebugSession; step: number }) {
  if (!useWorkspace(() => session.isOlder(step))) return null
  return (
    <p className={`${styles.note} ${styles.older}`} role="status">
      <span>
        <b>This is older code.</b> It shows the file as it ran, without your later edits.
      </span>
      <Button size="sm" onPress={() => session.edit(step)}>
        Open the current code
      </Button>
    </p>
  )
}
