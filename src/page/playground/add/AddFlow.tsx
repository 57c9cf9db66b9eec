import { useRef, useState } from 'react'
import type { AddKind, AddPlan, Scaffold } from '../../../contract/scaffold.ts'
import { useLessonStores, useWorkspace, type Loss } from '../../lab/index.ts'
import { plainToast } from '../../design/index.ts'
import { undoOrAsk } from '../../workbench/commands/undo.ts'
import { sendWhenUp } from '../../workbench/ensure-lab.ts'
import { AddDialog } from './AddDialog.tsx'
import { Added } from './Added.tsx'
import { KINDS } from './kinds.ts'
import { restartIfRunning } from './restart.ts'
import styles from './Add.module.css'

export interface AddFlowProps {
  scaffold: Scaffold
  /** What the learner wants to add; null while the dialog is closed. */
  kind: AddKind | null
  onClose(): void
}

interface Addition {
  object: string
  plan: AddPlan
  loss: Loss
}

/** Asks, applies the addition as one step that can be undone, and says what to try. */
export function AddFlow({ scaffold, kind, onClose }: AddFlowProps) {
  const stores = useLessonStores()
  const { workspace, run } = stores
  const lost = useWorkspace((state) => state.lost)
  const [additions, setAdditions] = useState<readonly Addition[]>([])
  /** Resolves once the lab that runs is that of the latest change. */
  const restarted = useRef(Promise.resolve())
  const restart = () => (restarted.current = restarted.current.then(() => restartIfRunning(run)))

  const add = (object: string, plan: AddPlan) => {
    workspace.getState().applyEdits(plan.edits, plan.show)
    setAdditions([...additions, { object, plan, loss: workspace.getState().lost.at(-1)! }])
    onClose()
    void restart()
  }
  const undo = ({ object, loss }: Addition) =>
    void undoOrAsk(workspace, loss, plainToast, () => {
      plainToast(`Removed ${object}.`)
      void restart()
    })

  // After an undo, the addition before it is the latest again.
  const latest = additions.findLast(({ loss }) => lost.includes(loss))
  return (
    <>
      <div role="status" className={styles.outcome}>
        {latest && (
          <Added
            object={latest.object}
            plan={latest.plan}
            onSend={(request) => void restarted.current.then(() => sendWhenUp(stores, request))}
            onUndo={() => undo(latest)}
            onDismiss={() => setAdditions([])}
          />
        )}
      </div>
      {kind !== null && (
        <AddDialog scaffold={scaffold} kind={kind} onAdd={(plan) => add(KINDS[kind].object, plan)} onClose={onClose} />
      )}
    </>
  )
}
