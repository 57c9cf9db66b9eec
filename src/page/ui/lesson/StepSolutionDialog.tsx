import { useState } from 'react'
import type { CodingStep } from '../../../course/diff/coding-steps.ts'
import { computeFileEdits } from '../../stores/files.ts'
import { canEdit, useLessonStores, useWorkspace } from '../../stores/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, Tabs, plainToast } from '../design/index.ts'
import { offerUndo } from '../workbench/commands/undo.ts'
import { FileComparison } from '../workbench/FileComparison.tsx'
import styles from './StepButtons.module.css'

/** [U72] Shows what one step changes, and lets a learner who is stuck go on from there. */
export default function StepSolutionDialog({ step, onClose }: { step: CodingStep; onClose(): void }) {
  const { lesson, workspace, versions } = useLessonStores()
  const { title, before, after } = step
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const paths = Object.keys(computeFileEdits(before, after)).sort()
  const [path, setPath] = useState(paths[0] ?? '')
  const use = async () => {
    const store = await versions!()
    await store.getState().load()
    const result = store.getState().restore({ edits: computeFileEdits(lesson.start, after) })
    if (result === 'restored') offerUndo(workspace, `Your files now have the solution of “${title}”.`, plainToast)
    else
      plainToast(result === 'same' ? 'Your files already have this solution.' : 'Another tab is editing these files.')
    onClose()
  }
  return (
    <Dialog
      title={`Solution: ${title}`}
      isOpen
      onClose={onClose}
      size="lg"
      actions={
        <>
          <Button onPress={onClose}>I’ll write it myself</Button>
          {versions && (
            <Button variant="primary" isDisabled={!isEditable} onPress={() => void use()}>
              Use this solution
            </Button>
          )}
        </>
      }
    >
      <p className={styles.about}>
        Using it replaces {lesson.milestone ? 'your whole project' : 'your files'} with the model solution up to this
        step. Your own work is kept as an earlier version.
      </p>
      <Tabs
        label="Files that this step changes"
        selected={path}
        onSelect={setPath}
        items={paths.map((id) => ({
          id,
          title: id,
          content: (
            <FileComparison
              path={id}
              mine={before[id] ?? ''}
              theirs={after[id] ?? ''}
              whose="The step’s"
              isBrief
              labels={['Before this step', 'After this step']}
            />
          ),
        }))}
      />
    </Dialog>
  )
}
