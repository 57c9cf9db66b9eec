import { useState } from 'react'
import { canEdit, useLessonStores, useWorkspace } from '../lab/index.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { areFilesEqual, beginWith, type StartingPoint, type StartingPoints } from './stores/milestones.ts'
import { startOver } from '../workbench/stores/start-over.ts'
import { offerUndo } from '../workbench/commands/undo.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, plainToast } from '../design/index.ts'
import styles from './MilestoneFiles.module.css'

const titleOf = ({ from }: StartingPoint): string => (from === null ? 'the previous milestone' : `“${from.title}”`)

/** [D17] Says where the files of a milestone come from, and offers the other ways to begin. */
export default function MilestoneFiles({ beginnings: { own, model } }: { beginnings: StartingPoints }) {
  const stores = useLessonStores()
  const { workspace } = stores
  const { progress } = useAppStores()
  const isOwn = useWorkspace(({ files }) => own !== null && areFilesEqual(files, own.files))
  const isModel = useWorkspace(({ files }) => model !== null && areFilesEqual(files, model.files))
  const isDisabled = useWorkspace(({ hold }) => !canEdit(hold))
  const [chosen, choose] = useState<StartingPoint | null>(null)
  const nameOf = (one: StartingPoint): string =>
    `${one === own ? 'your files from' : 'the model solution of'} ${titleOf(one)}`
  const begin = (one: StartingPoint) => {
    startOver(stores, progress, Date.now(), () => beginWith(workspace, one))
    offerUndo(workspace, `You now have ${nameOf(one)}.`, plainToast)
    choose(null)
  }
  // Only edits that exist nowhere else need a confirmation.
  const offer = isOwn || isModel ? begin : choose
  const current = isOwn ? own : isModel ? model : null

  return (
    <section className={styles.files} aria-label="Your project’s files">
      <p>
        {current !== null
          ? `You are starting with ${nameOf(current)}.`
          : own === null && model === null
            ? 'This milestone builds on the earlier ones. Their checks run here too.'
            : 'You are working on this milestone’s own copy of the project.'}
        {isOwn &&
          own!.leftOut.length > 0 &&
          ` Your changes to these provided files were not copied: ${own!.leftOut.join(', ')}.`}
      </p>
      {own !== null && !isOwn && (
        <Button size="sm" isDisabled={isDisabled} onPress={() => offer(own)}>
          Copy my earlier files
        </Button>
      )}
      {model !== null && !isModel && (
        <Button size="sm" isDisabled={isDisabled} onPress={() => offer(model)}>
          Start from the model solution
        </Button>
      )}
      {chosen !== null && (
        <Dialog
          title="Replace this milestone’s files?"
          isOpen
          onClose={() => choose(null)}
          role="alertdialog"
          actions={
            <>
              <Button onPress={() => choose(null)}>Keep my edits</Button>
              <Button variant="danger" onPress={() => begin(chosen)}>
                Replace
              </Button>
            </>
          }
        >
          You get {nameOf(chosen)}. Your edits in this milestone are kept as an earlier version.
        </Dialog>
      )}
    </section>
  )
}
