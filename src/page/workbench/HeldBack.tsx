import { useRun, useUi, useWorkspace } from '../lab/index.ts'
import { heldBackText } from './held-back-text.ts'
import styles from './HeldBack.module.css'

/**
 * Says under the code that a service is still running its last working version, and links to the line that has to be
 * corrected.
 */
export function HeldBack() {
  const held = useRun((run) => run.held)
  const active = useWorkspace((workspace) => workspace.active)
  const revealCode = useUi((ui) => ui.revealCode)
  const first = held[0]
  return (
    <span className={styles.held} role="status">
      {first !== undefined && (
        <button type="button" title={first.message} onClick={() => revealCode(first.path, first.line)}>
          {heldBackText(held, active)}
        </button>
      )}
    </span>
  )
}
