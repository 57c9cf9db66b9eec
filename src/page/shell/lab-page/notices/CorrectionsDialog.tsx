import { useState } from 'react'
import { listLessonCorrections, type Correction } from '../../../lesson/stores/lesson-corrections.ts'
import { useLessonStores, useWorkspace } from '../../../lab/index.ts'
import { offerUndo } from '../../../workbench/commands/undo.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Button, Tabs, plainToast } from '../../../design/index.ts'
import { FileComparison } from '../../../workbench/FileComparison.tsx'
import styles from './Corrections.module.css'

/** Shows what a corrected lesson has changed in each file, and lets the learner apply it. */
export default function CorrectionsDialog({ onClose }: { onClose(): void }) {
  const { workspace } = useLessonStores()
  const known = useWorkspace((state) => state.known)
  const start = useWorkspace((state) => state.start)
  const files = useWorkspace((state) => state.files)
  const corrections = listLessonCorrections({ known, start, files })
  const [path, setPath] = useState(corrections[0]?.path ?? '')
  const done = () => {
    workspace.getState().knowStart()
    onClose()
  }
  return (
    <Dialog
      title="What the correction changes"
      isOpen
      onClose={onClose}
      size="lg"
      actions={
        <>
          <Button onPress={onClose}>Decide later</Button>
          <Button variant="primary" onPress={done}>
            Done
          </Button>
        </>
      }
    >
      <Tabs
        label="Corrected files"
        selected={path}
        onSelect={setPath}
        items={corrections.map((correction) => ({
          id: correction.path,
          title: correction.path,
          content: <OneFile correction={correction} />,
        }))}
      />
    </Dialog>
  )
}

function OneFile({ correction }: { correction: Correction }) {
  const { path, before, after, kind, merged } = correction
  const { workspace } = useLessonStores()
  const mine = useWorkspace((state) => state.files[path] ?? null)
  const take = () => {
    workspace.getState().correct(path, merged)
    offerUndo(workspace, `${path} has the correction.`, plainToast)
  }
  return (
    <div className={styles.file}>
      <p className={styles.words}>
        {WORDS[kind]}
        {kind !== 'there' && (
          <Button size="sm" variant="primary" onPress={take}>
            {kind === 'merges' ? 'Add it to my file' : after === null ? 'Delete my file' : 'Use the corrected file'}
          </Button>
        )}
      </p>
      <div className={styles.comparison}>
        {kind === 'touches' ? (
          <FileComparison path={path} mine={mine} theirs={after} whose="The corrected lesson’s" />
        ) : (
          <FileComparison
            path={path}
            mine={before}
            theirs={after}
            whose="The corrected lesson’s"
            labels={['Before the correction', 'After the correction']}
          />
        )}
      </div>
    </div>
  )
}

const WORDS: Record<Correction['kind'], string> = {
  there: 'Your file already has this correction.',
  merges: 'Your own edits are elsewhere in this file, so the two can be merged.',
  touches: 'You have edited the same lines. Your file is on the left, the corrected one on the right.',
}
