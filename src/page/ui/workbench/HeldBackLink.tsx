import { useRun, useUi, useWorkspace } from '../../stores/index.ts'
import { heldBackText } from './held-back-text.ts'

/** Links to the line that keeps a service from running the latest edit. */
export default function HeldBackLink() {
  const held = useRun((run) => run.held)
  const active = useWorkspace((workspace) => workspace.active)
  const revealCode = useUi((ui) => ui.revealCode)
  const first = held[0]
  if (first === undefined) return null
  return (
    <button type="button" title={first.message} onClick={() => revealCode(first.path, first.line)}>
      {heldBackText(held, active)}
    </button>
  )
}
